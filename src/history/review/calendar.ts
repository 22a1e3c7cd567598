import type { WorkingHours } from '../../contract/review-options.ts';
import { DAY_MS, MINUTE_MS } from '../../base/duration.ts';
import type { Location } from '../../go/zones/location.ts';

/** 1970-01-01 was a Thursday. */
const FIRST_WEEKDAY = 4;

/** Assigns timestamps to local days and working hours. */
export class Calendar {
  readonly #zone: Location;
  readonly #hours: WorkingHours;
  /** By UTC day, because a zone lookup takes microseconds. NaN if the offset changes on that day. */
  readonly #offsetsMs = new Map<number, number>();

  constructor(zone: Location, hours: WorkingHours) {
    this.#zone = zone;
    this.#hours = hours;
  }

  /** The local date, in days since 1970-01-01. */
  dayOf(atMs: number): number {
    return Math.floor(this.#localMs(atMs) / DAY_MS);
  }

  isWorkingTime(atMs: number): boolean {
    const { weekdays, fromMinute, toMinute } = this.#hours;
    // A night shift belongs to the day on which it starts.
    const shiftedMs = this.#localMs(atMs) - fromMinute * MINUTE_MS;
    const day = Math.floor(shiftedMs / DAY_MS);
    const minute = (shiftedMs - day * DAY_MS) / MINUTE_MS;
    return minute < toMinute - fromMinute && weekdays.includes((day + FIRST_WEEKDAY) % 7);
  }

  #localMs(atMs: number): number {
    const day = Math.floor(atMs / DAY_MS);
    let offsetMs = this.#offsetsMs.get(day);
    if (offsetMs === undefined) {
      const startMs = this.#offsetMs(day * DAY_MS);
      offsetMs = startMs === this.#offsetMs((day + 1) * DAY_MS) ? startMs : NaN;
      this.#offsetsMs.set(day, offsetMs);
    }
    return atMs + (Number.isNaN(offsetMs) ? this.#offsetMs(atMs) : offsetMs);
  }

  #offsetMs(atMs: number): number {
    return this.#zone.at(Math.floor(atMs / 1000)).offsetSeconds * 1000;
  }
}

/** Formats a result of `Calendar.dayOf` as `2026-03-01`. */
export function dateOfDay(day: number): string {
  return new Date(day * DAY_MS).toISOString().slice(0, 10);
}
