import { type Clock, sleep } from '../../base/clock.ts';
import type { TracedAttempts } from '../flush-trace.ts';
import type { IntegrationOutcome } from '../flush.ts';
import {
  notificationKey,
  type PendingNotification,
  type Subject,
} from '../pending-notification.ts';
import type { WaitBudget } from './wait-budget.ts';

/** The longest time that a hanging request delays the group's next notification. Applies to a `LateAttempt` only after a reload. */
const MAX_WAIT_MS = 30_000;
/** How long the result of a late attempt is kept for the group's next flush, which may be waiting for its peers. */
const RESULT_TTL_MS = 300_000;

/** An attempt that has outlived its flush. See `Integration.outlivesFlush`. */
export interface LateAttempt {
  readonly pending: PendingNotification;
  /** Monotonic. */
  readonly startedMs: number;
  readonly result: Promise<LateResult>;
}

/** The result of a late attempt, which its flush could not report. */
export interface LateResult {
  readonly outcome: IntegrationOutcome;
  readonly attempts: readonly TracedAttempts[];
}

interface Entry {
  /** Aborts when the response has been recorded. */
  readonly recorded: AbortSignal;
  /** Monotonic. */
  untilMs: number;
  readonly attempt: LateAttempt | undefined;
}

/**
 * Requests that another flush of the group waits for, for that integration only, because it would send a duplicate:
 * - A late attempt. It is awaited until it ends, by as many flushes as that takes.
 * - A digest that is still in flight after the flush of one of its groups has timed out.
 * - A resolution for `mute_action`, which is due in all sibling routes that share the group key.
 *
 * Survives reloads. Maps are keyed by integration and group.
 */
export class LateResponses {
  readonly #clock: Clock;
  readonly #awaited = new Map<string, Entry>();
  /** Oldest first. */
  readonly #results = new Map<string, { readonly result: LateResult; readonly atMs: number }>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  add(subject: Subject, recorded: Promise<unknown>): void {
    this.#add(subject, recorded, { untilMs: this.#clock.monotonic() + MAX_WAIT_MS });
  }

  addAttempt(attempt: LateAttempt): void {
    const key = notificationKey(attempt.pending);
    const recorded = attempt.result.then((result) => {
      this.#results.delete(key);
      this.#results.set(key, { result, atMs: this.#clock.monotonic() });
    });
    this.#add(attempt.pending, recorded, { untilMs: Infinity, attempt });
  }

  /**
   * Waits for the group's request in flight. Undefined if there is nothing to wait for, so that the caller can continue
   * synchronously.
   */
  wait(pending: PendingNotification, budget: WaitBudget): Promise<void> | undefined {
    const entry = this.#entryOf(pending);
    if (entry === undefined) return undefined;
    const { run, target } = pending;
    const nowMs = this.#clock.monotonic();
    // A reload may have replaced the server that hangs.
    if (entry.attempt?.pending.target !== target)
      entry.untilMs = Math.min(entry.untilMs, nowMs + MAX_WAIT_MS);
    const leftMs = Math.ceil(entry.untilMs - nowMs);
    const untilRecorded = (signal: AbortSignal): Promise<void> =>
      sleep(this.#clock, leftMs, AbortSignal.any([entry.recorded, signal]));
    return entry.attempt === undefined
      ? budget.spend(run.wait, untilRecorded)
      : untilRecorded(run.retries);
  }

  /** The late attempt that is still awaited. */
  attemptOf(subject: Subject): LateAttempt | undefined {
    return this.#entryOf(subject)?.attempt;
  }

  /** Returns the result of a late attempt once. */
  takeResult(subject: Subject): LateResult | undefined {
    for (const [key, { atMs }] of this.#results) {
      if (this.#clock.monotonic() - atMs < RESULT_TTL_MS) break;
      this.#results.delete(key);
    }
    if (this.#results.size === 0) return undefined;
    const key = notificationKey(subject);
    const kept = this.#results.get(key);
    this.#results.delete(key);
    return kept?.result;
  }

  #add(
    subject: Subject,
    recorded: Promise<unknown>,
    { untilMs, attempt }: { readonly untilMs: number; readonly attempt?: LateAttempt },
  ): void {
    const key = notificationKey(subject);
    const controller = new AbortController();
    const entry = { recorded: controller.signal, untilMs, attempt };
    this.#awaited.set(key, entry);
    void recorded.finally(() => {
      if (this.#awaited.get(key) === entry) this.#awaited.delete(key);
      controller.abort();
    });
  }

  #entryOf(subject: Subject): Entry | undefined {
    const entry = this.#awaited.size > 0 ? this.#awaited.get(notificationKey(subject)) : undefined;
    return entry !== undefined && this.#clock.monotonic() < entry.untilMs ? entry : undefined;
  }
}
