import type { Clock, Timer } from '../base/clock.ts';
import { messageOf, stackOf } from '../base/errors.ts';
import type { Logger } from '../base/logger.ts';

/** The longest wait for a store. A key press waits for two, the state and the audit log, and must be answered in 5 s. */
export const STORAGE_TIMEOUT_MS = 2000;

/** Why a store lacks changes that are already in effect. */
export interface WriteProblem {
  /** `overdue`: the store is slow or hung. */
  readonly kind: 'failed' | 'overdue';
  /** Wall-clock milliseconds. */
  readonly sinceMs: number;
  readonly reason: string;
}

/** The log messages of one store. */
export interface WriteMessages {
  readonly failing: string;
  readonly recovered: string;
}

/** The callers that wait for the same write. */
interface Waiters extends PromiseWithResolvers<boolean> {
  readonly timer: Timer;
}

const OVERDUE_REASON = `write not completed within ${STORAGE_TIMEOUT_MS / 1000}s`;

/**
 * Limits every wait for a store. A change is applied in memory and queued first; its caller then waits until it is
 * durable, a write fails, or the timeout expires. After a failure or timeout, callers do not wait until a write has
 * succeeded in time. The owner keeps the changes queued, and keeps writing while there is a `problem`.
 */
export class WriteMonitor {
  readonly #messages: WriteMessages;
  readonly #clock: Clock;
  readonly #logger: Logger;
  readonly #waiting = new Set<Waiters>();
  /** Those whose changes the running write does not include. */
  #next: Waiters | undefined;
  #isFailing = false;
  /** Whether a caller has stopped waiting for a change that the running write does not include. */
  #hasUnwritten = false;
  #problem: WriteProblem | undefined;

  constructor(messages: WriteMessages, clock: Clock, logger: Logger) {
    this.#messages = messages;
    this.#clock = clock;
    this.#logger = logger;
  }

  /** Stays set until every change for which `wait` returned false is durable. */
  get problem(): WriteProblem | undefined {
    return this.#problem;
  }

  /** Resolves with whether the changes queued so far are durable. Never rejects. */
  wait(): Promise<boolean> {
    if (this.#isFailing) {
      this.#hasUnwritten = true;
      return Promise.resolve(false);
    }
    this.#next ??= { ...Promise.withResolvers<boolean>(), timer: this.#afterTimeout() };
    this.#waiting.add(this.#next);
    return this.#next.promise;
  }

  /**
   * Runs a write, which must take its changes synchronously and resolve with whether it left no awaited change queued.
   * Calls must not overlap. @throws the error of `run`
   */
  async write(run: () => Promise<boolean>): Promise<void> {
    const included = [...this.#waiting];
    this.#next = undefined;
    this.#hasUnwritten = false;
    let isOverdue = false as boolean;
    const timer = this.#afterTimeout(() => (isOverdue = true));
    try {
      if (await run()) this.#release(included, true);
      else this.#hasUnwritten = true;
    } catch (error) {
      this.failed(error);
      throw error;
    } finally {
      timer.cancel();
    }
    if (!isOverdue) this.#recover();
  }

  /** Reports that the store accepts no writes. */
  failed(error: unknown): void {
    this.#fail('failed', messageOf(error), stackOf(error));
  }

  #afterTimeout(onOverdue?: () => void): Timer {
    return this.#clock.after(STORAGE_TIMEOUT_MS, () => {
      onOverdue?.();
      // An error is a better explanation than the timeout of its retry.
      const { kind, reason } = this.#problem ?? { kind: 'overdue', reason: OVERDUE_REASON };
      this.#fail(kind, reason);
    });
  }

  #fail(kind: WriteProblem['kind'], reason: string, stack?: string): void {
    // Logged once, because a fault may last for days.
    if (this.#problem?.kind !== kind)
      this.#logger[kind === 'failed' ? 'error' : 'warn'](this.#messages.failing, {
        err: reason,
        stack,
      });
    this.#problem = { kind, reason, sinceMs: this.#problem?.sinceMs ?? this.#clock.now() };
    this.#isFailing = true;
    this.#hasUnwritten ||= this.#next !== undefined;
    this.#next = undefined;
    this.#release([...this.#waiting], false);
  }

  #recover(): void {
    this.#isFailing = false;
    if (this.#problem === undefined || this.#hasUnwritten) return;
    this.#problem = undefined;
    this.#logger.info(this.#messages.recovered);
  }

  #release(all: readonly Waiters[], isDurable: boolean): void {
    for (const waiters of all) {
      this.#waiting.delete(waiters);
      waiters.timer.cancel();
      waiters.resolve(isDurable);
    }
  }
}
