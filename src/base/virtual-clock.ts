import type { Clock, Timer } from './clock.ts';
import { drainMicrotasks, nextEventLoopTurn } from './node/event-loop.ts';

interface PendingTimer {
  readonly dueMs: number;
  /** Created without a delay, to yield to the event loop. */
  readonly isImmediate: boolean;
  readonly run: () => void;
}

/** A clock that advances only on request. Timers that are due at the same time run in creation order. */
export class VirtualClock implements Clock {
  readonly #startMs: number;
  readonly #settle: () => Promise<void>;
  /** Sorted so that the next timer to run is last. */
  readonly #timers: PendingTimer[] = [];
  #nowMs: number;

  /** `settle` runs after each timer, so that the promises it resolves continue at the same virtual time. */
  constructor(startMs: number, settle = drainMicrotasks) {
    this.#startMs = startMs;
    this.#nowMs = startMs;
    this.#settle = settle;
  }

  now(): number {
    return Math.floor(this.#nowMs);
  }

  monotonic(): number {
    return this.#nowMs - this.#startMs;
  }

  after(delayMs: number, run: () => void): Timer {
    const timer = { dueMs: this.#nowMs + Math.max(0, delayMs), isImmediate: delayMs <= 0, run };
    this.#timers.splice(this.#countDueAfter(timer.dueMs), 0, timer);
    return {
      cancel: () => {
        const index = this.#timers.indexOf(timer, this.#countDueAfter(timer.dueMs));
        if (index >= 0) this.#timers.splice(index, 1);
      },
    };
  }

  get pendingCount(): number {
    return this.#timers.length;
  }

  /** Advances by `ms`, and runs each timer at its due time. */
  advance(ms: number): Promise<void> {
    const endMs = this.#nowMs + ms;
    return this.#runUntil(endMs, ({ dueMs }) => dueMs <= endMs);
  }

  /** Like `advance`, but leaves the timers that are due exactly at the end pending. */
  advanceExclusive(ms: number): Promise<void> {
    const endMs = this.#nowMs + ms;
    return this.#runUntil(endMs, ({ dueMs }) => dueMs < endMs);
  }

  /** Runs only timers without a delay until `work` is done. No time passes, so `work` must not need any. */
  async complete<T>(work: Promise<T>): Promise<T> {
    const state = { isDone: false };
    const done = work.finally(() => (state.isDone = true));
    done.catch(() => undefined);
    for (;;) {
      await this.#settle();
      const index = this.#timers.findLastIndex(({ isImmediate }) => isImmediate);
      if (index >= 0) this.#timers.splice(index, 1)[0]?.run();
      else if (state.isDone) return done;
      else await nextEventLoopTurn();
    }
  }

  async #runUntil(endMs: number, isDue: (timer: PendingTimer) => boolean): Promise<void> {
    await this.#settle();
    for (let next = this.#timers.at(-1); next && isDue(next); next = this.#timers.at(-1)) {
      this.#timers.pop();
      this.#nowMs = Math.max(this.#nowMs, next.dueMs);
      next.run();
      await this.#settle();
    }
    this.#nowMs = endMs;
    await this.#settle();
  }

  #countDueAfter(dueMs: number): number {
    let [low, high] = [0, this.#timers.length];
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((this.#timers[middle]?.dueMs ?? 0) > dueMs) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}
