import type { Clock } from '../../../src/base/clock.ts';
import { EPOCH_MS } from '../engine/machine-clock.ts';

/** Tolerance for timestamps that were read just before a step was detected. */
const SLACK_MS = 1000;

/** Converts a process's wall-clock timestamps to virtual time, across clock steps. */
export class VirtualTimeConverter {
  readonly #machine: Clock;
  readonly #clock: Clock;
  /** The wall clock's offset after each step. */
  readonly #leads: { readonly sinceMs: number; readonly aheadMs: number }[] = [];

  /** `clock` is the one that the process uses. */
  constructor(machine: Clock, clock: Clock) {
    this.#machine = machine;
    this.#clock = clock;
    this.onClockStep();
  }

  onClockStep(): void {
    const sinceMs = this.#machine.monotonic();
    this.#leads.push({ sinceMs, aheadMs: this.#clock.now() - EPOCH_MS - sinceMs });
  }

  of(wallMs: number): number {
    // A timestamp from before a backward step would be in the future under the current offset.
    const latestMs = this.#machine.monotonic() + SLACK_MS;
    const then = this.#leads.findLast(({ sinceMs, aheadMs }) => {
      const atMs = wallMs - EPOCH_MS - aheadMs;
      return atMs >= sinceMs - SLACK_MS && atMs <= latestMs;
    });
    return wallMs - EPOCH_MS - (then?.aheadMs ?? 0);
  }
}
