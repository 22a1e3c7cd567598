import { getJson } from '../../support/http.ts';

/** About 57 years, so that nothing in the fixtures expires. */
export const LONG = '500000h';

/** The stored state as the API reports it, by topic. */
export type Snapshot = Readonly<Record<string, readonly string[]>>;

/** The configuration and alerts with which a fixture was recorded. */
export interface Scenario {
  readonly alerts: readonly object[];
  /** The origin has no trailing slash. */
  config(sinkOrigin: string): string;
  extensions(sinkOrigin: string): string;
  snapshotOf(url: string): Promise<Snapshot>;
}

/** The chosen fields of each item in an API response, sorted. An empty `key` selects the whole body. */
export async function listFields(
  url: string,
  key: string,
  fields: readonly string[],
): Promise<string[]> {
  const body = (await getJson(url)) as Record<string, unknown>;
  const items = (key === '' ? body : body[key]) as Record<string, unknown>[];
  return items.map((item) => JSON.stringify(fields.map((field) => item[field]))).sort();
}

/** The chosen fields of each schedule. An override had no `schedule` up to 0.5.0, and no `createdAt` up to 0.12.0. */
export async function scheduleFields(url: string, fields: readonly string[]): Promise<string[]> {
  const schedules = await listFields(`${url}/api/ext/v1/schedules`, 'schedules', fields);
  return schedules.map((text) =>
    text.replaceAll('{"schedule":"ops",', '{').replaceAll(/,"createdAt":"[^"]+"/g, ''),
  );
}

/** The topics that every release stores. */
export async function commonSnapshotOf(url: string): Promise<Snapshot> {
  const ext = `${url}/api/ext/v1`;
  const since = 'from=2026-01-01T00:00:00Z';
  const acknowledgements = (...fields: string[]): Promise<string[]> =>
    listFields(`${ext}/acknowledgements`, 'acknowledgements', fields);
  return {
    silences: await listFields(`${url}/api/v2/silences`, '', [
      'id',
      'matchers',
      'endsAt',
      'comment',
    ]),
    named: await listFields(`${ext}/silences/planned`, 'planned', ['name', 'matchers']),
    acknowledgements: await acknowledgements('id', 'by', 'comment'),
    updates: await acknowledgements('updates'),
    notifications: await listFields(`${ext}/history?${since}&outcome=sent`, 'flushes', [
      'id',
      'at',
    ]),
    audit: await listFields(`${ext}/audit?${since}&by=Zo%C3%AB`, 'entries', ['at', 'action']),
  };
}

/** Due times are converted from the monotonic clock, so they vary by a millisecond between requests. */
export function withoutMilliseconds(text: string): string {
  return text.replace(/\.\d{3}Z/g, 'Z');
}
