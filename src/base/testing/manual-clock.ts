import { nextEventLoopTurn } from '../node/event-loop.ts';
import { VirtualClock } from '../time/virtual-clock.ts';

/** A `VirtualClock` whose wall clock can jump, and that lets real I/O run between timers. */
export class ManualClock extends VirtualClock {
  /** Accumulated wall clock jumps. */
  #aheadMs = 0;

  constructor(startMs = Date.parse('2026-01-01T00:00:00Z')) {
    super(startMs, nextEventLoopTurn);
  }

  override now(): number {
    return Math.floor(super.now() + this.#aheadMs);
  }

  /** Makes the wall clock jump forward, or back if `ms` is negative. Timers are unaffected. */
  step(ms: number): void {
    this.#aheadMs += ms;
  }
}
