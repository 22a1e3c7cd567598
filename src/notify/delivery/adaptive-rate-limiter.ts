/** Caps a requested pause: its time can be that of a daily quota. A service that still refuses renews it. */
const MAX_PAUSE_MS = 60_000;
/** The measured interval halves in this time, so that a recovered service soon runs at full speed. */
const HALF_LIFE_MS = 30_000;
/** Caps the spacing. Idle time and peers' requests inflate the measurement. */
const MAX_SPACING_MS = 10_000;
/** The spacing ends once no request has been waiting for this long. */
const IDLE_MS = 10_000;
/** The limit is dropped this long after the last pause. */
const EXPIRY_MS = 600_000;
/** Length of the window in which successes are counted while there is no limit. */
const SAMPLE_MS = 10_000;
/** During slow start, in-flight attempts are presumed to hang after this long without a start or a rejection. */
const STALL_MS = 1000;

/** The requests that a service accepted between two rate-limit responses. */
interface Window {
  readonly fromMs: number;
  accepted: number;
  /** When the last of them started. */
  lastAcceptedMs?: number;
}

interface ClosedWindow extends Window {
  /** End of the pause that closed the window. */
  readonly untilMs: number;
}

/**
 * Infers a service's rate limit from its responses. There is no limit until the first rate-limit response. After that
 * pause comes a slow start: each success allows one more concurrent request. From the second rate-limit response on,
 * requests are spaced at the rate measured between the last two. Times are monotonic.
 */
export class AdaptiveRateLimiter {
  #previous: ClosedWindow | undefined;
  #current: Window = { fromMs: -Infinity, accepted: 0 };
  #isSpacing = false;
  #dueMs = -Infinity;
  #lastActivityMs = -Infinity;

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
    if (this.#isSpacing) return Math.max(0, this.#dueMs - nowMs);
    if (inFlight <= this.#current.accepted) return 0;
    const stallMs = STALL_MS / decayAfter(nowMs - this.#previous.untilMs);
    return Math.max(0, this.#lastActivityMs + stallMs - nowMs);
  }

  /** Estimated number of requests that the service accepts in the next `spanMs`. */
  capacity(nowMs: number, spanMs: number): number {
    if (this.#previous === undefined || !this.isLimited(nowMs)) return Infinity;
    const remainingMs = spanMs - Math.max(0, this.#previous.untilMs - nowMs);
    return Math.max(0, remainingMs) / this.#intervalMs(nowMs);
  }

  recordStart(nowMs: number): void {
    this.#lastActivityMs = nowMs;
    if (this.#previous === undefined || !this.isLimited(nowMs)) {
      this.#previous = undefined;
      this.#isSpacing = false;
      if (nowMs - this.#current.fromMs > SAMPLE_MS) this.#current = { fromMs: nowMs, accepted: 0 };
    } else if (this.#isSpacing && nowMs - this.#dueMs > IDLE_MS) {
      // The limit may have ended while nothing was sent. A slow start finds out without delaying a storm.
      this.#isSpacing = false;
      this.#current = { fromMs: nowMs, accepted: 0 };
    } else if (this.#isSpacing) {
      const { untilMs, lastAcceptedMs = -Infinity } = this.#previous;
      // The service itself allowed the next request this long after the last one that it accepted.
      const maxMs = Math.min(MAX_SPACING_MS, untilMs - lastAcceptedMs);
      this.#dueMs = Math.max(this.#dueMs, nowMs) + this.#intervalMs(nowMs, maxMs);
    }
  }

  /** Undoes the spacing after a start that sent nothing, unless another start or a rate-limit response has followed. */
  refund(startedMs: number): void {
    if (startedMs === this.#lastActivityMs) this.#dueMs = startedMs;
  }

  recordAccepted(startedMs: number): void {
    const closed = this.wasLimitedSince(startedMs) ? this.#previous : undefined;
    const window = closed ?? this.#current;
    window.accepted++;
    window.lastAcceptedMs = startedMs;
  }

  /** Records a rate-limit response, or a success that exhausted the quota. */
  recordLimited(startedMs: number, nowMs: number, pauseMs: number): void {
    this.#lastActivityMs = nowMs;
    const untilMs = nowMs + Math.min(Math.max(0, pauseMs), MAX_PAUSE_MS);
    const closed = this.wasLimitedSince(startedMs) ? this.#previous : undefined;
    if (closed === undefined) {
      this.#isSpacing = this.#previous !== undefined && this.#current.accepted > 0;
      this.#previous = { ...this.#current, untilMs };
    } else {
      this.#previous = { ...closed, untilMs: Math.max(closed.untilMs, untilMs) };
    }
    this.#current = { fromMs: this.#previous.untilMs, accepted: 0 };
    this.#dueMs = this.#previous.untilMs;
  }

  /** Records a pause that says nothing about a rate, such as for maintenance. A slow start follows it. */
  recordUnavailable(startedMs: number, nowMs: number, pauseMs: number): void {
    this.recordLimited(startedMs, nowMs, pauseMs);
    this.#isSpacing = false;
  }

  /** Whether another attempt was rate limited after this one started. */
  wasLimitedSince(startedMs: number): boolean {
    return this.#previous !== undefined && startedMs < this.#current.fromMs;
  }

  #intervalMs(nowMs: number, maxMs = Infinity): number {
    if (this.#previous === undefined) return 0;
    const { fromMs, untilMs, accepted } = this.#previous;
    const measuredMs = (untilMs - fromMs) / Math.max(1, accepted);
    return Math.min(measuredMs, maxMs) / decayAfter(nowMs - untilMs);
  }
}

function decayAfter(elapsedMs: number): number {
  return 2 ** (Math.max(0, elapsedMs) / HALF_LIFE_MS);
}
