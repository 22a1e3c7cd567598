import { isIP } from 'node:net';
import { beforeEach, describe, expect, it } from '@jest/globals';
import { Registry } from '@prometheus-io/client';
import { ManualClock } from '../../base/testing/manual-clock.ts';
import { MemoryLogger } from '../../base/testing/memory-logger.ts';
import { SeededRandom } from '../../base/testing/seeded-random.ts';
import { Cluster } from '../cluster.ts';
import { ClusterMetrics } from '../cluster.metrics.ts';
import { clusterOptions } from '../link/testing/test-network.ts';
import { OWN_META } from '../membership.ts';
import { Memberlist } from './memberlist.ts';
import {
  MemoryNetwork,
  PERFECT_LINK,
} from '../../go/memberlist/transport/testing/memory-network.ts';

const SECOND = 1000;
const MINUTE = 60 * SECOND;
const PORT = 9094;

let clock: ManualClock;
let network: MemoryNetwork;
let dns: Map<string, string[]>;
/** Hosts that can reach only each other. */
let isolated: string[];
let started: number;

beforeEach(() => {
  clock = new ManualClock();
  network = new MemoryNetwork({ clock, random: new SeededRandom(1) });
  network.link = (from, to) => ({
    ...PERFECT_LINK,
    cut: isolated.includes(from.host) !== isolated.includes(to.host),
  });
  dns = new Map();
  isolated = [];
  started = 0;
});

interface Settings {
  readonly pushPullIntervalMs?: number;
  readonly reconnectTimeoutMs?: number;
}

const ip = (n: number): string => `10.0.0.${n}`;

/** Starts a replica at 10.0.0.`n`. */
function start(
  name: string,
  n: number,
  peers: readonly string[] = [],
  settings: Settings = {},
): Cluster {
  const endpoint = { host: ip(n), port: PORT };
  const logger = new MemoryLogger();
  const random = new SeededRandom(++started);
  const options = clusterOptions(
    name,
    endpoint,
    peers.map((host) => ({ host, port: PORT })),
  );
  const cluster = new Cluster(
    { ...options, ...settings },
    {
      clock,
      logger,
      metrics: new ClusterMetrics(new Registry(), name),
      resolver: {
        addresses: async (host) => {
          const found = isIP(host) === 0 ? dns.get(host) : [host];
          if (found === undefined) throw new Error(`ENOTFOUND ${host}`);
          return found;
        },
      },
      membership: (delegate) =>
        new Memberlist(
          { name, endpoint, meta: OWN_META, label: '', ...settings },
          { transport: network.transport(endpoint), clock, random, logger, delegate },
        ),
    },
  );
  cluster.start();
  return cluster;
}

async function shutDown(cluster: Cluster): Promise<void> {
  await Promise.all([cluster.leave(2 * SECOND), clock.advance(2 * SECOND)]);
}

const crash = (cluster: Cluster): Promise<void> => cluster.close();

const STOPS = [
  ['shutdown', shutDown],
  ['crash', crash],
] as const;

/** The member names that each replica lists. */
function views(...clusters: readonly Cluster[]): string[] {
  return clusters.map(({ status }) => status.peers.map(({ name }) => name).join(' '));
}

describe.each(STOPS)('another installation at the address of a member, after its %s', (_, stop) => {
  it.each([0, 8 * SECOND, MINUTE])('stays separate if it starts %d ms later', async (delayMs) => {
    // Frequent push/pulls also reach the address before the member is suspected.
    const settings = { pushPullIntervalMs: 500 };
    const a = start('a', 1, [], settings);
    const b = start('b', 2, [ip(1)], settings);
    const x = start('x', 8, [], settings);
    await clock.advance(5 * SECOND);
    await stop(b);
    await clock.advance(delayMs);
    const y = start('y', 2, [ip(8)], settings);
    // The arrival of the replacement is gossiped.
    const c = start('c', 3, [ip(1)], settings);
    await clock.advance(30 * SECOND);
    expect(views(a, c, x, y)).toEqual(['a c', 'a c', 'x y', 'x y']);
  });

  it('stays separate if DNS has dropped the address since the last refresh', async () => {
    dns.set('peers', [ip(1), ip(2)]);
    const [a, b] = [start('a', 1, ['peers']), start('b', 2, ['peers'])];
    await clock.advance(5 * SECOND);
    await stop(b);
    await clock.advance(16 * SECOND - clock.monotonic());
    dns.set('peers', [ip(1)]);
    const x = start('x', 2);
    await clock.advance(30 * SECOND);
    expect(views(a, x)).toEqual(['a', 'x']);
  });

  it('stays separate if both have a peer with the same unresolvable name', async () => {
    const [a, b] = [start('a', 1, ['am-1']), start('b', 2, [ip(1)])];
    await clock.advance(5 * SECOND);
    await stop(b);
    const x = start('x', 2, ['am-1']);
    await clock.advance(30 * SECOND);
    expect(views(a, x)).toEqual(['a', 'x']);
  });
});

describe('another installation', () => {
  it('is not joined at an address that DNS listed only at startup', async () => {
    dns.set('peers', [ip(1), ip(2)]);
    const a = start('a', 1, ['peers']);
    await clock.advance(SECOND);
    dns.set('peers', [ip(1)]);
    const x = start('x', 2);
    await clock.advance(30 * SECOND);
    expect(views(a, x)).toEqual(['a', 'x']);
  });
});

describe.each(STOPS)(
  'a member that restarts at its address under a new name, after its %s',
  (_, stop) => {
    it('is rejoined within the reconnect interval if it is the seed', async () => {
      const [a, b] = [start('a', 1), start('b', 2, [ip(1)])];
      await clock.advance(5 * SECOND);
      await stop(a);
      await clock.advance(16 * SECOND - clock.monotonic());
      const a2 = start('a2', 1);
      await clock.advance(5 * SECOND);
      expect(views(a2, b)).toEqual(['a2 b', 'a2 b']);
    });

    it('is rejoined while the seed, its only configured peer, is down', async () => {
      const [a, b, c] = [start('a', 1), start('b', 2, [ip(1)]), start('c', 3, [ip(1)])];
      await clock.advance(5 * SECOND);
      await stop(a);
      await clock.advance(20 * SECOND);
      await stop(b);
      const b2 = start('b2', 2, [ip(1)]);
      await clock.advance(20 * SECOND);
      expect(views(b2, c)).toEqual(['b2 c', 'b2 c']);
    });

    it('is rejoined at the next reconnect if the seed crashed just before', async () => {
      const [a, b, c] = [start('a', 1), start('b', 2, [ip(1)]), start('c', 3, [ip(1)])];
      // No refresh fails between these events and the reconnect at 30 seconds.
      await clock.advance(15.5 * SECOND);
      await crash(a);
      await clock.advance(5 * SECOND);
      await stop(b);
      const b2 = start('b2', 2, [ip(1)]);
      await clock.advance(32 * SECOND - clock.monotonic());
      expect(views(b2, c)).toEqual(['b2 c', 'b2 c']);
    });

    it('leaves no failed peer if it joins immediately', async () => {
      const [a, b] = [start('a', 1), start('b', 2, [ip(1)])];
      await clock.advance(5 * SECOND);
      await stop(b);
      start('b2', 2, [ip(1)]);
      await clock.advance(20 * SECOND);
      expect([views(a), a.peerFailedSinceMs]).toEqual([['a b2'], Infinity]);
    });
  },
);

it('rejoins a restarted member while the crashed seed is only suspected', async () => {
  const [a, b, c] = [start('a', 1), start('b', 2, [ip(1)]), start('c', 3, [ip(1)])];
  await clock.advance(16 * SECOND);
  await crash(a);
  await shutDown(b);
  const b2 = start('b2', 2, [ip(1)]);
  await clock.advance(10 * SECOND);
  expect(views(b2, c)).toEqual(['b2 c', 'b2 c']);
});

describe('a partition', () => {
  it.each([
    // Each side still lists the other as dead.
    [12 * SECOND, 6 * SECOND],
    // An attempt in flight must time out first.
    [3 * MINUTE, 21 * SECOND],
  ])('of %d ms heals with one reconnect while DNS is down', async (durationMs, healMs) => {
    dns.set('peers', [ip(1), ip(2)]);
    const [a, b] = [start('a', 1, ['peers']), start('b', 2, ['peers'])];
    await clock.advance(5 * SECOND);
    dns.clear();
    isolated = [ip(2)];
    await clock.advance(durationMs);
    expect(views(a, b)).toEqual(['a', 'b']);
    isolated = [];
    await clock.advance(healMs);
    expect(views(a, b)).toEqual(['a b', 'a b']);
  });

  it('that outlasts the reconnect timeout and a restart heals through the configured peer', async () => {
    const settings = { reconnectTimeoutMs: MINUTE };
    const [a, b] = [start('a', 1, [], settings), start('b', 2, [ip(1)], settings)];
    await clock.advance(5 * SECOND);
    isolated = [ip(2)];
    await crash(a);
    const a2 = start('a2', 1, [], settings);
    await clock.advance(6 * MINUTE);
    isolated = [];
    await clock.advance(20 * SECOND);
    expect(views(a2, b)).toEqual(['a2 b', 'a2 b']);
  });
});
