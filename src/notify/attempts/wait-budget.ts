import { type Clock, sleep } from '../../base/clock.ts';
import { type FlushRun, RESPONSE_MS } from '../flush-run.ts';

const MAX_WAIT_MS = 60_000;

/**
 * The time that a notification may spend, before an attempt, on waits that only prevent duplicates: for unread messages, for
 * the peers' responses, and for a request that is in flight. Once it is spent, the attempt is made. Spec: wait.spec.ts.
 */
export class WaitBudget {
  readonly #run: FlushRun;
  readonly #clock: Clock;
  #leftMs: number;
  #isRetry = false;

  constructor(run: FlushRun, clock: Clock) {
    this.#run = run;
    this.#clock = clock;
    this.#leftMs = this.#availableMs;
  }

  get isSpent(): boolean {
    return this.#leftMs <= 0;
  }

  /** The longest delay for `postpone`, which leaves the peers time to respond to the lease request. Can be negative. */
  get spareMs(): number {
    return Math.min(this.#leftMs, this.#availableMs) - RESPONSE_MS;
  }

  /** Postpones the attempt, and then refills the budget. Under load, a shortened lease wait would end in duplicates. */
  async postpone(delayMs: number, canceled: AbortSignal): Promise<void> {
    await sleep(this.#clock, delayMs, canceled);
    this.#refill();
  }

  /** Resets the budget after a failed attempt. A retry that waits until the flush times out is left to the next flush. */
  renew(): void {
    this.#isRetry = true;
    this.#refill();
  }

  /** Runs `wait` with a signal that aborts when the budget is spent, or with `canceled`. Skips it if nothing is left. */
  async spend<T>(
    canceled: AbortSignal,
    wait: (signal: AbortSignal) => Promise<T>,
  ): Promise<T | undefined> {
    if (this.isSpent) return undefined;
    // A pause has outlasted the flush, whose overdue timeout would end the wait before any message is read.
    // Plan: paused-replica-sends-old-sms.
    if (this.#run.deadlineMs <= this.#clock.monotonic()) this.#run.allow(RESPONSE_MS, this.#clock);
    const spent = new AbortController();
    const endMs = this.#clock.monotonic() + this.#leftMs;
    const onSpent = (): void => {
      this.#run.allow(RESPONSE_MS, this.#clock);
      spent.abort();
    };
    const timer = this.#clock.after(this.#leftMs, onSpent);
    // In a process that lags, the flush's timeout may fire before the budget's timer. Spec: wait.spec.ts.
    const unsubscribe = this.#isRetry ? undefined : this.#run.beforeTimeout(onSpent);
    const result = await wait(AbortSignal.any([canceled, spent.signal]));
    timer.cancel();
    unsubscribe?.();
    this.#leftMs = spent.signal.aborted ? 0 : endMs - this.#clock.monotonic();
    return result;
  }

  #refill(): void {
    this.#leftMs = Math.max(RESPONSE_MS, this.#availableMs);
  }

  get #availableMs(): number {
    return Math.min(MAX_WAIT_MS, this.#run.deadlineMs - this.#clock.monotonic() - RESPONSE_MS);
  }
}
