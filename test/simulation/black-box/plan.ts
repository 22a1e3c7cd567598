import type { SeededRandom } from '../engine/seeded-random.ts';
import type { AlertSpec, Plan, Settings } from '../plan.ts';
import type { Fault } from '../world/faults.ts';
import { chooseFeatures, type Feature, type FeatureOptions } from './features.ts';
import { makeClockSkew, makeLag, makeShortAlerts, makeStorageFault } from './host-faults.ts';
import {
  type Answer,
  makeAnswers,
  makeIncidents,
  makeRouteEdit,
  type RouteEdit,
} from './incidents.ts';
import { makeRefirings } from './refirings.ts';
import { makeSenders, type Sender } from './senders.ts';

const SECOND = 1000;
const MINUTE = 60 * SECOND;
const REPLICAS = 3;
/** Alerts change and faults begin only before this time. */
const ACTIVE_MS = 6 * MINUTE;
/** Long enough after `ACTIVE_MS` for the last fault to end and the last notification to be overdue. */
const END_MS = 11 * MINUTE;
const STORM_GROUPS = 16;

/** With these, no replica can tell a source's old event from a new one unless the payload has `startsAt`. */
const REORDERING_FEATURES: readonly Feature[] = ['pauses', 'starvation', 'long-partition'];

/** A silence in the extensions file. It matches one whole group. */
export interface PlannedSilence {
  readonly name: string;
  readonly cluster: string;
  readonly fromMs: number;
  readonly toMs: number;
  /** What the rollout's new configuration does to it. */
  readonly change: 'kept' | 'added' | 'removed';
}

export interface SourceAlertSpec extends AlertSpec {
  /** Fires again this long after the team was notified of a resolution, if that is earlier than planned. */
  readonly refiresAfterMs?: number;
}

/** Takes replicas down. Disruptions run one after the other, so at most one replica is down. */
export type Disruption = { readonly atMs: number; readonly losesDisk: boolean } & (
  | { readonly kind: 'crash'; readonly replica: number; readonly downMs: number }
  /** Kills the sender of the next notification with this status, `delayMs` after its request or its response. */
  | {
      readonly kind: 'request crash';
      readonly status: 'firing' | 'resolved';
      readonly after: 'request' | 'response';
      readonly delayMs: number;
      readonly downMs: number;
    }
  /** Restarts every replica with the new configuration, `pauseMs` after the previous one is ready. */
  | { readonly kind: 'rollout'; readonly downMs: number; readonly pauseMs: number }
);

/** `alerts` are those of Prometheus. */
export interface BlackBoxPlan extends Plan {
  readonly features: readonly Feature[];
  /** The Prometheus servers that evaluate `alerts`. */
  readonly senders: readonly Sender[];
  /** Alerts of a source that posts each change once. */
  readonly sourceAlerts: readonly SourceAlertSpec[];
  readonly sourceSendsStartsAt: boolean;
  /** When the heartbeat's sender is down. */
  readonly heartbeatOutage: readonly [fromMs: number, toMs: number];
  readonly plannedSilences: readonly PlannedSilence[];
  /** When a user acknowledges one of the groups that the team was paged for. */
  readonly acknowledgeAtMs: readonly number[];
  /** When a user acknowledges a particular alert. */
  readonly alertAcknowledgements: readonly { readonly id: string; readonly atMs: number }[];
  readonly answers: readonly Answer[];
  readonly routeEdit: RouteEdit | undefined;
  readonly disruptions: readonly Disruption[];
}

/** Each feature draws from its own random stream, so that removing one leaves the rest of a seed unchanged. */
export function makeBlackBoxPlan(
  seed: number,
  random: SeededRandom,
  options: FeatureOptions,
): BlackBoxPlan {
  const features = chooseFeatures(random, options);
  const replicas = features.includes('single-server') ? 1 : REPLICAS;
  const planFor = <T>(feature: Feature, make: (random: SeededRandom) => T[]): T[] =>
    features.includes(feature) ? make(random.fork(feature)) : [];

  const alerts = makeAlerts(random.fork('alerts'), 'Metric');
  const sourceAlerts = planFor('sources', (each) => makeAlerts(each, 'Event'));
  const stormMs = random.fork('storm').between(MINUTE, 3 * MINUTE);
  const losesDisk = features.includes('lost-disks');
  const refirings = planFor('refiring', (each) => makeRefirings(each, 'Refire'));
  const flaps = planFor('immediate-refiring', (each) =>
    makeRefirings(each, 'Flap').map((spec) => ({
      ...spec,
      refiresAfterMs: each.between(1, each.pick([20, 2000])),
    })),
  );
  const rules = [
    ...alerts,
    ...planFor('digests', () => makeStorm(stormMs)),
    ...refirings,
    ...planFor('lag', (each) => makeShortAlerts(each.fork('alerts'))),
    ...planFor('incidents', (each) => makeIncidents(each, ACTIVE_MS)),
  ];
  const senders = makeSenders(random, rules, {
    replicas,
    isPair: features.includes('second-prometheus'),
    isSkewed: features.includes('skewed-sender'),
    reusesStartsAt: features.includes('reused-starts-at'),
  });
  const disruptions = [
    ...planFor('request-crashes', (each) => makeRequestCrashes(each, losesDisk)),
    ...planFor('crashes', (each) => makeCrashes(each, replicas, losesDisk)),
    ...planFor('rollouts', (each) => [makeRollout(each, losesDisk)]),
  ].sort((a, b) => a.atMs - b.atMs);
  const downAtMs = disruptions.map(({ atMs, downMs }) => atMs + downMs / 2);
  return {
    seed,
    features,
    replicas,
    database: options.database ?? false,
    prometheuses: senders.length,
    gossipsAlone: random.fork('single-server').chance(0.5),
    order: 'ring',
    settings: makeSettings(random.fork('settings'), features),
    alerts: rules,
    senders,
    sourceAlerts: [...sourceAlerts, ...flaps],
    sourceSendsStartsAt: features.some((feature) => REORDERING_FEATURES.includes(feature)),
    heartbeatOutage: makeHeartbeatOutage(random.fork('heartbeats')),
    plannedSilences: planFor('planned-silences', (each) =>
      makeSilences(each, [...alerts, ...sourceAlerts]),
    ),
    acknowledgeAtMs: planFor('acknowledgements', (each) =>
      Array.from({ length: each.integer(1, 4) }, () => each.between(MINUTE, ACTIVE_MS)),
    ),
    alertAcknowledgements: planFor('acknowledgements', () =>
      [...refirings, ...flaps].map(({ name, cluster, instance, acknowledgeAtMs }) => ({
        id: `${name}/${cluster}/${instance}`,
        atMs: acknowledgeAtMs,
      })),
    ),
    answers: planFor('incidents', (each) => makeAnswers(each.fork('answers'))),
    routeEdit: planFor('route-edits', (each) => [
      makeRouteEdit(each, features.includes('rollouts')),
    ])[0],
    disruptions,
    faults: [
      ...planFor<Fault>('digests', () => [
        { kind: 'receiver is rate limited', everyMs: 5 * SECOND, atMs: stormMs, forMs: 2 * MINUTE },
      ]),
      ...planFor<Fault>('partitions', (each) => [
        {
          ...faultWindow(each),
          kind: each.pick(['partition', 'partition', 'one-way partition']),
          side: [anyReplica(each, replicas)],
        },
      ]),
      ...planFor<Fault>('receiver-outages', (each) => [
        { ...faultWindow(each), kind: 'receiver fails', replica: oneOrAllReplicas(each, replicas) },
      ]),
      ...planFor<Fault>('lost-responses', (each) => [
        {
          ...faultWindow(each),
          kind: each.pick(['receiver responses are lost', 'receiver is slow']),
          replica: oneOrAllReplicas(each, replicas),
        },
      ]),
      ...planFor<Fault>('unreachable-replica', (each) => [
        {
          ...faultWindow(each, 3 * MINUTE),
          kind: 'posts are lost',
          replica: anyReplica(each, replicas),
          rate: 1,
        },
      ]),
      ...planFor<Fault>('database-outages', (each) => [
        {
          ...faultWindow(each),
          kind: each.pick(['database is down', 'database hangs']),
          replica: oneOrAllReplicas(each, replicas),
        },
      ]),
      ...planFor<Fault>('pauses', (each) => [
        { ...faultWindow(each), kind: 'freeze', replica: anyReplica(each, replicas) },
      ]),
      ...planFor<Fault>('starvation', (each) => [
        {
          ...faultWindow(each, 3 * MINUTE),
          kind: 'starvation',
          replica: anyReplica(each, replicas),
          backlogMs: each.between(2 * SECOND, MINUTE),
        },
      ]),
      ...planFor<Fault>('unreachable-receiver', (each) => [
        {
          ...faultWindow(each, 4 * MINUTE),
          kind: 'receiver hangs',
          replica: anyReplica(each, replicas),
        },
      ]),
      ...planFor('failing-gateway', makeFailingGateway),
      ...planFor<Fault>('long-partition', (each) => [
        {
          kind: 'partition',
          side: [anyReplica(each, replicas)],
          atMs: each.between(MINUTE, 3 * MINUTE),
          forMs: 4 * MINUTE,
        },
      ]),
      ...planFor<Fault>('slow-network', (each) => [
        { kind: 'network is slow', maxMs: each.between(100, 300), atMs: 0, forMs: ACTIVE_MS },
      ]),
      ...planFor<Fault>('disk-faults', (each) => [
        {
          ...makeStorageFault(each, downAtMs),
          kind: 'disk fault',
          replica: each.chance(0.5) ? anyReplica(each, replicas) : undefined,
        },
      ]),
      ...planFor<Fault>('database-faults', (each) => [
        { ...makeStorageFault(each, downAtMs), kind: 'database fault' },
      ]),
      ...planFor('clock-skew', (each) => [makeClockSkew(each, replicas)]),
      ...planFor('lag', (each) => makeLag(each, replicas)),
    ],
    silences: [],
    acknowledgements: [],
    faultClasses: [],
    calmFromMs: ACTIVE_MS,
    endMs: END_MS,
  };
}

function makeSettings(random: SeededRandom, features: readonly Feature[]): Settings {
  // Unless `group_interval` is much longer than the peer wait, the flush timeout ends a hanging request first.
  const hasHangs = features.includes('unreachable-receiver');
  // Coordination has the least time with the shortest flush timeout.
  const intervals = features.includes('lag') ? [10] : [20, 30];
  return {
    groupWaitMs: random.pick([5, 10]) * SECOND,
    groupIntervalMs: random.pick(hasHangs ? [60] : intervals) * SECOND,
    repeatIntervalMs: random.pick([3, 60]) * MINUTE,
    peerTimeoutMs: random.pick(hasHangs ? [5] : [5, 15]) * SECOND,
    pushPullMs: MINUTE,
    evaluationMs: 5 * SECOND,
    resendMs: 20 * SECOND,
    escalateAfterMs: features.includes('escalation') ? random.pick([1, 2]) * MINUTE : undefined,
    compress: false,
    continues: false,
    secondSendsResolved: true,
    inhibits: false,
    resolvesWhenMuted: false,
  };
}

/** Up to two groups of up to three alerts. */
function makeAlerts(random: SeededRandom, name: string): AlertSpec[] {
  return Array.from({ length: random.integer(2, 3) }, (_, i) => ({
    name,
    cluster: `c${random.integer(0, 1)}`,
    instance: `i${i}`,
    severity: 'critical',
    firing: makeEpisodes(random),
  }));
}

function makeEpisodes(random: SeededRandom): [number, number][] {
  const episodes: [number, number][] = [];
  let fromMs = random.between(20 * SECOND, ACTIVE_MS / 2);
  while (fromMs < ACTIVE_MS) {
    const toMs = fromMs + random.between(15 * SECOND, random.pick([1, 6]) * MINUTE);
    episodes.push([fromMs, toMs < ACTIVE_MS ? toMs : Infinity]);
    fromMs = toMs + random.between(10 * SECOND, 4 * MINUTE);
  }
  return episodes;
}

function makeStorm(atMs: number): AlertSpec[] {
  return Array.from({ length: STORM_GROUPS }, (_, i) => ({
    name: 'Storm',
    cluster: `s${i}`,
    instance: 'i0',
    severity: 'warning',
    firing: [[atMs, atMs + 3 * MINUTE]],
  }));
}

function makeHeartbeatOutage(random: SeededRandom): [number, number] {
  const fromMs = random.between(MINUTE, 4 * MINUTE);
  return [fromMs, random.chance(0.5) ? Infinity : fromMs + random.between(30 * SECOND, 4 * MINUTE)];
}

function makeSilences(random: SeededRandom, alerts: readonly AlertSpec[]): PlannedSilence[] {
  return Array.from({ length: random.integer(1, 2) }, () => {
    const { name, cluster } = random.pick(alerts);
    const fromMs = random.integer(0, 180) * SECOND;
    const toMs = fromMs + random.pick([2, 60]) * MINUTE;
    return { name, cluster, fromMs, toMs, change: random.pick(['kept', 'added', 'removed']) };
  });
}

function makeCrashes(random: SeededRandom, replicas: number, mayLoseDisk: boolean): Disruption[] {
  return Array.from({ length: random.integer(1, 2) }, () => ({
    kind: 'crash',
    atMs: random.between(30 * SECOND, ACTIVE_MS),
    replica: anyReplica(random, replicas),
    downMs: random.between(SECOND, 90 * SECOND),
    losesDisk: random.chance(0.5) && mayLoseDisk,
  }));
}

function makeRequestCrashes(random: SeededRandom, mayLoseDisk: boolean): Disruption[] {
  return Array.from({ length: 3 }, () => ({
    kind: 'request crash',
    atMs: random.between(30 * SECOND, 4 * MINUTE),
    status: random.pick(['firing', 'resolved', 'resolved']),
    after: random.pick(['request', 'response']),
    // Spans the commit of the log entry and the release of the lease, but rarely a gossip round.
    delayMs: random.between(0, 40),
    downMs: random.between(SECOND, random.pick([5, 90]) * SECOND),
    losesDisk: random.chance(0.5) && mayLoseDisk,
  }));
}

function makeRollout(random: SeededRandom, losesDisk: boolean): Disruption {
  return {
    kind: 'rollout',
    atMs: random.between(MINUTE, 5 * MINUTE),
    downMs: random.between(SECOND, 10 * SECOND),
    pauseMs: random.pick([0, 10, 30]) * SECOND,
    losesDisk,
  };
}

/**
 * During a partition, the receivers' gateway forwards only the requests of the isolated replica, and loses their
 * responses. It then rejects all requests until after the partition has healed.
 */
function makeFailingGateway(random: SeededRandom): Fault[] {
  const [isolated = 0, ...others] = random.shuffled(Array.from({ length: REPLICAS }, (_, i) => i));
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
    { kind: 'receiver fails', replica: undefined, atMs: atMs + 30 * SECOND, forMs: MINUTE },
  ];
}

function faultWindow(random: SeededRandom, maxMs = 90 * SECOND): Pick<Fault, 'atMs' | 'forMs'> {
  return {
    atMs: random.between(30 * SECOND, 5 * MINUTE),
    forMs: random.between(10 * SECOND, maxMs),
  };
}

function anyReplica(random: SeededRandom, replicas: number): number {
  return random.integer(0, replicas - 1);
}

/** Undefined means all replicas. */
function oneOrAllReplicas(random: SeededRandom, replicas: number): number | undefined {
  return random.chance(0.3) ? anyReplica(random, replicas) : undefined;
}
