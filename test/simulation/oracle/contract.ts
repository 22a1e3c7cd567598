// The two contracts of docs/internals/clustering.md. Every bound follows from them and from the configuration.
import { getsDigests, minIntervalMs } from '../configuration.ts';
import { type Interval, overlaps, overlapsAny, union } from '../intervals.ts';
import type { Observations } from '../observations.ts';
import type { Plan } from '../plan/plan.ts';
import { LAG_MS } from '../world/faults.ts';
import { allFaultPeriods, faultPeriods, SETTLE_MS } from './fault-periods.ts';

/** The contracts' allowance for replication, coordination and the request. */
export const SLACK_MS = 5000;

/** The repeat interval counts from the send, and requests differ in latency. */
export const LATENCY_MS = 500;

/** Alertmanager's retry backoff grows to a minute, with 50% jitter. */
export const MAX_BACKOFF_MS = 90_000;

/** From `delivery.md`: a rate-limited chat accepts a group, in a digest, after this time at the latest. */
const DIGEST_AFTER_MS = 30_000;

interface DeadlineOptions {
  /** Whether the replicas disagree on the alert. */
  readonly isContested?: boolean;
  /** The longest time until the flush, if that is less than `flushMs`. */
  readonly waitMs?: number;
  /** The integration. Without it, the deadline is that of the slowest one without `min_interval`. */
  readonly integration?: string;
}

export class Contract {
  /** The longest time from a change until the next flush of its group. */
  readonly flushMs: number;
  /** The wait of the last replica in the sending order. */
  readonly peerWaitMs: number;
  /** The largest offsets of the replicas' clocks at any time. */
  readonly skew: { readonly aheadMs: number; readonly behindMs: number };
  /** When only the contract for several faults applies: from the second fault until two flushes after the last one. */
  readonly combined: readonly Interval[];
  readonly #faulty: readonly Interval[];
  readonly #lags: readonly Interval[];
  readonly #rateLimits: readonly Interval[];
  readonly #isAlone: boolean;
  readonly #plan: Plan;

  constructor({ plan, downtimes }: Observations) {
    const { groupWaitMs, groupIntervalMs, peerTimeoutMs } = plan.settings;
    this.flushMs = Math.max(groupWaitMs, groupIntervalMs);
    this.peerWaitMs = (plan.replicas - 1) * peerTimeoutMs;
    const offsets = plan.faults.flatMap((each) => (each.kind === 'clock' ? each.offsetMs : []));
    const sumOf = (sign: number): number =>
      offsets.reduce((sum, each) => sum + Math.max(0, sign * each), 0);
    this.skew = { aheadMs: sumOf(1), behindMs: sumOf(-1) };
    this.#isAlone = plan.replicas === 1;
    this.#plan = plan;
    this.#lags = faultPeriods(plan, ({ kind }) => kind === 'lag');
    this.#rateLimits = faultPeriods(plan, ({ kind }) => kind === 'receiver is rate limited');
    const faults = allFaultPeriods(plan, downtimes);
    this.#faulty = union(faults);
    const recovering = faults.map(([fromMs, toMs]): Interval => [
      fromMs,
      toMs + this.#twoFlushesMs,
    ]);
    this.combined = union(recovering).flatMap(([fromMs, toMs]): Interval[] => {
      const startsMs = recovering
        .map(([startMs]) => startMs)
        .filter((each) => fromMs <= each && each < toMs);
      // Clocks that disagree are a fault of their own.
      const secondMs = startsMs.sort((a, b) => a - b)[this.peerSkewMs > 0 ? 0 : 1];
      return secondMs === undefined ? [] : [[secondMs, toMs]];
    });
  }

  get skewMs(): number {
    return this.skew.aheadMs + this.skew.behindMs;
  }

  /** How far the replicas may disagree. A single server measures delays on its monotonic clock. */
  get peerSkewMs(): number {
    return this.#isAlone ? 0 : this.skewMs;
  }

  /** The longest time from a change until its notification, with one fault. */
  get boundMs(): number {
    return this.flushMs + this.peerWaitMs + SLACK_MS;
  }

  get #twoFlushesMs(): number {
    return 2 * (this.flushMs + this.peerWaitMs) + SLACK_MS;
  }

  /** When a change at `atMs` must have been delivered. A healthy cluster has no peer wait, unless its replicas disagree. */
  deadlineMs(atMs: number, options: DeadlineOptions = {}): number {
    const { isContested = false, waitMs = this.flushMs, integration } = options;
    const queuedMs = minIntervalMs(this.#plan, integration);
    const healthyMs = atMs + waitMs + queuedMs + SLACK_MS;
    const isHealthy = !isContested && this.isHealthy([atMs, healthyMs]);
    const faultyMs =
      this.peerSkewMs > 0 ? atMs + queuedMs + this.#twoFlushesMs : healthyMs + this.peerWaitMs;
    const during: Interval = [atMs, faultyMs];
    const mayAwaitDigest =
      (integration === undefined || getsDigests(integration)) &&
      overlapsAny(during, this.#rateLimits);
    const heldMs = this.lagMs(during) + (mayAwaitDigest ? DIGEST_AFTER_MS : 0);
    const deadlineMs = isHealthy ? healthyMs : faultyMs + heldMs;
    const combined = this.combined.findLast((each) => overlaps(each, [atMs, deadlineMs]));
    return Math.max(deadlineMs, combined === undefined ? 0 : combined[1] + queuedMs);
  }

  /** Whether any fault or the first startup falls in the period. */
  isFaulty(during: Interval): boolean {
    return during[0] <= SETTLE_MS || overlapsAny(during, this.#faulty);
  }

  /** Whether the period has no fault, and every group has flushed since the last one. */
  isHealthy([fromMs, toMs]: Interval): boolean {
    return (
      fromMs > SETTLE_MS &&
      this.peerSkewMs === 0 &&
      !overlapsAny([fromMs - this.boundMs, toMs], this.#faulty)
    );
  }

  /** A paused process can do nothing. It may have to read a post, start a flush and send, each after a pause. */
  lagMs(during: Interval): number {
    const [, pauseMs] = LAG_MS[this.#isAlone ? 'slowest' : 'others'];
    return overlapsAny(during, this.#lags) ? 3 * pauseMs : 0;
  }
}
