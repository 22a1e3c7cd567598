import { REPLICATION_HEADER, UNSAVED_HEADER } from '../contract/storage.ts';

const STORES: ReadonlyMap<string, string> = new Map([
  ['disk', 'to disk'],
  ['database', 'to the database'],
  ['disk, database', 'to disk or to the database'],
]);

const REPLICATION: ReadonlyMap<string | null, string> = new Map([
  ['partial', ', and do not reach all replicas'],
  ['none', ', and no other replica has them'],
]);

/** The warning for a response whose change the server has applied but not saved, if it is one. */
export function unsavedWarning(headers: Pick<Headers, 'get'>): string | undefined {
  const stores = headers.get(UNSAVED_HEADER);
  if (stores === null) return undefined;
  const where = STORES.get(stores) ?? 'to storage';
  const replication = REPLICATION.get(headers.get(REPLICATION_HEADER)) ?? '';
  return `Warning: changes are in effect but not yet saved ${where}${replication}. See the server's Status page.\n`;
}
