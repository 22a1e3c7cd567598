import { DAY_MS, MINUTE_MS } from '../../base/duration.ts';
import { timestampOf } from '../../go/zones/local-time.ts';
import type { Location } from '../../go/zones/location.ts';
import type { WorkingHours } from '../../contract/review-options.ts';
import { Calendar } from '../../history/review/calendar.ts';
import type { Period } from '../../on-call/schedules/rotation.ts';

type HourType = 'working' | 'night' | 'weekend';
export type Durations = Record<`${HourType}Ms`, number>;

interface TypedPeriod extends Period {
  readonly type: HourType;
}

/** Splits periods at local midnight and at the working hours. A weekend is a day without working hours. */
export class HourTypes {
  readonly #zone: Location;
  readonly #hours: WorkingHours;
  readonly #calendar: Calendar;
  /** By local day, because time zone lookups are slow. */
  readonly #days = new Map<number, readonly TypedPeriod[]>();

  constructor(zone: Location, hours: WorkingHours) {
    this.#zone = zone;
    this.#hours = hours;
    this.#calendar = new Calendar(zone, hours);
  }

  /** Adds the period to `total`. Durations are elapsed time, so a day on which the clocks change has 23 or 25 hours. */
  add({ startsAtMs, endsAtMs }: Period, total: Durations): void {
    // Where the clocks go back at midnight, a time can have the date of the previous day.
    const lastDay = this.#calendar.dayOf(endsAtMs) + 1;
    for (let day = this.#calendar.dayOf(startsAtMs); day <= lastDay; day++)
      for (const part of this.#partsOf(day)) {
        const ms = Math.min(endsAtMs, part.endsAtMs) - Math.max(startsAtMs, part.startsAtMs);
        if (ms <= 0) continue;
        if (part.type === 'working') total.workingMs += ms;
        else if (part.type === 'night') total.nightMs += ms;
        else total.weekendMs += ms;
      }
  }

  #partsOf(day: number): readonly TypedPeriod[] {
    const cached = this.#days.get(day);
    if (cached !== undefined) return cached;
    const { weekdays, fromMinute, toMinute } = this.#hours;
    const offType = weekdays.includes(new Date(day * DAY_MS).getUTCDay()) ? 'night' : 'weekend';
    const edgesMs = [0, fromMinute * MINUTE_MS, (toMinute * MINUTE_MS) % DAY_MS, DAY_MS]
      .sort((a, b) => a - b)
      .map((ms) => timestampOf(day * DAY_MS + ms, this.#zone));
    const parts = edgesMs.slice(0, -1).map((startsAtMs, i): TypedPeriod => ({
      startsAtMs,
      endsAtMs: edgesMs[i + 1] ?? startsAtMs,
      type: this.#calendar.isWorkingTime(startsAtMs) ? 'working' : offType,
    }));
    this.#days.set(day, parts);
    return parts;
  }
}
