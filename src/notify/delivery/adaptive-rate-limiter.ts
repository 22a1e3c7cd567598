/**
 * A service may ask for a pause until its daily quota resets, so pauses are capped. If it still rejects requests, it renews the
 * pause. Spec: destinations.spec.ts.
 */
const MAX_PAUSE_MS = 60_000;
/** The measured rate doubles in this time, because the limit may have ended. */
const HALF_LIFE_MS = 30_000;
/** The limit is dropped this long after the last pause. */
const EXPIRY_MS = 600_000;
/** Length of the window in which successes are counted while there is no limit. */
const SAMPLE_MS = 10_000;
/** During slow start, in-flight attempts are presumed to hang after this long without a start or a rejection. */
const STALL_MS = 1000;
/** A longer pause after one accepted request suggests a limit without bursts. Spec: adaptive-rate-limiter.spec.ts. */
const LONG_PAUSE_MS = 5000;
/** The gaps between its next requests start at `LONG_PAUSE_MS` times this, and shrink by it: 20 seconds in all. */
const GAP_FACTOR = 0.8;

/** The requests that a service accepted between two rate-limit responses. */
interface Window {
  readonly fromMs: number;
  accepted: number;
}

interface ClosedWindow extends Window {
  /** End of the pause that closed the window. */
  readonly untilMs: number;
}

/**
 * Follows a service's rate-limit responses. After each pause comes a slow start: one request at a time, and then as many as the
 * service has accepted. Without a burst, that would admit one request per pause, so the slow start then also has shrinking
 * gaps. The measured rate only decides on digests. Spacing requests by it would delay them after the limit has ended, which
 * only a request can reveal. Times are monotonic. Plan: spacing-outlasts-a-rate-limit.
 */
export class AdaptiveRateLimiter {
  #previous: ClosedWindow | undefined;
  #current: Window = { fromMs: -Infinity, accepted: 0 };
  #lastActivityMs = -Infinity;
  /** The minimum time from the last start to the next. 0 unless the service may allow no burst. */
  #gapMs = 0;

  isLimited(nowMs: number): boolean {
    return this.#previous !== undefined && nowMs - this.#previous.untilMs < EXPIRY_MS;
  }

  /** The rest of the pause that the service requested; not positive without one. */
  pausedForMs(nowMs: number): number {
    return (this.#previous?.untilMs ?? -Infinity) - nowMs;
  }

  /** Delay before the next attempt. */
  delayMs(nowMs: number, inFlight: number): number {
    if (this.#previous === undefined || !this.isLimited(nowMs)) return 0;
    const pausedMs = this.pausedForMs(nowMs);
    if (pausedMs > 0) return pausedMs;
    const stallMs = inFlight < Math.max(1, this.#current.accepted) ? 0 : STALL_MS;
    const gapMs = Math.max(stallMs, this.#gapMs) / decayAfter(nowMs - this.#previous.untilMs);
    return Math.max(0, this.#lastActivityMs + gapMs - nowMs);
  }

  /** Estimated number of requests that the service accepts in the next `spanMs`. */
  capacity(nowMs: number, spanMs: number): number {
    if (this.#previous === undefined || !this.isLimited(nowMs)) return Infinity;
    const { fromMs, untilMs, accepted } = this.#previous;
    const intervalMs = (untilMs - fromMs) / Math.max(1, accepted) / decayAfter(nowMs - untilMs);
    return Math.max(0, spanMs - Math.max(0, untilMs - nowMs)) / intervalMs;
  }

  recordStart(nowMs: number): void {
    this.#lastActivityMs = nowMs;
    this.#gapMs = Math.floor(this.#gapMs * GAP_FACTOR);
    if (this.isLimited(nowMs)) return;
    this.#previous = undefined;
    if (nowMs - this.#current.fromMs > SAMPLE_MS) this.#current = { fromMs: nowMs, accepted: 0 };
  }

  recordAccepted(startedMs: number): void {
    const closed = this.wasLimitedSince(startedMs) ? this.#previous : undefined;
    (closed ?? this.#current).accepted++;
  }

  /** Records a response that asks for a pause, or a success that exhausted the quota. */
  recordLimited(startedMs: number, nowMs: number, pauseMs: number): void {
    this.#lastActivityMs = nowMs;
    const untilMs = nowMs + Math.min(Math.max(0, pauseMs), MAX_PAUSE_MS);
    const closed = this.wasLimitedSince(startedMs) ? this.#previous : undefined;
    this.#previous = {
      ...(closed ?? this.#current),
      untilMs: Math.max(closed?.untilMs ?? -Infinity, untilMs),
    };
    this.#current = { fromMs: this.#previous.untilMs, accepted: 0 };
    const isLong = this.#previous.untilMs - nowMs > LONG_PAUSE_MS;
    this.#gapMs = isLong && this.#previous.accepted === 1 ? LONG_PAUSE_MS : 0;
  }

  /** Whether another attempt was rate limited after this one started. */
  wasLimitedSince(startedMs: number): boolean {
    return this.#previous !== undefined && startedMs < this.#current.fromMs;
  }
}

function decayAfter(elapsedMs: number): number {
  return 2 ** (Math.max(0, elapsedMs) / HALF_LIFE_MS);
}
