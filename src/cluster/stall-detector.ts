import type { Clock } from '../base/clock.ts';

/** How often `StallDetector.check` must be called. */
export const STALL_CHECK_INTERVAL_MS = 400;
/** A check that is later than this shows that the process was paused or blocked. */
const MIN_LAG_MS = 400;
/** After this much lag, clients may have timed out and sent their requests to a peer. */
export const STALL_MS = 5000;
/** Running for this long without lag ends a stall. */
const RECOVERY_MS = 2000;
/** How long a busy replica may take to read the requests that have queued up during a stall. */
const BACKLOG_MS = 10_000;
/** Two late checks within this time show a shortage of CPU. It spans the quiet `group_wait` between posts and pages. */
const LAG_MEMORY_MS = 60_000;

/** A stall whose requests may still be unread. */
export interface Stall {
  /** The time since it began, in whole milliseconds. No request has waited for longer. */
  readonly maxWaitMs: number;
  /** Whether one long pause has only just ended, so that the requests being read were sent during it. */
  readonly isResuming: boolean;
}

/** Detects a long process pause, or the many short ones of CPU starvation. Times are monotonic. */
export class StallDetector {
  readonly #clock: Pick<Clock, 'monotonic'>;
  #checkedAtMs: number | undefined;
  /** The latest series of late checks. */
  #lag = { fromMs: 0, toMs: -Infinity, totalMs: 0 };
  #backlog = { fromMs: 0, toMs: -Infinity };
  #resumedAtMs = -Infinity;
  #laggingUntilMs = -Infinity;

  constructor(clock: Pick<Clock, 'monotonic'>) {
    this.#clock = clock;
  }

  get current(): Stall | undefined {
    // A request may be read before the overdue check runs.
    if (this.#checkedAtMs !== undefined) this.check();
    const nowMs = this.#clock.monotonic();
    if (nowMs >= this.#backlog.toMs) return undefined;
    return {
      maxWaitMs: Math.ceil(nowMs - this.#backlog.fromMs),
      isResuming: nowMs < this.#resumedAtMs + RECOVERY_MS,
    };
  }

  /**
   * Whether the process has recently been late more than once, even by less than a stall. It is then short of CPU, and its
   * messages may be late too. A single pause, as for a reload, is no evidence of that.
   */
  get isLagging(): boolean {
    // Does not call `check`: frequent calls within one long turn of the event loop would hide its lag.
    const nowMs = this.#clock.monotonic();
    return nowMs < this.#laggingUntilMs || this.#isLateAgain(nowMs);
  }

  /** The first call starts the detection. */
  check(): void {
    const nowMs = this.#clock.monotonic();
    const previousMs = this.#checkedAtMs ?? nowMs;
    const lagMs = this.#lagAt(nowMs);
    if (this.#isLateAgain(nowMs)) this.#laggingUntilMs = nowMs + BACKLOG_MS;
    this.#checkedAtMs = nowMs;
    if (lagMs < MIN_LAG_MS) return;
    if (lagMs > STALL_MS) this.#resumedAtMs = nowMs;

    const isSameSeries = previousMs < this.#lag.toMs + RECOVERY_MS;
    const { fromMs, totalMs } = isSameSeries ? this.#lag : { fromMs: previousMs, totalMs: 0 };
    this.#lag = { fromMs, toMs: nowMs, totalMs: totalMs + lagMs };
    if (this.#lag.totalMs <= STALL_MS) return;
    const hasBacklog = fromMs < this.#backlog.toMs;
    this.#backlog = {
      fromMs: hasBacklog ? this.#backlog.fromMs : fromMs,
      toMs: nowMs + BACKLOG_MS,
    };
  }

  /** Without checks, idle time would count as lag. */
  stop(): void {
    this.#checkedAtMs = undefined;
  }

  #isLateAgain(nowMs: number): boolean {
    const lagMs = this.#lagAt(nowMs);
    return lagMs >= MIN_LAG_MS && nowMs - lagMs < this.#lag.toMs + LAG_MEMORY_MS;
  }

  #lagAt(nowMs: number): number {
    return nowMs - (this.#checkedAtMs ?? nowMs) - STALL_CHECK_INTERVAL_MS;
  }
}
