// The faults of a plan.
import type { SeededRandom } from '../engine/seeded-random.ts';
import type { Connection, Fault } from '../world/faults.ts';
import type { Feature } from './features.ts';
import type { Disruption } from './plan.ts';
import { ACTIVE_MS, MINUTE, SECOND } from './time.ts';

export interface Cluster {
  readonly replicas: number;
  /** Whether each feature may add only one fault. */
  readonly hasOneFault: boolean;
  readonly database: boolean;
  readonly has: (feature: Feature) => boolean;
  /** Those that may fail alone. One that is listed several times is more likely to. */
  readonly integrations: readonly string[];
}

type Window = Pick<Fault, 'atMs' | 'forMs'>;
type Generators<T, Context> = Partial<
  Record<Feature, (random: SeededRandom, context: Context) => T[]>
>;

export const DISRUPTIONS: Generators<Disruption, Cluster> = {
  crashes: (random, cluster) =>
    Array.from({ length: cluster.hasOneFault ? 1 : random.integer(1, 2) }, () => ({
      kind: cluster.has('reboots') ? 'reboot' : 'crash',
      atMs: random.between(30 * SECOND, ACTIVE_MS),
      replica: anyReplica(random, cluster),
      downMs: random.between(SECOND, 90 * SECOND),
      // A reboot with the senders that also loses the disk is two faults: it can lose every copy of an alert.
      losesDisk:
        random.chance(0.5) &&
        cluster.has('lost-disks') &&
        !(cluster.hasOneFault && cluster.has('reboots')),
    })),
  'request-crashes': (random, { hasOneFault, has }) =>
    Array.from({ length: hasOneFault ? 1 : 3 }, () => ({
      kind: 'request crash',
      atMs: random.between(30 * SECOND, 4 * MINUTE),
      status: random.pick(['firing', 'resolved', 'resolved']),
      after: random.pick(['request', 'response']),
      // Spans the commit of the log entry and the release of the lease, but rarely a gossip round.
      delayMs: random.between(0, 40),
      downMs: random.between(SECOND, random.pick([5, 90]) * SECOND),
      losesDisk: random.chance(0.5) && has('lost-disks'),
    })),
  rollouts: (random, { has }) => [
    {
      kind: 'rollout',
      atMs: random.between(MINUTE, 5 * MINUTE),
      downMs: random.between(SECOND, 10 * SECOND),
      pauseMs: random.pick([0, 10, 30]) * SECOND,
      losesDisk: has('lost-disks'),
    },
  ],
};

interface DisruptedCluster extends Cluster {
  readonly disruptions: readonly Disruption[];
  /** Times at which a replica is down. */
  readonly downAtMs: readonly number[];
}

export const FAULTS: Generators<Fault, DisruptedCluster> = {
  partitions: (random, cluster) => [
    cluster.has('cut-offs')
      ? cutOff(random, cluster)
      : {
          kind: random.pick(['partition', 'partition', 'one-way partition']),
          ...faultWindow(random),
          side: [anyReplica(random, cluster)],
        },
  ],
  'long-partition': (random, cluster) => [
    {
      kind: 'partition',
      atMs: random.between(MINUTE, 3 * MINUTE),
      forMs: 4 * MINUTE,
      side: [anyReplica(random, cluster)],
    },
  ],
  'packet-loss': (random) => [
    {
      kind: random.pick(['packet loss', 'packet loss', 'packet duplication']),
      ...faultWindow(random),
      rate: random.pick([0.05, 0.2, 0.5]),
    },
  ],
  'slow-network': (random, cluster) => [
    cluster.has('throttling')
      ? {
          kind: 'throttling',
          ...faultWindow(random, 3 * MINUTE),
          msPerKib: random.between(10, 120),
          ...oneOrAllReplicas(random, cluster),
        }
      : { kind: 'network is slow', atMs: 0, forMs: ACTIVE_MS, maxMs: random.between(100, 300) },
  ],
  'unreachable-replica': (random, cluster) => [
    {
      kind: 'posts are lost',
      ...faultWindow(random, 3 * MINUTE),
      replica: anyReplica(random, cluster),
    },
  ],
  'receiver-outages': (random, cluster) => [
    {
      kind: 'receiver fails',
      ...outageWindow(random, 90 * SECOND),
      ...oneOrAllReplicas(random, cluster),
      isUnreachable: random.chance(0.2),
    },
  ],
  'failing-integration': (random, { integrations, has }) => [
    {
      kind: has('hangs') ? 'receiver hangs' : 'receiver fails',
      ...outageWindow(random, 3 * MINUTE),
      integration: random.pick(integrations),
    },
  ],
  'long-outage': (random, { integrations }) => [
    {
      kind: 'receiver fails',
      ...faultWindow(random),
      forMs: 60 * MINUTE,
      integration: random.pick(integrations),
    },
  ],
  'permanent-rejections': (random, { integrations }) => [
    {
      kind: 'receiver rejects',
      ...faultWindow(random, 3 * MINUTE),
      ...(random.chance(0.6) && { integration: random.pick(integrations) }),
    },
  ],
  'lost-responses': (random, cluster) => [
    {
      kind: random.pick(['receiver responses are lost', 'receiver is slow']),
      ...faultWindow(random),
      ...oneOrAllReplicas(random, cluster),
    },
  ],
  'unreachable-receiver': (random, cluster) => [
    {
      kind: 'receiver hangs',
      ...faultWindow(random, 4 * MINUTE),
      replica: anyReplica(random, cluster),
    },
  ],
  'rate-limit': (random) => [
    {
      kind: 'receiver is rate limited',
      atMs: random.between(MINUTE, 3 * MINUTE),
      forMs: 2 * MINUTE,
      everyMs: 5 * SECOND,
    },
  ],
  pauses: (random, cluster) => [
    { kind: 'freeze', ...faultWindow(random), replica: anyReplica(random, cluster) },
  ],
  starvation: (random, cluster) => [
    {
      kind: 'starvation',
      ...faultWindow(random, 3 * MINUTE),
      replica: anyReplica(random, cluster),
      backlogMs: random.between(2 * SECOND, MINUTE),
    },
  ],
  lag: (random, cluster) => [
    {
      kind: 'lag',
      atMs: random.between(MINUTE, 3 * MINUTE),
      forMs: 2 * MINUTE,
      slowest: anyReplica(random, cluster),
    },
  ],
  'disk-faults': (random, cluster) => [
    {
      kind: 'disk fault',
      ...storageFault(random, cluster.downAtMs),
      ...(random.chance(0.5) && { replica: anyReplica(random, cluster) }),
    },
  ],
  // Read errors or a late mount, from each crash until after the restart.
  'late-disks': (random, { disruptions }) =>
    disruptions
      .filter((each) => 'replica' in each)
      .map(({ replica, atMs, downMs }) => ({
        kind: 'disk fault',
        fault: { kind: random.pick(['unreadable', 'unmounted'] as const) },
        replica,
        atMs: atMs + 100,
        forMs: downMs + random.between(5 * SECOND, 2 * MINUTE),
      })),
  'database-outages': (random, cluster) => [
    {
      kind: random.pick(['database is down', 'database hangs', 'database is slow']),
      ...faultWindow(random),
      ...oneOrAllReplicas(random, cluster),
    },
  ],
  'database-faults': (random, { downAtMs }) => [
    random.chance(0.15)
      ? { kind: 'database rolls back', ...faultWindow(random, 10 * SECOND) }
      : {
          kind: 'database fault',
          ...storageFault(random, downAtMs),
          ...(random.chance(0.2) && { fault: { kind: 'unreadable' } }),
        },
  ],
  'clock-steps': (random, cluster) => [{ ...wrongClock(random, cluster), ...faultWindow(random) }],
  // As on a host without NTP.
  'clock-skew': (random, cluster) => [{ ...wrongClock(random, cluster), atMs: 0, forMs: Infinity }],
  'failing-gateway': failingGateway,
};

/** May outlast an alert's lifetime, so that the replica has to decide what an expiry means. */
function cutOff(random: SeededRandom, cluster: Cluster): Fault {
  const others: Connection[] = ['senders', 'senders', 'receivers'];
  if (cluster.database) others.push('database');
  return {
    kind: 'cut-off',
    ...faultWindow(random, 4 * MINUTE),
    replica: anyReplica(random, cluster),
    from: ['peers', ...new Set(others.filter(() => random.chance(0.5)))],
  };
}

/**
 * During a partition, the receivers' gateway forwards only the requests of the isolated replica, and loses their
 * responses. It then rejects all requests until after the partition has healed.
 */
function failingGateway(random: SeededRandom, { replicas }: Cluster): Fault[] {
  const [isolated = 0, ...others] = random.shuffled(Array.from({ length: replicas }, (_, i) => i));
  const atMs = random.between(90 * SECOND, 4 * MINUTE);
  return [
    { kind: 'partition', side: [isolated], atMs: 15 * SECOND, forMs: atMs + 45 * SECOND },
    { kind: 'receiver responses are lost', replica: isolated, atMs, forMs: 30 * SECOND },
    ...others.map((replica): Fault => ({
      kind: 'receiver fails',
      replica,
      atMs,
      forMs: 30 * SECOND,
    })),
    { kind: 'receiver fails', atMs: atMs + 30 * SECOND, forMs: MINUTE },
  ];
}

/** Begins at a random time, before the first startup, or when a replica is down. */
function storageFault(random: SeededRandom, downAtMs: readonly number[]) {
  const slow = { kind: 'slow', delayMs: random.pick([0.5, 2, 5, 20]) * SECOND } as const;
  const runningMs = random.between(30 * SECOND, 5 * MINUTE);
  return {
    fault: random.pick([{ kind: 'full' }, { kind: 'read-only' }, { kind: 'hung' }, slow] as const),
    atMs: random.pick([runningMs, runningMs, 0, random.pick([runningMs, ...downAtMs])]),
    forMs: random.between(30 * SECOND, 3 * MINUTE),
  };
}

function wrongClock(random: SeededRandom, cluster: Cluster) {
  const offsetMs = random.pick([-1, 1]) * random.pick([3, 15, 45, 120, 300]) * SECOND;
  return { kind: 'clock', replica: anyReplica(random, cluster), offsetMs } as const;
}

function faultWindow(random: SeededRandom, maxMs = 90 * SECOND): Window {
  return {
    atMs: random.between(30 * SECOND, 5 * MINUTE),
    forMs: random.between(10 * SECOND, maxMs),
  };
}

/** Half of a receiver's outages are so short that a flush's retries outlast them. */
function outageWindow(random: SeededRandom, maxMs: number): Window {
  const short = random.fork('short');
  return {
    ...faultWindow(random, maxMs),
    ...(short.chance(0.5) && { forMs: short.between(2 * SECOND, 15 * SECOND) }),
  };
}

function anyReplica(random: SeededRandom, { replicas }: Cluster): number {
  return random.integer(0, replicas - 1);
}

function oneOrAllReplicas(random: SeededRandom, cluster: Cluster): { readonly replica?: number } {
  return random.chance(0.3) ? { replica: anyReplica(random, cluster) } : {};
}
