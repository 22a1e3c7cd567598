import type { Clock, Timer } from '../clock.ts';
import { drainMicrotasks, nextEventLoopTurn } from '../node/event-loop.ts';
import { type QueuedTimer, TimerQueue } from './timer-queue.ts';

interface PendingTimer extends QueuedTimer {
  /** Created without a delay, to yield to the event loop. */
  readonly isImmediate: boolean;
  readonly run: () => void;
}

/** A clock that advances only on request. Timers that are due at the same time run in creation order. */
export class VirtualClock implements Clock {
  readonly #startMs: number;
  readonly #settle: () => Promise<void>;
  readonly #timers = new TimerQueue<PendingTimer>();
  #nextSequence = 0;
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
    const timer = {
      dueMs: this.#nowMs + Math.max(0, delayMs),
      sequence: this.#nextSequence++,
      index: 0,
      isImmediate: delayMs <= 0,
      run,
    };
    this.#timers.add(timer);
    return { cancel: () => this.#timers.remove(timer) };
  }

  get pendingCount(): number {
    return this.#timers.size;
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
      const next = this.#timers.find(({ isImmediate }) => isImmediate);
      if (next !== undefined) this.#run(next);
      else if (state.isDone) return done;
      else await nextEventLoopTurn();
    }
  }

  async #runUntil(endMs: number, isDue: (timer: PendingTimer) => boolean): Promise<void> {
    await this.#settle();
    for (let next = this.#timers.peek(); next && isDue(next); next = this.#timers.peek()) {
      this.#nowMs = Math.max(this.#nowMs, next.dueMs);
      this.#run(next);
      await this.#settle();
    }
    this.#nowMs = endMs;
    await this.#settle();
  }

  #run(timer: PendingTimer): void {
    this.#timers.remove(timer);
    timer.run();
  }
}
