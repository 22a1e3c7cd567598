import { longestWaitMs, notifyingBoundMs } from '../../checks/bounds.ts';
import {
  containing,
  overlaps,
  overlapsAny,
  type Interval,
  union,
  without,
} from '../../checks/intervals.ts';
import type { Fault } from '../../world/faults.ts';
import type { ReceiverFault } from '../../world/pager.ts';
import { RELOAD_SPACING_MS } from '../incidents.ts';
import type { Delivery, Downtime, Observations, Post } from '../observations.ts';
import type { BlackBoxPlan } from '../plan.ts';

/** How long a change may take to reach every connected replica. */
export const REPLICATION_MS = 2000;
/** After a partition: a connection attempt times out (10 s), the next one starts (10 s), and state is exchanged. */
const RECONNECT_MS = 25_000;
/** How long after it is ready a replica may still hold back notifications while the cluster settles. */
const SETTLE_MS = 15_000;
/** From the start of a process until its first read of the database. */
const STARTUP_MS = 500;
/** Allowance for claims, requests and commits. */
export const SEND_MS = 3000;
/** The most that a disk fault may delay a notification. */
const DISK_WAIT_MS = 5000;
/** After a disk fault: the longest backoff between writes. */
const WRITE_RETRY_MS = 10_000;

/** A clock that is further ahead can see an alert of Prometheus expire before it is resent. */
const EXPIRING_SKEW_MS = 50_000;

/** The faults that do not allow a failover's delay. */
const BENIGN_FAULTS: readonly Fault['kind'][] = [
  'posts are lost',
  'receiver hangs',
  'disk fault',
  'clock',
];

/** The periods in which a replica may lack what another one knows. A restart at that time prolongs the period. */
export function partitionsOf(plan: BlackBoxPlan, downtimes: readonly Downtime[]): Interval[] {
  const injected = faultPeriods(plan, ({ kind }) => kind.endsWith('partition'));
  return [...injected, ...isolatedStarts(plan, downtimes)].map(([fromMs, healedMs]) => {
    let toMs = healedMs + RECONNECT_MS;
    for (const each of downtimes)
      if (overlaps([each.fromMs, each.toMs], [fromMs, toMs]))
        toMs = Math.max(toMs, each.toMs + REPLICATION_MS);
    return [fromMs - REPLICATION_MS, toMs];
  });
}

/** A replica with an empty disk finds its peers only through the database, so an outage partitions it from them. */
function isolatedStarts(plan: BlackBoxPlan, downtimes: readonly Downtime[]): Interval[] {
  return downtimes.flatMap(({ replica, emptyStartMs }): Interval[] => {
    if (emptyStartMs === undefined) return [];
    const outages = faultPeriods(
      plan,
      (fault) =>
        fault.kind === 'database fault' ||
        ((fault.kind === 'database is down' || fault.kind === 'database hangs') &&
          (fault.replica ?? replica) === replica),
    );
    const outage = outages.find((each) =>
      overlaps(each, [emptyStartMs, emptyStartMs + STARTUP_MS]),
    );
    return outage === undefined ? [] : [[emptyStartMs, outage[1]]];
  });
}

function routeEditOf(
  { routeEdit, replicas }: BlackBoxPlan,
  downtimes: readonly Downtime[],
): Interval | undefined {
  if (routeEdit === undefined) return undefined;
  const { reloadAtMs } = routeEdit;
  if (reloadAtMs !== undefined) return [reloadAtMs, reloadAtMs + replicas * RELOAD_SPACING_MS];
  const rollout = downtimes.filter(({ kind }) => kind === 'rollout');
  return [rollout[0]?.fromMs ?? Infinity, rollout[replicas - 1]?.toMs ?? Infinity];
}

/** When a replica may have changes that are not on its disk or in the database. */
export function unsavedPeriods({ faults }: BlackBoxPlan, replica: number): Interval[] {
  return faults.flatMap((each): Interval[] => {
    if (each.kind !== 'disk fault' && each.kind !== 'database fault') return [];
    if (each.kind === 'disk fault' && (each.replica ?? replica) !== replica) return [];
    const catchUpMs = each.fault.kind === 'slow' ? each.fault.delayMs : WRITE_RETRY_MS;
    return [[each.atMs, each.atMs + each.forMs + catchUpMs + SEND_MS]];
  });
}

export function losesWrites(
  plan: BlackBoxPlan,
  { replica, fromMs, exitMs = fromMs }: Downtime,
): boolean {
  // A pause uses up the time that a shutdown waits for storage.
  const pauses = faultPeriods(plan, (each) => each.kind === 'freeze' && each.replica === replica);
  return overlapsAny(
    [fromMs, exitMs],
    [...unsavedPeriods(plan, replica), ...(exitMs > fromMs ? pauses : [])],
  );
}

export function isStall(
  fault: Fault,
): fault is Extract<Fault, { kind: 'freeze' | 'starvation' | 'lag' }> {
  return fault.kind === 'freeze' || fault.kind === 'starvation' || fault.kind === 'lag';
}

export function faultPeriods(
  { faults }: BlackBoxPlan,
  matches: (fault: Fault) => boolean,
): Interval[] {
  return faults.filter(matches).map(({ atMs, forMs }) => [atMs, atMs + forMs]);
}

/** The injected faults, and the time limits that follow from them and from the configuration. */
export class Conditions {
  readonly partitions: readonly Interval[];
  /** From when the first replica may have the edited route until all have it. */
  readonly routeEdit: Interval | undefined;
  readonly #plan: BlackBoxPlan;
  readonly #downtimes: readonly Downtime[];
  /** When anything is wrong with a replica, the network, the database or a receiver. */
  readonly #degraded: readonly Interval[];
  /** When the requests of one replica hang. */
  readonly #hanging: readonly Interval[];

  constructor({ plan, downtimes }: Observations) {
    this.#plan = plan;
    this.#downtimes = downtimes;
    this.partitions = partitionsOf(plan, downtimes);
    this.routeEdit = routeEditOf(plan, downtimes);
    this.#degraded = union([
      ...this.partitions,
      ...downtimes.map(({ fromMs, toMs }): Interval => [fromMs, toMs + SETTLE_MS]),
      ...faultPeriods(plan, ({ kind }) => !BENIGN_FAULTS.includes(kind)),
    ]);
    this.#hanging = faultPeriods(plan, ({ kind }) => kind === 'receiver hangs');
  }

  /** How old the content of a notification may be: an alert that changes during the peer wait is sent as it was. */
  get stalenessMs(): number {
    return longestWaitMs(this.#plan) + REPLICATION_MS + SEND_MS;
  }

  /** When the flush of a delivery began at the earliest. A starting replica's first flush also waits to settle. */
  earliestFlushMs({ replica, atMs }: Delivery): number {
    const earliestMs = atMs - this.stalenessMs;
    const restart = this.#downtimes.find(
      (each) =>
        each.replica === replica && each.toMs < earliestMs && earliestMs < each.toMs + SETTLE_MS,
    );
    return restart?.startMs ?? earliestMs;
  }

  /** The longest time from a change until the next flush of its group. */
  get flushDelayMs(): number {
    const { groupWaitMs, groupIntervalMs } = this.#plan.settings;
    return Math.max(groupWaitMs, groupIntervalMs) + REPLICATION_MS;
  }

  /** The longest time from a change until its notification, with faults. */
  get failoverMs(): number {
    return notifyingBoundMs(this.#plan);
  }

  /** When a change at `atMs` must have been delivered. A healthy cluster must be as fast as a single server. */
  deadlineMs(atMs: number): number {
    // As in Alertmanager, a replica whose requests hang delays its peers by no more than their peer wait.
    const isHanging = overlapsAny(
      [atMs - this.failoverMs, atMs + this.flushDelayMs + SEND_MS],
      this.#hanging,
    );
    return this.#deadlineMs(atMs, isHanging ? longestWaitMs(this.#plan) : 0);
  }

  /** Like `deadlineMs`, if the replicas that come first in the sending order may have nothing to send. */
  peerDeadlineMs(atMs: number): number {
    return this.#deadlineMs(atMs, longestWaitMs(this.#plan));
  }

  #deadlineMs(atMs: number, waitMs: number): number {
    const healthyMs = atMs + this.flushDelayMs + waitMs + SEND_MS;
    const isDegraded = this.isDegraded([atMs - this.failoverMs, healthyMs]);
    const deadlineMs = isDegraded ? atMs + this.failoverMs : healthyMs;
    const diskFaults = faultPeriods(this.#plan, ({ kind }) => kind === 'disk fault');
    return deadlineMs + (overlapsAny([atMs, deadlineMs], diskFaults) ? DISK_WAIT_MS : 0);
  }

  /** When a step whose timer is due at `dueMs` must have been delivered. It does not wait for its group's next flush. */
  stepDeadlineMs(dueMs: number): number {
    const deadlineMs = this.deadlineMs(dueMs);
    const during: Interval = [dueMs - this.failoverMs, deadlineMs];
    const isSteady = !this.isDegraded(during) && !overlapsAny(during, [this.routeEdit ?? [-1, -1]]);
    return isSteady ? deadlineMs - this.flushDelayMs + REPLICATION_MS : deadlineMs;
  }

  isDegraded(during: Interval, { ignoresFirstStart = false } = {}): boolean {
    return overlapsAny(during, this.#degraded) || (!ignoresFirstStart && during[0] <= SETTLE_MS);
  }

  /** Whether a replica may have had a notification for which it saw no delivery. */
  mayBeUndelivered(during: Interval): boolean {
    // The replica that is ahead reports Prometheus' alerts as resolved, which undoes their delivery.
    if (this.skew.aheadMs > EXPIRING_SKEW_MS) return true;
    return overlapsAny(during, [
      ...this.partitions,
      ...faultPeriods(this.#plan, (fault) => fault.kind.startsWith('receiver') || isStall(fault)),
      ...(this.#plan.replicas === 1 ? this.downtimesOf(0) : []),
    ]);
  }

  /** Whether a request may have failed, or its sender may have stopped before it. */
  mayFailToSend(during: Interval): boolean {
    return overlapsAny(during, [
      ...faultPeriods(this.#plan, ({ kind }) => kind.startsWith('receiver')),
      ...this.#downtimes.map(({ fromMs, toMs }): Interval => [fromMs, toMs + SETTLE_MS]),
    ]);
  }

  /** The longest pause of the least affected lagging replica. It reads a post and starts a flush that much later. */
  lagMs(during: Interval): number {
    const pauses = this.#plan.faults.flatMap((each) =>
      each.kind === 'lag' && overlaps(during, [each.atMs, each.atMs + each.forMs])
        ? each.pauseMs[1]
        : [],
    );
    return pauses.length === 0 ? 0 : 2 * Math.min(...pauses);
  }

  /** The replica with a wrong clock, if any. One of the two offsets is 0. */
  get skew(): {
    readonly replica?: number | undefined;
    readonly aheadMs: number;
    readonly behindMs: number;
  } {
    const { replica, offsetMs = 0 } = this.#plan.faults.find((each) => each.kind === 'clock') ?? {};
    return { replica, aheadMs: Math.max(0, offsetMs), behindMs: Math.max(0, -offsetMs) };
  }

  /** When every replica must know of a notification or an acknowledgement. */
  knownToAllMs(atMs: number): number {
    return this.replicatedMs(atMs) + REPLICATION_MS;
  }

  isPartitioned(during: Interval): boolean {
    return overlapsAny(during, this.partitions);
  }

  /** When every running replica must know of a request that was accepted at `atMs`. */
  replicatedMs(atMs: number): number {
    return containing(this.partitions, atMs)?.[1] ?? atMs;
  }

  /** When a firing post times out at the latest. A single server could not receive resends while down, so it adds its downtime. */
  expiryMs({ sentMs, endsAtMs }: Post): number {
    return this.endWithDowntimeMs([sentMs, endsAtMs]);
  }

  /** The end of a period that pauses while a single server is down. */
  endWithDowntimeMs([startMs, endMs]: Interval): number {
    if (this.#plan.replicas > 1) return endMs;
    return this.#downtimes.reduce(
      (laterMs, { fromMs, toMs }) =>
        startMs < fromMs && fromMs < laterMs ? laterMs + toMs - fromMs : laterMs,
      endMs,
    );
  }

  crashOf(replica: number, during: Interval): Downtime | undefined {
    return this.#downtimes.find(
      (each) =>
        each.kind === 'crash' &&
        each.replica === replica &&
        overlaps([each.fromMs, each.fromMs], during),
    );
  }

  downtimesOf(replica: number): Interval[] {
    return this.#downtimes
      .filter((each) => each.replica === replica)
      .map(({ fromMs, toMs }) => [fromMs, toMs]);
  }

  /** When a replica's disk or the database is full, read-only, slow or hung. */
  storageFaultsOf(replica: number): Interval[] {
    return faultPeriods(
      this.#plan,
      (fault) =>
        fault.kind === 'database fault' ||
        (fault.kind === 'disk fault' && (fault.replica ?? replica) === replica),
    );
  }

  /** When a replica is paused or starved. A lagging one still runs every few seconds. */
  stallsOf(replica: number): Interval[] {
    return faultPeriods(
      this.#plan,
      (fault) =>
        (fault.kind === 'freeze' || fault.kind === 'starvation') && fault.replica === replica,
    );
  }

  /** When a replica is down, stalled or cannot reach the receivers. */
  outagesOf(replica: number): Interval[] {
    return [
      ...this.downtimesOf(replica),
      ...faultPeriods(
        this.#plan,
        (fault) =>
          (fault.kind === 'receiver fails' || fault.kind === 'receiver hangs') &&
          fault.replica === replica,
      ),
      ...this.stallsOf(replica),
    ];
  }

  /**
   * When no replica can notify an integration. Digests get a chat past its rate limit, unless every
   * response is lost, so that no replica can learn of the limit.
   */
  receiverOutages(integration: string): Interval[] {
    const limited = faultPeriods(this.#plan, ({ kind }) => kind === 'receiver is rate limited');
    const responsive = without([0, Infinity], this.#forAllReplicas('receiver responses are lost'));
    const isChat = integration.endsWith('/0');
    return [
      ...this.#forAllReplicas('receiver fails'),
      ...(this.#plan.replicas === 1 ? this.outagesOf(0) : []),
      ...(isChat ? limited.flatMap((period) => without(period, responsive)) : limited),
    ].sort(([aMs], [bMs]) => aMs - bMs);
  }

  isSlowForAllReplicas(atMs: number): boolean {
    return overlapsAny([atMs, atMs], this.#forAllReplicas('receiver is slow'));
  }

  #forAllReplicas(kind: ReceiverFault['kind']): Interval[] {
    return faultPeriods(
      this.#plan,
      (fault) => fault.kind === kind && (fault.replica === undefined || this.#plan.replicas === 1),
    );
  }
}
