import type { RateLimit } from '../notifier.ts';

/** Enforces a service's documented rate limit, divided among the replicas. Times are monotonic. */
export class StaticRateLimiter {
  readonly #limit: RateLimit;
  readonly #replicas: () => number;
  /** When the next request would be due without bursts (the theoretical arrival time of GCRA). */
  #dueMs = -Infinity;
  #lastStartMs = -Infinity;

  constructor(limit: RateLimit, replicas: () => number) {
    this.#limit = limit;
    this.#replicas = replicas;
  }

  /** Delay before the next attempt; Infinity means until an in-flight attempt ends. */
  delayMs(nowMs: number, inFlight: number): number {
    const { connections = Infinity } = this.#limit;
    if (inFlight >= connections) return Infinity;
    const { burst, everyMs } = this.#share;
    return Math.max(0, this.#dueMs - (burst - 1) * everyMs - nowMs);
  }

  /** Number of attempts allowed in the next `spanMs`. */
  capacity(nowMs: number, spanMs: number): number {
    const { burst, everyMs } = this.#share;
    return Math.max(0, nowMs + spanMs + burst * everyMs - Math.max(this.#dueMs, nowMs)) / everyMs;
  }

  /** Whether earlier attempts still count against the limit. */
  isRefilling(nowMs: number): boolean {
    return this.#dueMs > nowMs;
  }

  recordStart(nowMs: number): void {
    this.#dueMs = Math.max(this.#dueMs, nowMs) + this.#share.everyMs;
    this.#lastStartMs = nowMs;
  }

  /** Undoes a start that sent nothing, as after a silence, unless a later one follows it. Spec: destinations.spec.ts. */
  refund(startedMs: number): void {
    if (startedMs === this.#lastStartMs) this.#dueMs -= this.#share.everyMs;
  }

  /**
   * This replica's share of the rate limit. Groups are spread evenly over replicas. The connection limit is per client address,
   * so it is not divided. Spec: destinations.spec.ts.
   */
  get #share(): Pick<RateLimit, 'burst' | 'everyMs'> {
    const { burst, everyMs } = this.#limit;
    const replicas = Math.max(1, this.#replicas());
    return { burst: Math.max(1, Math.floor(burst / replicas)), everyMs: everyMs * replicas };
  }
}
