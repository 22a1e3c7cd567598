import {
  CALL_INTERVAL_MS,
  getsDigests,
  isEmail,
  isPhone,
  stepOptionsOf,
} from '../configuration.ts';
import {
  containing,
  type Interval,
  overlaps,
  overlapsAny,
  union,
  within,
  without,
} from '../intervals.ts';
import type { Call, Delivery, Downtime, Observations, Post } from '../observations.ts';
import { RELOAD_SPACING_MS } from '../plan/incidents.ts';
import { type Edit, type Plan, RESENDS_PER_LIFETIME, restartsOf } from '../plan/plan.ts';
import { MINUTE } from '../plan/time.ts';
import { affects, affectsIntegration, type CutOff, type Fault, loses } from '../world/faults.ts';
import { type Contract, SLACK_MS } from './contract.ts';
import {
  allFaultPeriods,
  faultPeriods,
  isStall,
  isUnreadableDisk,
  mailBacklogsOf,
  type Partition,
  partitionsOf,
  REPLICATION_MS,
  SETTLE_MS,
} from './fault-periods.ts';

/** From `calls.md`: how long a call without an outcome holds its line, and the pause after one that did not ring. */
const MAX_CALL_MS = 120_000;
const FAILED_CALL_PAUSE_MS = 60_000;

/** How long a replica that hears neither a peer nor a sender holds the resolution of an expired alert. */
const ISOLATION_HOLD_MS = 30 * MINUTE;
const HOLD_GRACE_MS = 20_000;

/** What the replicas could know and do, given the injected faults. */
export class Conditions {
  readonly partitions: readonly Partition[];
  /** From when the first replica may have the edited route until all have it. */
  readonly routeEdit: Interval | undefined;
  /** Likewise for the edited receiver. */
  readonly receiverEdit: Interval | undefined;
  readonly #plan: Plan;
  readonly #downtimes: readonly Downtime[];
  readonly #calls: readonly Call[];
  readonly #deliveries: readonly Delivery[];
  readonly #contract: Contract;
  readonly #partitioned: readonly Interval[];
  readonly #backlogs: readonly Interval[];

  constructor(observations: Observations, contract: Contract) {
    const { plan, downtimes, calls, deliveries } = observations;
    this.#backlogs = mailBacklogsOf(observations);
    this.#plan = plan;
    this.#downtimes = downtimes;
    this.#calls = calls;
    this.#deliveries = deliveries;
    this.#contract = contract;
    this.partitions = partitionsOf(plan, downtimes);
    this.#partitioned = union(this.partitions.map(({ during }) => during));
    this.routeEdit = periodOf(plan.routeEdit, plan, downtimes);
    this.receiverEdit = periodOf(plan.receiverEdit, plan, downtimes);
  }

  /**
   * When the flush of a delivery began at the earliest. The peer wait applies only during a fault, and to a group
   * that takes over from one that a route edit has removed. A starting replica's first flush also waits to settle.
   */
  earliestFlushMs({ replica, queuedMs, atMs: deliveredMs }: Delivery): number {
    const atMs = queuedMs ?? deliveredMs;
    const { peerWaitMs, peerSkewMs } = this.#contract;
    const stalenessMs = peerWaitMs + SLACK_MS;
    const recently: Interval = [atMs - stalenessMs, atMs];
    if (peerSkewMs === 0 && !this.#contract.isFaulty(recently) && !this.hasRouteEdit(recently))
      return atMs - SLACK_MS;
    const lagMs = overlapsAny(recently, this.periodsOf('lag')) ? stalenessMs : 0;
    const earliestMs = atMs - stalenessMs - lagMs;
    const restart = this.#downtimes.find(
      (each) =>
        each.replica === replica && each.toMs < earliestMs && earliestMs < each.toMs + SETTLE_MS,
    );
    return restart?.startMs ?? earliestMs;
  }

  /** When a call may have begun to wait for the phone. Other notifications do not wait. */
  queuedSinceMs({ integration, atMs }: Delivery): number {
    if (!isPhone(this.#plan, integration)) return atMs;
    return containing(union(this.#linePeriods(integration), SLACK_MS), atMs)?.[0] ?? atMs;
  }

  /** When faults of a kind affect one replica, or without `replica` all of them. Likewise for `integration`. */
  periodsOf(kind: Fault['kind'], replica?: number, integration = ''): Interval[] {
    const alone = this.#plan.replicas === 1 ? 0 : -1;
    return faultPeriods(
      this.#plan,
      (fault) =>
        fault.kind === kind &&
        affects(fault, replica ?? alone) &&
        affectsIntegration(fault, integration),
    );
  }

  /** The periods of the matching cut-offs, each until its replica has rejoined its peers. */
  cutOffs(matches: (fault: CutOff) => boolean = () => true): Interval[] {
    const faults = this.#plan.faults.filter((each) => each.kind === 'cut-off' && matches(each));
    return allFaultPeriods({ ...this.#plan, faults }, []);
  }

  /**
   * Whether a replica hears neither a peer nor a sender, and must therefore hold the resolutions of expired alerts. One of two
   * replicas cannot tell that from its peer's death, and a script may signal a recovery by stopping.
   */
  isIsolated(replica: number, atMs: number): boolean {
    if (this.#plan.replicas === 2 && !this.#hasOnlyRuleEvaluators) return false;
    const isolations = this.cutOffs(
      (each) => each.replica === replica && loses(each, 'peers') && loses(each, 'senders'),
    );
    const [fromMs = -Infinity] = containing(isolations, atMs) ?? [];
    return atMs < fromMs + ISOLATION_HOLD_MS;
  }

  /** The longest time for which a hold outlasts the isolation: an alert's lifetime, and the time to hear from the peers. */
  get holdAfterIsolationMs(): number {
    const resendMs = Math.max(...this.#plan.senders.map((each) => each.resendMs));
    return RESENDS_PER_LIFETIME * resendMs + HOLD_GRACE_MS;
  }

  get #hasOnlyRuleEvaluators(): boolean {
    return this.#plan.senders.every(({ program }) => program !== undefined);
  }

  /** How long after a firing post has expired every running replica may withhold the resolution. */
  holdMs(post: Post): number {
    const { replicas, senders } = this.#plan;
    // Until the flush that reports it, an expiry can still be held.
    const unreported: Interval = [
      post.sentMs,
      this.expiryMs(post) + this.#plan.settings.groupIntervalMs,
    ];
    if (post.sender !== 'prometheus' || !this.#hasOnlyRuleEvaluators) return 0;
    // The survivor has lost its only peer and its senders, which it cannot tell from a loss of its own network.
    const isAlone = this.#downtimes.some(({ fromMs, toMs }) =>
      senders.every((sender) =>
        overlapsAny(unreported, within(restartsOf(this.#plan, sender), [fromMs, toMs])),
      ),
    );
    return replicas === 2 && isAlone ? ISOLATION_HOLD_MS : 0;
  }

  /**
   * Whether a replica may have had a notification for which it saw no delivery. During a cut-off, the peers deliver it. A
   * replica that hears only its senders cannot know that: for all it knows, its peers are dead and the receiver is failing.
   */
  mayBeUndelivered(during: Interval): boolean {
    const harmless = this.cutOffs(
      (each) => !loses(each, 'peers') || !loses(each, 'receivers') || loses(each, 'senders'),
    );
    if (overlapsAny(during, harmless)) return false;
    const unreachable = [
      ...this.#partitioned,
      ...faultPeriods(this.#plan, (each) => isStall(each) || each.kind.startsWith('receiver')),
      ...this.#serverOutages(),
    ];
    return overlapsAny(during, unreachable);
  }

  hasRouteEdit(during: Interval): boolean {
    return this.routeEdit !== undefined && overlaps(during, this.routeEdit);
  }

  isPartitioned(during: Interval): boolean {
    return overlapsAny(during, this.#partitioned);
  }

  /** Whether two replicas may be on different sides of a partition at some time in the period. */
  areSeparated(a: number, b: number, period: Interval): boolean {
    return this.partitions.some(
      ({ during, side }) =>
        a !== b &&
        overlaps(during, period) &&
        (side === undefined || side.includes(a) !== side.includes(b)),
    );
  }

  /** When every running replica must know of a request that was accepted at `atMs`, apart from the replication delay. */
  replicatedMs(atMs: number): number {
    return containing(this.#partitioned, atMs)?.[1] ?? atMs;
  }

  knownToAllMs(atMs: number): number {
    return this.replicatedMs(atMs) + REPLICATION_MS;
  }

  /** The parts of a period in which the replicas can communicate. */
  whileConnected(period: Interval): Interval[] {
    return without(period, this.#partitioned);
  }

  /** When a firing post times out at the latest. A single server could not receive resends while down, so its lifetime restarts. */
  expiryMs({ sentMs, endsAtMs }: Post): number {
    const endMs = this.endWithDowntimeMs([sentMs, endsAtMs]);
    const restart = this.#restartDuring([sentMs, endMs]);
    return restart === undefined ? endMs : Math.max(endMs, restart.toMs + endsAtMs - sentMs);
  }

  /** The end of a period that pauses while a single server is down, or cannot read what it knew. */
  endWithDowntimeMs([startMs, endMs]: Interval): number {
    if (this.#plan.replicas > 1) return endMs;
    const unreadable = faultPeriods(this.#plan, isUnreadableDisk);
    return this.#downtimes.reduce((laterMs, { fromMs, toMs }) => {
      const [, loadedMs = toMs] = containing(unreadable, toMs) ?? [];
      return startMs < fromMs && fromMs < laterMs ? laterMs + loadedMs - fromMs : laterMs;
    }, endMs);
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

  /** When a replica is paused or starved. A lagging one still runs every few seconds. */
  stallsOf(replica: number): Interval[] {
    return [...this.periodsOf('freeze', replica), ...this.periodsOf('starvation', replica)];
  }

  /** When a replica is down, stalled or cannot reach the receivers. */
  outagesOf(replica: number): Interval[] {
    return [
      ...this.downtimesOf(replica),
      ...this.periodsOf('receiver fails', replica),
      ...this.periodsOf('receiver hangs', replica),
      ...this.stallsOf(replica),
    ];
  }

  /** When no replica can notify an integration. */
  receiverOutages(integration: string): Interval[] {
    return union([
      ...this.periodsOf('receiver fails', undefined, integration),
      ...this.periodsOf('receiver rejects', undefined, integration),
      ...this.#hangs(integration),
      ...this.#serverOutages(),
      ...this.#rateLimitPeriods(integration),
      ...this.backlogsOf(integration),
      ...this.offDuty(integration),
      ...(isPhone(this.#plan, integration) ? this.#linePeriods(integration) : []),
    ]);
  }

  /** When an integration's requests may wait for a connection. */
  backlogsOf(integration: string): readonly Interval[] {
    return isEmail(this.#plan, integration) ? this.#backlogs : [];
  }

  /** As in Alertmanager, the last request without a response is not retried before its flush times out. */
  #hangs(integration: string): Interval[] {
    const { flushMs, peerWaitMs } = this.#contract;
    const periods = this.periodsOf('receiver hangs', undefined, integration);
    return periods.map(([fromMs, toMs]) => [fromMs, toMs + flushMs + peerWaitMs]);
  }

  /** When an integration's step may be outside its time intervals, on any replica's clock. */
  offDuty(integration: string): Interval[] {
    const { stepMuteInterval } = stepOptionsOf(this.#plan, integration);
    const { skewMs } = this.#contract;
    return stepMuteInterval ? [[stepMuteInterval[0] - skewMs, stepMuteInterval[1] + skewMs]] : [];
  }

  /**
   * When other requests have used up a rate limit. Digests get a chat past it, unless every response is lost, so that no
   * replica can learn of the limit.
   */
  #rateLimitPeriods(integration: string): Interval[] {
    return this.#plan.faults.flatMap((fault) => {
      if (fault.kind !== 'receiver is rate limited') return [];
      const blocked = getsDigests(integration)
        ? this.periodsOf('receiver responses are lost')
        : this.#deliveries
            .filter((each) => each.integration === integration)
            .map(({ atMs }): Interval => [atMs, atMs + fault.everyMs]);
      return within(blocked, [fault.atMs, fault.atMs + fault.forMs]);
    });
  }

  /** The last restart of a single server that begins in the period. */
  #restartDuring(period: Interval): Downtime | undefined {
    if (this.#plan.replicas > 1) return undefined;
    return this.#downtimes.findLast(({ fromMs }) => containing([period], fromMs));
  }

  /** When a single server cannot notify. Like Alertmanager, it waits to settle if gossip is enabled. */
  #serverOutages(): Interval[] {
    const { replicas, settings, database } = this.#plan;
    if (replicas > 1) return [];
    const settleMs = settings.gossipsAlone === true || database ? SETTLE_MS : 0;
    const starts = [[0, 0], ...this.downtimesOf(0)].map(([fromMs = 0, toMs = 0]): Interval => [
      fromMs,
      toMs + settleMs,
    ]);
    return [...starts, ...this.outagesOf(0)];
  }

  /** A phone takes one call at a time. */
  #linePeriods(integration: string): Interval[] {
    return this.#calls
      .filter((call) => call.integration === integration)
      .map(({ atMs, hasRung, report }): Interval => {
        const reportedMs = this.replicatedMs(report?.acceptedMs ?? Infinity);
        const endMs = Math.max(atMs + CALL_INTERVAL_MS, Math.min(reportedMs, atMs + MAX_CALL_MS));
        return [atMs, hasRung ? endMs : Math.max(endMs, atMs + FAILED_CALL_PAUSE_MS)];
      });
  }
}

function periodOf(
  edit: Edit | undefined,
  { replicas }: Plan,
  downtimes: readonly Downtime[],
): Interval | undefined {
  if (edit === undefined) return undefined;
  const { reloadAtMs } = edit;
  if (reloadAtMs !== undefined) return [reloadAtMs, reloadAtMs + replicas * RELOAD_SPACING_MS];
  const rollout = downtimes.filter(({ kind }) => kind === 'rollout');
  return [rollout[0]?.fromMs ?? Infinity, rollout[replicas - 1]?.toMs ?? Infinity];
}
