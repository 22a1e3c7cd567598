import { isIP } from 'node:net';
import { beforeEach, describe, expect, it } from '@jest/globals';
import { Registry } from '@prometheus-io/client';
import { ManualClock } from '../base/testing/manual-clock.ts';
import { MemoryLogger } from '../base/testing/memory-logger.ts';
import { Cluster, type ClusterOptions } from './cluster.ts';
import { ClusterMetrics } from './cluster.metrics.ts';
import type { ClusterMember } from './membership.ts';
import { encodePart } from './part.ts';
import type { HostPort } from '../go/memberlist/peer-addresses.ts';
import { RecordState } from './record-state.ts';
import { FakeMembership, member, foreignPeer } from './testing/fake-membership.ts';

const SECOND = 1000;
const MINUTE = 60 * SECOND;

let clock: ManualClock;
let logger: MemoryLogger;
let registry: Registry;
let membership: FakeMembership;
/** DNS records. */
let names: Map<string, string[]>;
beforeEach(() => {
  clock = new ManualClock();
  logger = new MemoryLogger();
  registry = new Registry();
  membership = new FakeMembership(member('a', 1));
  names = new Map();
});

function open(peers: readonly string[] = [], over: Partial<ClusterOptions> = {}): Cluster {
  return new Cluster(
    {
      name: 'a',
      endpoint: { host: '10.0.0.1', port: 9094 },
      peers: peers.map((host): HostPort => ({ host, port: 9094 })),
      peerTimeoutMs: 15 * SECOND,
      gossipIntervalMs: 200,
      settleTimeoutMs: MINUTE,
      resolveTimeoutMs: 15 * SECOND,
      reconnectIntervalMs: 10 * SECOND,
      reconnectTimeoutMs: 6 * 60 * MINUTE,
      ...over,
    },
    {
      clock,
      logger,
      metrics: new ClusterMetrics(registry, 'a'),
      resolver: {
        addresses: async (host) => {
          const found = isIP(host) === 0 ? names.get(host) : [host];
          if (found === undefined) throw new Error(`ENOTFOUND ${host}`);
          return found;
        },
      },
      membership: (delegate) => {
        membership.delegate = delegate;
        return membership;
      },
    },
  );
}

const at = (n: number): string => `10.0.0.${n}:9094`;
/** Makes these members joinable. */
const reachable = (...members: ClusterMember[]): void => {
  for (const each of members) {
    membership.reachable.set(`${each.endpoint.host}:${each.endpoint.port}`, each);
  }
};
const known = (): string[] => membership.members().map(({ name }) => name);
async function metric(name: string): Promise<number | undefined> {
  const found = await registry.getSingleMetric(`alertmanager_${name}`)?.get();
  return found?.values[0]?.value;
}

describe('joining', () => {
  it('joins every peer address except its own, and settles ten seconds later', async () => {
    names.set('am', ['10.0.0.1', '10.0.0.2', '10.0.0.3']);
    reachable(foreignPeer('b', 2));
    const cluster = open(['am', '10.0.0.4']);
    cluster.start();
    await clock.advance(0);
    expect(membership.joins).toEqual([[at(2), at(3), at(4)]]);
    expect(await metric('cluster_failed_peers')).toBe(2);
    expect(cluster.status).toEqual({
      name: 'a',
      status: 'settling',
      peers: [
        { name: 'a', address: at(1) },
        { name: 'b', address: at(2) },
      ],
    });
    await clock.advance(9999);
    expect(cluster.status.status).toBe('settling');
    await clock.advance(1);
    expect(cluster.status.status).toBe('ready');
  });

  it('logs a failed join and still settles', async () => {
    const cluster = open(['10.0.0.2']);
    cluster.start();
    await clock.advance(10 * SECOND);
    expect(cluster.status.status).toBe('ready');
    expect(logger.lines).toContainEqual(
      expect.objectContaining({ level: 'warn', message: 'failed to join cluster' }),
    );
  });

  it('works with a headless service that has no addresses at startup', async () => {
    reachable(member('b', 2));
    open(['am']).start();
    await clock.advance(3 * SECOND);
    expect(known()).toEqual(['a']);
    names.set('am', ['10.0.0.1', '10.0.0.2']);
    await clock.advance(1 * SECOND);
    expect(known()).toEqual(['a', 'b']);
  });

  it('keeps retrying names that resolve much later', async () => {
    reachable(member('b', 2));
    open(['am']).start();
    await clock.advance(5 * MINUTE + 1);
    names.set('am', ['10.0.0.2']);
    await clock.advance(15 * SECOND);
    expect(known()).toEqual(['a', 'b']);
    expect(await metric('cluster_refresh_join_total')).toBe(1);
    const warnings = logger.lines.filter(({ message }) => message.startsWith('refresh'));
    expect(warnings.map(({ level }) => level).filter((level) => level === 'warn')).toHaveLength(1);
  });

  it('limits DNS lookups to the resolve timeout', async () => {
    const cluster = open(['am'], { settleTimeoutMs: 0 });
    names.set = () => names;
    names.get = () => {
      throw new Error('unreachable');
    };
    cluster.start();
    await clock.advance(15 * SECOND);
    expect(cluster.status.status).toBe('ready');
  });
});

describe('a lost member', () => {
  beforeEach(async () => {
    reachable(member('b', 2));
    open(['10.0.0.2']).start();
    await clock.advance(0);
    membership.reachable.clear();
    membership.removeMember('b');
    membership.joins.length = 0;
  });

  it('is retried every ten seconds until it is back', async () => {
    expect(await metric('cluster_failed_peers')).toBe(1);
    await clock.advance(10 * SECOND);
    expect(membership.joins).toEqual([[at(2)]]);
    expect(await metric('cluster_reconnections_failed_total')).toBe(1);
    reachable(member('b2', 2));
    await clock.advance(10 * SECOND);
    expect(known()).toEqual(['a', 'b2']);
    expect(await metric('cluster_failed_peers')).toBe(0);
    expect(await metric('cluster_peers_left_total')).toBe(1);
  });

  it('is dropped after six hours, unless it is a configured peer', async () => {
    await clock.advance(6 * 60 * MINUTE + 5 * MINUTE);
    expect(await metric('cluster_failed_peers')).toBe(0);
    reachable(member('b', 2));
    await clock.advance(15 * SECOND);
    expect(known()).toEqual(['a', 'b']);
  });
});

describe('a member that is replaced', () => {
  const old = member('old', 2);
  beforeEach(async () => {
    open().start();
    await clock.advance(0);
    membership.addMember(old);
  });

  it('is not a failed peer if it announced its departure', async () => {
    membership.removeMember('old', true);
    membership.addMember(member('new', 3));
    expect(await metric('cluster_failed_peers')).toBe(0);
  });

  it('leaves no metric series, even if its successor has the same address', async () => {
    const hearFromOld = (): void => {
      membership.delegate?.pinged(old, 1);
      membership.delegate?.aliveReceived('old');
    };
    hearFromOld();
    expect(await registry.metrics()).toContain('peer="old"');
    membership.removeMember('old');
    membership.addMember(member('new', 2));
    hearFromOld();
    expect(await registry.metrics()).not.toContain('peer="old"');
  });
});

describe('leaving', () => {
  it('drains the queue first', async () => {
    const cluster = open();
    cluster.start();
    membership.addMember(member('b', 2));
    membership.queued = 2;
    const left = cluster.leave(10 * SECOND);
    await clock.advance(1000);
    expect(membership.events).toEqual(['start']);
    membership.queued = 0;
    await clock.advance(200);
    await left;
    expect(membership.events).toEqual(['start', 'leave within 8800', 'stop']);
    await cluster.close();
    expect(membership.events).toHaveLength(3);
    expect(clock.pendingCount).toBe(0);
  });

  it('limits the wait for the queue, and skips it when alone', async () => {
    const alone = open();
    alone.start();
    membership.queued = 2;
    await alone.leave(10 * SECOND);
    registry = new Registry();
    membership = new FakeMembership(member('a', 1));
    const cluster = open();
    cluster.start();
    membership.addMember(member('b', 2));
    membership.queued = 2;
    const left = cluster.leave(10 * SECOND);
    await clock.advance(3 * SECOND);
    await left;
    expect(membership.events).toEqual(['start', 'leave within 7000', 'stop']);
  });
});

describe('Cluster', () => {
  it('gossips a shared record, unless it is unsafe for peers', () => {
    const cluster = open();
    const publish = cluster.share(
      new RecordState<{ readonly text: string }>({
        key: 'k',
        records: () => [],
        merge: () => true,
        encode: ({ text }) => Buffer.from(text),
        decode: (bytes) => ({ text: Buffer.from(bytes).toString() }),
        mayGossip: ({ text }) => text !== 'harm',
        relayed: () => undefined,
        logger,
      }),
    );
    publish({ text: 'x' });
    publish({ text: 'harm' });
    expect(membership.broadcasts.map((part) => Buffer.from(part).toString('hex'))).toEqual([
      '0a016b12020178',
    ]);
  });

  it('logs a malformed broadcast', () => {
    open().start();
    membership.delegate?.message(encodePart({ key: 'k', data: Buffer.from('x') }).subarray(0, -1));
    expect(membership.broadcasts).toEqual([]);
    expect(logger.lines).toContainEqual(
      expect.objectContaining({ level: 'warn', message: 'ignoring invalid broadcast from peer' }),
    );
  });

  it('prunes the broadcast queue to 4096 every 15 minutes', async () => {
    open().start();
    membership.queued = 5000;
    await clock.advance(15 * MINUTE);
    expect(membership.queued).toBe(4096);
    expect(await metric('cluster_messages_pruned_total')).toBe(904);
  });

  it('updates the sending order when members change', async () => {
    const cluster = open();
    cluster.start();
    membership.addMember(foreignPeer('Z', 2));
    expect(await metric('peer_position')).toBe(1);
    expect(cluster.peers.waitMs('{g}')).toBe(15.7 * SECOND);
    membership.removeMember('Z');
    expect(cluster.peers.waitMs('{g}')).toBe(0);
  });
});
