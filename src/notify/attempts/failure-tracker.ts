import type { Clock } from '../../base/clock.ts';
import type { QueuedNotification } from '../dependencies.ts';
import type { OngoingFailure } from '../flush.ts';
import { notificationKey, type Subject } from '../pending-notification.ts';

interface Failure {
  /** Time of the first failed attempt, in monotonic milliseconds. */
  readonly monotonicMs: number;
  readonly ongoing: OngoingFailure;
}

/** Tracks what keeps a notification from being delivered: consecutive failed attempts, across flushes and reloads, and pauses. */
export class FailureTracker {
  readonly #clock: Clock;
  readonly #failures = new Map<string, Failure>();
  /** The notifications that are being sent, by integration name and group key. */
  readonly #queued = new Map<string, Map<string, QueuedNotification>>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  recordFailure(subject: Subject, message: string): void {
    const key = notificationKey(subject);
    const { monotonicMs = this.#clock.monotonic(), ongoing } = this.#failures.get(key) ?? {};
    const { sinceMs = this.#clock.now(), attempts = 0 } = ongoing ?? {};
    this.#failures.set(key, { monotonicMs, ongoing: { sinceMs, attempts: attempts + 1, message } });
  }

  clear(subject: Subject): void {
    if (this.#failures.size > 0) this.#failures.delete(notificationKey(subject));
  }

  /** Tracks a queued notification for `pausedUntilMs`. Returns a function to call when the notification leaves its queue. */
  watch({ target, flush }: Subject, queued: QueuedNotification): () => void {
    const byGroup = this.#queued.get(target.name) ?? new Map<string, QueuedNotification>();
    this.#queued.set(target.name, byGroup.set(flush.groupKey, queued));
    return () => {
      if (byGroup.get(flush.groupKey) === queued) byGroup.delete(flush.groupKey);
    };
  }

  /** The end of the pause that a group's notification waits for, or without `groupKey` the latest one of the integration. */
  pausedUntilMs(integrationName: string, groupKey?: string): number | undefined {
    const byGroup = this.#queued.get(integrationName);
    if (groupKey !== undefined) return byGroup?.get(groupKey)?.pausedUntilMs;
    let latestMs: number | undefined;
    for (const { pausedUntilMs } of byGroup?.values() ?? [])
      if (pausedUntilMs !== undefined) latestMs = Math.max(latestMs ?? 0, pausedUntilMs);
    return latestMs;
  }

  /** Keeps only the failures whose `notificationKey` passes `isLive`. */
  retain(isLive: (key: string) => boolean): void {
    for (const key of this.#failures.keys()) if (!isLive(key)) this.#failures.delete(key);
  }

  /** Time of the first failed attempt, in monotonic milliseconds. */
  sinceMs(subject: Subject): number | undefined {
    return this.#failures.get(notificationKey(subject))?.monotonicMs;
  }

  get(subject: Subject): OngoingFailure | undefined {
    if (this.#failures.size === 0) return undefined;
    return this.#failures.get(notificationKey(subject))?.ongoing;
  }
}
