import type { Clock } from '../../../base/clock.ts';
import { MINUTE_MS } from '../../../base/duration.ts';

export const MAX_WAIT_MS = 15 * MINUTE_MS;

interface PendingEvent {
  /** Monotonic. */
  readonly sinceMs: number;
}

export type EventsByKey = ReadonlyMap<string, PendingEvent>;

interface PendingEventsOptions {
  readonly limit: number;
  readonly onDropped: () => void;
  readonly clock: Pick<Clock, 'monotonic'>;
}

/** The events of one type that an audience may still be waiting for. */
export class PendingEvents {
  readonly #events = new Map<string, PendingEvent>();
  readonly #options: PendingEventsOptions;

  constructor(options: PendingEventsOptions) {
    this.#options = options;
  }

  /** Replaces an earlier event with the same key, as a takeover does. The event's age counts from the end of `delayMs`. */
  add(key: string, delayMs = 0): void {
    const { limit, onDropped, clock } = this.#options;
    if (this.#events.size >= limit && !this.#events.has(key)) onDropped();
    else this.#events.set(key, { sinceMs: clock.monotonic() + delayMs });
  }

  get isEmpty(): boolean {
    return this.#events.size === 0;
  }

  olderThan(ageMs: number): EventsByKey {
    const nowMs = this.#options.clock.monotonic();
    return new Map([...this.#events].filter(([, { sinceMs }]) => sinceMs + ageMs <= nowMs));
  }

  /** Removes `events`, except those in `unsentKeys` that are not overdue. */
  settle(events: EventsByKey, unsentKeys: ReadonlySet<string>): void {
    const { onDropped, clock } = this.#options;
    for (const [key, event] of events) {
      if (this.#events.get(key) !== event) continue;
      if (unsentKeys.has(key) && clock.monotonic() - event.sinceMs < MAX_WAIT_MS) continue;
      if (unsentKeys.has(key)) onDropped();
      this.#events.delete(key);
    }
  }
}
