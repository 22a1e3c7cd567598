import { describe, expect, it } from '@jest/globals';
import { steplessClock } from '../../base/testing/stepless-clock.ts';
import { stub } from '../../base/testing/stub.ts';
import { testFlags } from '../../base/testing/test-flags.ts';
import type { ChangeQueue } from '../../state/change-queue.ts';
import { CATCH_UP_TIMEOUT_MS } from '../catch-up.ts';
import { ClusterConnection } from '../cluster-connection.ts';
import type { Cluster } from '../cluster.ts';
import { TestNetwork, TRANSPORTS } from '../link/testing/test-network.ts';
import type { RecordCollection } from './record-collection.ts';
import { Records, SYNC_INTERVAL_MS } from './records.ts';
import { aNote, type Note, NOTE_KIND } from './testing/note-kind.ts';
import { ClockScheduler } from '../../base/scheduler.ts';

interface Replica {
  readonly cluster: Cluster;
  readonly notes: RecordCollection<Note>;
}

function start(network: TestNetwork, name: string, stored: readonly Note[] = []): Replica {
  const { clock } = network;
  const { cluster, logger } = network.create(name);
  const scheduler = new ClockScheduler(clock, logger);
  const records = new Records(
    stub<ChangeQueue>({
      flush: () => Promise.resolve(true),
      keep: () => undefined,
      remember: () => undefined,
    }),
    new ClusterConnection(cluster),
    scheduler,
    testFlags({ dataMaintenanceIntervalMs: 900_000 }),
    steplessClock(clock),
    logger,
  );
  const notes = records.collection(NOTE_KIND);
  notes.restore(stored, clock.now());
  records.start();
  scheduler.start();
  return { cluster, notes };
}

const notesOf = ({ notes }: Replica): Note[] =>
  [...notes.values()].sort((a, b) => a.id.localeCompare(b.id));

describe.each(TRANSPORTS)('records over the peer link (%s)', (transport) => {
  async function pair(stored: readonly Note[] = []): Promise<[TestNetwork, Replica, Replica]> {
    const network = new TestNetwork(transport);
    const [a, b] = [start(network, 'a', stored), start(network, 'b', stored)];
    await network.clock.advance(5000);
    return [network, a, b];
  }

  it('pushes a change', async () => {
    const [{ clock }, a, b] = await pair();
    a.notes.put(aNote('one'), clock.now());
    await clock.advance(100);
    expect(notesOf(b)).toEqual([aNote('one')]);
  });

  it('converges in both directions on joining, also on equal versions', async () => {
    const network = new TestNetwork(transport);
    const a = start(network, 'a', [aNote('a'), aNote('edited', 2), aNote('tie', 1, 'x')]);
    const b = start(network, 'b', [aNote('b'), aNote('edited', 1), aNote('tie', 1, 'y')]);
    await network.clock.advance(5000);
    const all = [aNote('a'), aNote('b'), aNote('edited', 2), aNote('tie', 1, 'y')];
    expect([notesOf(a), notesOf(b)]).toEqual([all, all]);
  });

  it('has every page before catch-up ends', async () => {
    const network = new TestNetwork(transport);
    const many = Array.from({ length: 3000 }, (_, i) => aNote(`${i}`, 1, '满'.repeat(200)));
    start(network, 'a', many);
    await network.clock.advance(5000);
    const b = start(network, 'b');
    const count = b.cluster.catchUp
      .wait(new AbortController().signal)
      .then(() => notesOf(b).length);
    await network.clock.advance(CATCH_UP_TIMEOUT_MS / 2);
    expect([b.cluster.catchUp.isDone, await count]).toEqual([true, 3000]);
  });

  it('repairs a change that was never pushed, without transferring the rest', async () => {
    const many = Array.from({ length: 2000 }, (_, i) => aNote(`${i}`));
    const [network, a, b] = await pair(many);
    a.notes.merge(aNote('missed'), network.clock.now());
    network.batches.splice(0);
    await network.clock.advance(SYNC_INTERVAL_MS);
    expect(b.notes.get('missed')).toEqual(aNote('missed'));
    expect(network.batches.reduce((sum, { data }) => sum + data.length, 0)).toBeLessThan(4000);
  });

  it('compares records in time slices', async () => {
    const [{ clock }, a, b] = await pair(Array.from({ length: 100 }, (_, i) => aNote(`${i}`)));
    a.notes.merge(aNote('missed'), clock.now());
    let [read, longest] = [0, 0];
    for (const { cluster, notes } of [a, b]) {
      const values = notes.values.bind(notes);
      notes.values = function* () {
        for (const note of values()) {
          longest = Math.max(longest, ++read);
          yield note;
        }
      };
      cluster.slices.run = (steps) => {
        for (; ; read = 0) {
          const step = steps.next();
          if (step.done === true) return Promise.resolve(step.value);
        }
      };
    }
    await clock.advance(SYNC_INTERVAL_MS);
    expect([b.notes.get('missed'), longest]).toEqual([aNote('missed'), 16]);
  });

  it('repairs dropped pushes without waiting for the next comparison', async () => {
    const [network, a, b] = await pair();
    const text = 'x'.repeat(1024 * 1024);
    for (let i = 0; i < 36; i++) a.notes.put(aNote(`${i}`, 1, text), network.clock.now());
    await network.clock.advance(10_000);
    expect(notesOf(b)).toHaveLength(36);
  });

  it('does not delay a replica without peers', async () => {
    const network = new TestNetwork(transport);
    const { cluster } = start(network, 'a');
    await network.clock.advance(0);
    expect(cluster.catchUp.isDone).toBe(true);
  });

  it('holds back notifications until a stalled peer times out', async () => {
    const [network] = await pair();
    network.fault = () => 'lose-batch';
    const { cluster } = start(network, 'c');
    let maySend = false;
    void cluster.peers.settled(new AbortController().signal).then(() => (maySend = true));
    await network.clock.advance(CATCH_UP_TIMEOUT_MS - 1);
    expect([cluster.catchUp.isDone, maySend]).toEqual([false, false]);
    await network.clock.advance(1);
    expect(cluster.catchUp.isDone).toBe(true);
    await network.clock.advance(5000);
    expect(maySend).toBe(true);
  });
});
