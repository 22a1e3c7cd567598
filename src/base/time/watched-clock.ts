import type { Clock, Timer } from '../clock.ts';
import type { Scheduler } from '../scheduler.ts';

/** A wall clock jump from `beforeMs` to `afterMs`. */
export interface ClockStep {
  readonly beforeMs: number;
  readonly afterMs: number;
}

/** Smaller differences are drift or slewing; no schedule depends on that precision. */
const STEP_MS = 1000;
/** Maximum time to detect a jump when no request triggers a check. */
const CHECK_INTERVAL_MS = 1000;

/**
 * Wraps the system clock so that wall clock jumps (NTP after boot, an operator, a resumed virtual
 * machine) take effect at one point. A jump invalidates timestamps computed before it, so `now`
 * hides the jump until `checkForStep` lets all listeners adjust. No code ever compares a timestamp
 * from before a jump with the time after it.
 */
export class WatchedClock implements Clock {
  readonly #system: Clock;
  readonly #listeners: ((step: ClockStep) => void)[] = [];
  /** Wall time minus monotonic time, as of the last check. */
  #offsetMs: number;

  constructor(system: Clock) {
    this.#system = system;
    this.#offsetMs = system.now() - system.monotonic();
  }

  now(): number {
    const wallMs = this.#system.now();
    const expectedMs = this.#offsetMs + this.#system.monotonic();
    return isStep(wallMs - expectedMs) ? Math.floor(expectedMs) : wallMs;
  }

  monotonic(): number {
    return this.#system.monotonic();
  }

  after(delayMs: number, run: () => void): Timer {
    return this.#system.after(delayMs, run);
  }

  /**
   * Calls `listener` for every jump, before other code can see the new time. Listeners must not
   * throw.
   */
  onStep(listener: (step: ClockStep) => void): void {
    this.#listeners.push(listener);
  }

  /** Starts periodic checks. */
  watch(scheduler: Scheduler): void {
    scheduler.repeat('clock step detection', CHECK_INTERVAL_MS, () => this.checkForStep());
  }

  /** Adopts the current system time. Call it before comparing `now` with an external timestamp. */
  checkForStep(): void {
    const beforeMs = this.now();
    const afterMs = this.#system.now();
    this.#offsetMs = afterMs - this.#system.monotonic();
    if (!isStep(afterMs - beforeMs)) return;
    for (const listener of this.#listeners) listener({ beforeMs, afterMs });
  }
}

function isStep(differenceMs: number): boolean {
  return Math.abs(differenceMs) >= STEP_MS;
}
