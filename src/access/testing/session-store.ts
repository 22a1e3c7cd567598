import type { Clock } from '../../base/clock.ts';
import { NodeRandom } from '../../base/node/node-random.ts';
import { MemoryLogger } from '../../base/testing/memory-logger.ts';
import { stub } from '../../base/testing/stub.ts';
import { RecordCollection } from '../../cluster/records/record-collection.ts';
import type { Records } from '../../cluster/records/records.ts';
import { SessionStore } from '../session-store.ts';

const JOURNAL = {
  save: () => Promise.resolve(true),
  keep: () => undefined,
  remove: () => undefined,
};

/** Without a disk or peers. `size` counts the records of both kinds. */
export function testSessionStore(clock: Clock): { store: SessionStore; size: () => number } {
  const collections: { readonly size: number }[] = [];
  const records = stub<Records>({
    collection: (kind) => {
      const collection = new RecordCollection(kind, JOURNAL, () => undefined);
      collections.push(collection);
      return collection;
    },
    replicated: () => Promise.resolve(),
  });
  return {
    store: new SessionStore(records, clock, new NodeRandom(), new MemoryLogger()),
    size: () => collections.reduce((sum, { size }) => sum + size, 0),
  };
}
