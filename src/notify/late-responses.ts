import { type Clock, sleep } from '../base/clock.ts';
import { notificationKey, type PendingNotification } from './pending-notification.ts';
import type { WaitBudget } from './wait-budget.ts';

/** A digest that hangs must not hold back the group's next notification for longer. */
const MAX_WAIT_MS = 30_000;

/**
 * Requests that another flush of the group waits for, for that integration only, because it would send a duplicate:
 * - A digest that is still in flight after the flush of one of its groups has timed out.
 * - A resolution for `mute_action`, which is due in all sibling routes that share the group key.
 */
export class LateResponses {
  readonly #clock: Clock;
  /** By integration and group. The signal aborts when the response has been recorded. */
  readonly #awaited = new Map<string, { recorded: AbortSignal; untilMs: number }>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  add(pending: PendingNotification, recorded: Promise<unknown>): void {
    const key = notificationKey(pending);
    const controller = new AbortController();
    const entry = { recorded: controller.signal, untilMs: this.#clock.monotonic() + MAX_WAIT_MS };
    this.#awaited.set(key, entry);
    void recorded.finally(() => {
      if (this.#awaited.get(key) === entry) this.#awaited.delete(key);
      controller.abort();
    });
  }

  /** Undefined if there is nothing to wait for, so that the caller can continue synchronously. */
  wait(pending: PendingNotification, budget: WaitBudget): Promise<void> | undefined {
    const entry = this.#awaited.size > 0 ? this.#awaited.get(notificationKey(pending)) : undefined;
    if (entry === undefined) return undefined;
    const leftMs = Math.max(0, Math.ceil(entry.untilMs - this.#clock.monotonic()));
    return budget.spend(pending.run.wait, (signal) =>
      sleep(this.#clock, leftMs, AbortSignal.any([entry.recorded, signal])),
    );
  }
}
