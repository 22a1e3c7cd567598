import { isIP } from 'node:net';
import { beforeEach, describe, expect, it } from '@jest/globals';
import { Registry } from '@prometheus-io/client';
import type { Clock } from '../../base/clock.ts';
import { MINUTE_MS } from '../../base/duration.ts';
import { CodedError } from '../../base/errors.ts';
import { ManualClock } from '../../base/testing/manual-clock.ts';
import { MemoryLogger } from '../../base/testing/memory-logger.ts';
import { SeededRandom } from '../../base/testing/seeded-random.ts';
import type { ClusterHealth, MemberHealth } from '../../contract/cluster-health.ts';
import { Cluster } from '../cluster.ts';
import { ClusterMetrics } from '../cluster.metrics.ts';
import { Memberlist } from '../gossip/memberlist.ts';
import {
  MemoryNetwork,
  PERFECT_LINK,
} from '../../go/memberlist/transport/testing/memory-network.ts';
import { clusterOptions, TestNetwork } from '../link/testing/test-network.ts';
import { OWN_META } from '../membership.ts';
import { healthReport } from './health-report.ts';

const PORT = 9094;

let clock: ManualClock;
let network: MemoryNetwork;
let dns: Map<string, string[]>;
/** Hosts that close every connection, as for a different label. */
let rejecting: string[];
let isUdpBlocked: boolean;

beforeEach(() => {
  clock = new ManualClock();
  network = new MemoryNetwork({ clock, random: new SeededRandom(1) });
  dns = new Map();
  rejecting = [];
  isUdpBlocked = false;
});

const ip = (n: number): string => `10.0.0.${n}`;

interface Settings {
  readonly port?: number;
  readonly advertise?: string;
  readonly peerName?: string;
  readonly isOlderRelease?: boolean;
}

/** Starts a replica on the host `host-n` at 10.0.0.`n`. */
function start(
  name: string,
  n: number,
  peers: readonly string[] = [],
  settings: Settings = {},
): Cluster {
  const { port = PORT, advertise = ip(n), peerName = '', isOlderRelease = false } = settings;
  const endpoint = { host: advertise, port };
  const logger = new MemoryLogger();
  const transport = network.transport({ host: ip(n), port });
  const [send, request] = [transport.send.bind(transport), transport.request.bind(transport)];
  transport.send = (...args) => {
    if (!isUdpBlocked) send(...args);
  };
  transport.request = async (to, ...args) => {
    if (rejecting.includes(to.host)) throw new CodedError('gossip-broken-off', 'closed');
    return request(to, ...args);
  };
  const cluster = new Cluster(
    {
      ...clusterOptions(
        name,
        endpoint,
        peers.map((host) => ({ host, port: PORT })),
      ),
      info: isOlderRelease ? undefined : { hostname: `host-${n}`, version: '1.2.3', peerName },
    },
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
          { name, endpoint, meta: OWN_META, label: '' },
          { transport, clock, random: new SeededRandom(n), logger, delegate },
        ),
    },
  );
  cluster.start();
  return cluster;
}

async function startPair(peers: readonly string[]): Promise<readonly [Cluster, Cluster]> {
  const pair = [start('a', 1, peers), start('b', 2, peers)] as const;
  await clock.advance(5000);
  return pair;
}

async function shutDown(cluster: Cluster): Promise<void> {
  await Promise.all([cluster.leave(2000), clock.advance(2000)]);
}

function health(
  cluster: Cluster,
  differentConfig?: MemberHealth['differentConfig'],
): ClusterHealth {
  return healthReport({ cluster, clock, differentConfigOf: () => differentConfig });
}

/** The state of the cluster, followed by its missing peers. */
function summary(cluster: Cluster): string {
  const { state, missing } = health(cluster);
  return [
    state,
    ...missing.map((each) => `${each.member?.displayName ?? each.address} ${each.state}`),
  ].join(', ');
}

/** The distinct states that the replicas report during this time. */
async function statesDuring(seconds: number, ...clusters: readonly Cluster[]): Promise<string[]> {
  const states = new Set<string>();
  for (let second = 0; second < seconds; second++) {
    await clock.advance(1000);
    for (const cluster of clusters) states.add(health(cluster).state);
  }
  return [...states];
}

it('does not report its own host name as unreachable if that resolves to loopback', async () => {
  dns.set('host-1', ['127.0.1.1']);
  const a = start('a', 1, ['host-1', ip(2)]);
  const otherPort = start('b', 2, ['host-1', ip(1)], { port: 9194 });
  start('c', 2, [ip(1)]);
  await clock.advance(2 * MINUTE_MS);
  expect(summary(a)).toBe('healthy');
  expect(summary(otherPort)).toBe('degraded, 127.0.1.1:9094 unreachable');
});

describe('members', () => {
  it('are named by peer name, host name, host name and port, or member name', async () => {
    const a = start('a', 1);
    start('b', 2, [ip(1)]);
    start('c', 2, [ip(1)], { port: 9194 });
    start('副本', 3, [ip(1)], { peerName: '副本' });
    start('old', 4, [ip(1)], { isOlderRelease: true });
    await clock.advance(5000);
    expect(
      health(a).members.map((each) => [each.displayName, each.hostname, each.version]),
    ).toEqual([
      ['host-1', 'host-1', '1.2.3'],
      ['host-2:9094', 'host-2', '1.2.3'],
      ['host-2:9194', 'host-2', '1.2.3'],
      ['old', undefined, undefined],
      ['副本', 'host-3', '1.2.3'],
    ]);
  });

  it('have a failure while UDP is blocked', async () => {
    const [a] = await startPair([ip(1)]);
    isUdpBlocked = true;
    await clock.advance(6000);
    expect(health(a)).toMatchObject({
      state: 'degraded',
      members: [{}, { failure: { cause: 'udp' } }],
    });
    isUdpBlocked = false;
    await clock.advance(3000);
    expect(summary(a)).toBe('healthy');
  });

  it('have a failure if only TCP fails', async () => {
    rejecting = [ip(2)];
    const [a] = await startPair([ip(1)]);
    await clock.advance(10_000);
    const b = health(a).members.find(({ name }) => name === 'b');
    expect(b?.failure).toMatchObject({ cause: 'closed', error: 'closed' });
  });

  it('that advertise a wrong address keep the cluster degraded', async () => {
    const a = start('a', 1);
    await clock.advance(1000);
    start('b', 2, [ip(1)], { advertise: '192.168.122.1' });
    await clock.advance(15_000);
    expect(await statesDuring(60, a)).toEqual(['degraded']);
  });

  it('degrade the cluster with a different configuration only if it persists', async () => {
    const [a] = await startPair([ip(1)]);
    expect([health(a, 'recent').state, health(a, 'persistent').state]).toEqual([
      'healthy',
      'degraded',
    ]);
  });

  it('degrade the cluster with different receivers on one database', async () => {
    const [a] = await startPair([ip(1)]);
    expect(health(a, 'receivers').state).toBe('degraded');
  });

  it('report a lasting clock skew', async () => {
    const replicas = new TestNetwork('database');
    ({ clock } = replicas);
    const ahead: Clock = {
      now: () => clock.now() + MINUTE_MS,
      monotonic: () => clock.monotonic(),
      after: (delayMs, run) => clock.after(delayMs, run),
    };
    const [a, b] = [replicas.create('a').cluster, replicas.create('b', OWN_META, ahead).cluster];
    const channel = b.link.channel('test', {});
    for (const each of [a, b]) each.start();
    await clock.advance(5000);
    for (const state of ['healthy', 'degraded']) {
      channel.broadcast(new Uint8Array());
      await clock.advance(31_000);
      expect(summary(a)).toBe(state);
    }
    expect(health(a).members[1]?.clockSkewMs).toBeCloseTo(MINUTE_MS, -2);
  });
});

describe('configured peers', () => {
  it('leave a replica unjoined until one is reached', async () => {
    const a = start('a', 1, [ip(1), ip(2), 'typo']);
    expect(a.configuredPeers.isUnjoined).toBe(true);
    await clock.advance(11_000);
    expect(summary(a)).toBe('degraded, 10.0.0.2:9094 unreachable, typo:9094 unreachable');
    expect(a.configuredPeers.isUnjoined).toBe(true);
    start('b', 2);
    await clock.advance(MINUTE_MS);
    expect(health(a).missing).toMatchObject([{ state: 'unreachable', failure: { cause: 'dns' } }]);
    expect(a.configuredPeers.isUnjoined).toBe(false);
  });

  it('do not leave a replica unjoined if it rejoins while its only seed is down', async () => {
    const c = start('c', 3, [ip(1)]);
    const [seed] = await startPair([ip(1)]);
    await clock.advance(15_000);
    await seed.close();
    await shutDown(c);
    const c2 = start('c2', 3, [ip(1)]);
    await clock.advance(MINUTE_MS);
    expect(health(c2)).toMatchObject({ state: 'degraded', members: [{}, {}] });
    expect(c2.configuredPeers.isUnjoined).toBe(false);
  });

  it('may list only the replica itself, also with an IP family that it does not listen on', async () => {
    dns.set('self', [ip(1), 'fd00::1']);
    const a = start('a', 1, ['self']);
    await clock.advance(11_000);
    expect([summary(a), a.configuredPeers.isUnjoined]).toEqual(['alone', false]);
  });

  it('are not reached by joining another address of the replica itself', async () => {
    const a = start('a', 1, [ip(1), ip(2)], { advertise: ip(9) });
    await clock.advance(11_000);
    expect([summary(a), a.configuredPeers.isUnjoined]).toEqual([
      'degraded, 10.0.0.2:9094 unreachable',
      true,
    ]);
  });

  it('are not missing during a DNS outage', async () => {
    dns.set('peers', [ip(1), ip(2)]);
    const [a] = await startPair(['peers']);
    dns.clear();
    await clock.advance(20_000);
    expect(summary(a)).toBe('healthy');
  });

  it('are awaited for five minutes after a shutdown', async () => {
    const [a, b] = await startPair([ip(1), ip(2)]);
    await shutDown(b);
    await clock.advance(4 * MINUTE_MS);
    expect(summary(a)).toBe('alone, host-2 awaited');
    await clock.advance(MINUTE_MS);
    expect(summary(a)).toBe('degraded, host-2 unreachable');
  });

  it('are not awaited once they keep rejecting connections', async () => {
    const [a, b] = await startPair([ip(1), ip(2)]);
    await shutDown(b);
    rejecting = [ip(2)];
    await clock.advance(30_000);
    expect(summary(a)).toBe('degraded, host-2 unreachable');
  });

  it('are no problem in a rollout with new addresses and stale DNS', async () => {
    dns.set('pod-0', [ip(1)]).set('pod-1', [ip(2)]);
    const peers = [...dns.keys()];
    const [a, b] = await startPair(peers);
    await shutDown(b);
    dns.delete('pod-1');
    expect(await statesDuring(30, a)).toEqual(['alone']);
    const b2 = start('b2', 3, peers);
    expect(await statesDuring(30, a, b2)).toEqual(['healthy']);
    dns.set('pod-1', [ip(3)]);
    await clock.advance(15_000);
    expect([summary(a), summary(b2)]).toEqual(['healthy', 'healthy']);
  });
});

describe('a crashed member', () => {
  it('is listed once, and the survivor stays joined', async () => {
    const [a, b] = await startPair([ip(1), ip(2)]);
    await b.close();
    await clock.advance(30_000);
    expect([summary(a), a.configuredPeers.isUnjoined]).toEqual(['degraded, host-2 failed', false]);
  });

  it.each([
    [0, 2],
    [0, 3],
    [20_000, 2],
    [20_000, 3],
  ])('is no problem if it is replaced after %d ms on host %d', async (delayMs, n) => {
    const [a, b] = await startPair([ip(1)]);
    await b.close();
    await clock.advance(delayMs);
    const b2 = start('b2', n, [ip(1)]);
    await clock.advance(20_000);
    expect([summary(a), summary(b2)]).toEqual(['healthy', 'healthy']);
  });

  it('is not replaced by the restart of another member', async () => {
    const c = start('c', 3, [ip(1)]);
    const [a, b] = await startPair([ip(1)]);
    await b.close();
    await clock.advance(20_000);
    await shutDown(c);
    start('c2', 4, [ip(1)]);
    await clock.advance(5000);
    expect(summary(a)).toBe('degraded, host-2 failed');
  });
});

it('reports a partition on both sides until it heals', async () => {
  const [a, b] = await startPair([ip(1)]);
  network.link = () => ({ ...PERFECT_LINK, cut: true });
  await clock.advance(20_000);
  expect([summary(a), summary(b)]).toEqual(['degraded, host-2 failed', 'degraded, host-1 failed']);
  network.link = () => PERFECT_LINK;
  await clock.advance(30_000);
  expect([summary(a), summary(b)]).toEqual(['healthy', 'healthy']);
});
