import { Backoff } from '../../base/backoff.ts';
import type { Random } from '../../base/random.ts';
import { RETRY_BACKOFF } from '../attempts/retry-rules.ts';

/** Number of backoff schedules that the failed groups of a destination share. */
export const RETRY_SCHEDULES = 8;
/** Groups that always fail could keep a retry waiting, so the delay is limited. Spec: destinations.spec.ts. */
const MAX_DELAY_MS = RETRY_BACKOFF.maxMs;

interface Schedule {
  readonly backoff: Backoff;
  dueMs: number;
}

/**
 * Limits the retries to a failing destination to what a few groups would send in Alertmanager. Schedules advance when
 * an attempt starts, so a hanging request blocks no other. Times are monotonic.
 */
export class RetryThrottle {
  readonly #schedules: readonly Schedule[];

  constructor(random: Random, nowMs: number) {
    this.#schedules = Array.from({ length: RETRY_SCHEDULES }, () => {
      const backoff = new Backoff(RETRY_BACKOFF, random);
      return { backoff, dueMs: nowMs + backoff.nextMs() };
    });
  }

  /** Delay before a group that last failed at `failedAtMs` may be retried. */
  delayMs(nowMs: number, failedAtMs: number): number {
    return Math.max(0, Math.min(this.#earliest.dueMs, failedAtMs + MAX_DELAY_MS) - nowMs);
  }

  recordStart(nowMs: number): void {
    const schedule = this.#earliest;
    if (schedule.dueMs <= nowMs) schedule.dueMs = nowMs + schedule.backoff.nextMs();
  }

  get #earliest(): Schedule {
    return this.#schedules.reduce((first, each) => (each.dueMs < first.dueMs ? each : first));
  }
}
