import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { eventually } from '../support/eventually.ts';
import type { Replica } from '../support/replica.ts';
import { InteropCluster } from './cluster.ts';
import { untilFlushed, untilGroupsDeleted } from './flushes.ts';
import { type Kind, WAIT_MS } from './replica.ts';

const SUITE_MS = 120_000;
const FLAGS = ['--cluster.peer-timeout=3s', '--log.level=debug'];

describe.each<[first: Kind, second: Kind]>([
  ['tocsin', 'alertmanager'],
  ['alertmanager', 'tocsin'],
])('a cluster of %s, joined by %s', (...kinds) => {
  let cluster: InteropCluster;
  const both = (): readonly [Replica, Replica] => {
    const [first, second] = cluster.replicas;
    if (first === undefined || second === undefined) throw new Error('they have not started');
    return [first, second];
  };

  beforeAll(async () => {
    cluster = await InteropCluster.create();
    for (const kind of kinds) await cluster.start(kind, { flags: FLAGS });
    await cluster.together();
  }, SUITE_MS);
  afterAll(() => cluster[Symbol.asyncDispose](), SUITE_MS);

  it.each<[what: string, comment: string]>([
    ['short enough for gossip', 'x'],
    ['too long for it', 'x'.repeat(900)],
  ])(
    'has silences of either everywhere, and their ends: %s',
    async (_, comment) => {
      const [a, b] = both();
      for (const [from, to] of [
        [a, b],
        [b, a],
      ] as const) {
        const id = await from.silence('team', 'x', comment);
        await eventually(
          async () => (await to.silences('active')).includes(id),
          'the silence',
          WAIT_MS,
        );
        await to.expire(id);
        await eventually(
          async () => (await from.silences('expired')).includes(id),
          'its end',
          WAIT_MS,
        );
      }
    },
    SUITE_MS,
  );

  it(
    'notifies a group once, whoever is first, and of its end once',
    async () => {
      const groups = ['A', 'B', 'C', 'D'];
      const { sink, replicas } = cluster;
      await cluster.post(groups);
      await sink.waitUntil((seen) => seen.length >= groups.length, SUITE_MS);
      for (const group of groups) await untilFlushed(replicas, group);
      expect(cluster.notified('firing')).toEqual(groups);
      // A flush has just started, so both replicas have the resolution by the next one.
      await cluster.post(groups, new Date().toISOString());
      await sink.waitUntil((seen) => seen.length >= 2 * groups.length, SUITE_MS);
      await untilGroupsDeleted(replicas);
      expect(cluster.notified('resolved')).toEqual(groups);
      expect(sink.deliveries).toHaveLength(2 * groups.length);
    },
    SUITE_MS,
  );

  it(
    'lets one go that leaves, at once',
    async () => {
      await cluster.stop(both()[1]);
      await cluster.together();
    },
    SUITE_MS,
  );
});
