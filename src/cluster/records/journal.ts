import type { ChangeQueue } from '../../state/change-queue.ts';
import { keyOfId, putChange, removeChange } from '../../state/records/record-changes.ts';
import type { RecordKind } from '../../state/records/record-kind.ts';
import type { RecordJournal } from '../../state/records/records.ts';
import { sharedPut, sharedRemoval } from '../../state/shared/shared-change.ts';
import type { SharedState } from '../../state/shared/shared-state.ts';

/** Writes one kind to the local disk and, if there is one, the shared database. */
export function createJournal<T, Id>(
  kind: RecordKind<T, Id>,
  queue: Pick<ChangeQueue, 'keep' | 'defer' | 'flush'>,
  database: Pick<SharedState, 'write' | 'writeBehind'> | undefined,
): RecordJournal<T, Id> {
  const keyOf = (record: T): string => `${kind.name} ${kind.key(record)}`;
  const keepOnDisk = (record: T): void => queue.keep(keyOf(record), putChange(kind, record));
  const keep = (record: T): void => {
    database?.writeBehind([sharedPut(kind, record)]);
    keepOnDisk(record);
  };
  return {
    keep,
    defer: (record) => {
      database?.writeBehind([sharedPut(kind, record)]);
      queue.defer(keyOf(record), putChange(kind, record));
    },
    save: async (records) => {
      if (database === undefined || kind.durability === 'disk') {
        for (const record of records) keep(record);
        return queue.flush();
      }
      for (const record of records) keepOnDisk(record);
      // A local disk may be lost with its replica.
      const shared = database.write(records.map((record) => sharedPut(kind, record)));
      return (await Promise.all([queue.flush(), shared])).every(Boolean);
    },
    remove: (ids) => {
      for (const id of ids) {
        database?.writeBehind([sharedRemoval(kind, id)]);
        queue.keep(`${kind.name} ${keyOfId(kind, id)}`, removeChange(kind, id));
      }
    },
  };
}
