import { stub } from '../../base/testing/stub.ts';
import type { RecordJournal } from '../../state/records/records.ts';
import type { RecordCollection } from '../records/record-collection.ts';
import type { Records } from '../records/records.ts';

const DISCARDING_JOURNAL = {
  save: () => Promise.resolve(true),
  keep: () => undefined,
  defer: () => undefined,
  remove: () => undefined,
};

/** `Records` for a service under test: writes go to `journal`, and nothing is replicated. */
export function stubRecords<T = object, Id = string>(
  journal: Partial<RecordJournal<T, Id>> = DISCARDING_JOURNAL,
): Records {
  return stub<Records>({
    journal: () => journal as object,
    localJournal: () => journal as object,
    register: () => () => undefined,
  });
}

/** `Records` for a service under test that keeps its records in `collection`. */
export function recordsWith<T extends object>(collection: RecordCollection<T>): Records {
  return stub<Records>({ collection: () => collection as object });
}
