import { Injectable } from '@nestjs/common';
import { Clock } from '../../base/clock.ts';
import type { Recipient } from './flush-plan.ts';
import type { Shift } from './roster.ts';

interface TrackedShift {
  readonly member: Recipient;
  /** Monotonic. */
  readonly sinceMs: number;
}

interface Handover {
  readonly receiver: string;
  readonly from: Recipient;
  readonly to: Recipient;
}

type HandoverListener = (member: Recipient) => void;

/**
 * Remembers the member of each on-call receiver across reloads, to detect handovers. An escalation step is tracked by its
 * ID, because inserting another step can change its receiver.
 */
@Injectable()
export class ShiftTracker {
  readonly #shifts = new Map<string, TrackedShift>();
  readonly #listeners = new Map<string, Set<HandoverListener>>();

  constructor(private readonly clock: Clock) {}

  /** When the receiver's member last changed; monotonic. -Infinity if it has no schedule. */
  handoverAtMs(receiver: string): number {
    return this.#shifts.get(receiver)?.sinceMs ?? -Infinity;
  }

  /** Returns a function that unsubscribes. */
  onHandover(receiver: string, listener: HandoverListener): () => void {
    const listeners = this.#listeners.get(receiver) ?? new Set();
    this.#listeners.set(receiver, listeners.add(listener));
    return () => listeners.delete(listener);
  }

  /** Begins to track shifts that are already in progress. Has no effect on tracked receivers. */
  resume(shifts: ReadonlyMap<string, Shift>): void {
    const offsetMs = this.clock.monotonic() - this.clock.now();
    for (const [receiver, { member, startsAtMs }] of shifts)
      if (!this.#shifts.has(receiver))
        this.#shifts.set(receiver, { member, sinceMs: startsAtMs + offsetMs });
  }

  /**
   * `shifts` is keyed by receiver. A receiver that is absent notifies its own integrations, as in a gap. With `isMissed`,
   * the handovers took place when the shifts began, instead of now.
   */
  update(shifts: ReadonlyMap<string, Shift>, isMissed = false): readonly Handover[] {
    const handovers = [...new Set([...this.#shifts.keys(), ...shifts.keys()])]
      .map((receiver) => ({
        receiver,
        from: this.#shifts.get(receiver)?.member,
        to: shifts.get(receiver)?.member,
      }))
      .filter(({ from, to }) => from !== to);
    for (const { receiver, to: member } of handovers) {
      const startsAtMs = isMissed ? shifts.get(receiver)?.startsAtMs : undefined;
      const agoMs = startsAtMs === undefined ? 0 : this.clock.now() - startsAtMs;
      this.#shifts.set(receiver, { member, sinceMs: this.clock.monotonic() - agoMs });
      for (const listener of this.#listeners.get(receiver) ?? []) listener(member);
    }
    return handovers;
  }
}
