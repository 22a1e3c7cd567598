import { describe, expect, it } from '@jest/globals';
import { messageOf } from '../../base/errors.ts';
import { ManualClock } from '../../base/testing/manual-clock.ts';
import { MemoryConnection, MemoryDatabase } from '../shared/testing/memory-database.ts';
import { sharedSilence } from '../shared/testing/shared-store.ts';
import { aSilence } from './changes.ts';
import { MemoryDisk, MemoryStore } from './memory-store.ts';

function track(operation: Promise<unknown>): { outcome: string } {
  const state = { outcome: 'pending' };
  operation.then(
    () => (state.outcome = 'done'),
    (error: unknown) => (state.outcome = messageOf(error)),
  );
  return state;
}

describe('storage faults', () => {
  it.each([
    [{ kind: 'full' }, 'no space left on device', 0],
    [{ kind: 'read-only' }, 'read-only file system', 0],
    [{ kind: 'slow', delayMs: 8000 }, 'pending', 1],
    [{ kind: 'hung' }, 'pending', 1],
  ] as const)('on a disk with %j, a commit reports "%s"', async (fault, outcome, storedLater) => {
    const [clock, disk] = [new ManualClock(), new MemoryDisk()];
    disk.faults.set(fault);
    const store = new MemoryStore({ disk, clock, commitMs: () => 1 });
    const commit = track(store.commit([[{ kind: 'silence', record: aSilence('a') }]]));
    await clock.advance(5000);
    expect([commit.outcome, disk.stored.silences]).toEqual([outcome, []]);

    disk.faults.set(undefined);
    await clock.advance(5000);
    expect(disk.stored.silences).toHaveLength(storedLater);
  });

  it.each([
    [{ kind: 'full' }, ['no space left on device', 'done', 'done']],
    [{ kind: 'read-only' }, ['read-only file system', 'read-only file system', 'done']],
    [{ kind: 'slow', delayMs: 8000 }, ['pending', 'pending', 'pending']],
    [{ kind: 'hung' }, ['timed out', 'timed out', 'timed out']],
  ] as const)(
    'in a database with %j, a write, a lease renewal and a read report %j',
    async (fault, outcomes) => {
      const clock = new ManualClock();
      const database = new MemoryDatabase(clock);
      database.faults.set(fault);
      const reach = { clock, delayMs: () => 1, refusal: () => undefined };
      const connection = new MemoryConnection(database, reach);
      const renewal = { replica: { name: 'r', address: '' }, beat: 1, records: [], gone: [] };
      const requests = [
        connection.write({ ...renewal, records: [sharedSilence(aSilence('a'))] }),
        connection.write(renewal),
        connection.replicas(),
      ].map(track);
      await clock.advance(5000);
      expect(requests.map(({ outcome }) => outcome)).toEqual(outcomes);
      expect(database.written).toBe(0);
    },
  );
});
