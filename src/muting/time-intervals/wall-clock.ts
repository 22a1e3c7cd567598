import { civilDate, dayNumber } from '../../base/time/calendar.ts';
import { localTimeOf } from '../../go/zones/local-time.ts';
import type { Location } from '../../go/zones/location.ts';
import type { Zones } from '../../go/zones/zones.ts';

const MS_PER_SECOND = 1000;
const SECONDS_PER_DAY = 86_400;
/** 1970-01-01 was a Thursday. */
const EPOCH_WEEKDAY = 4;

/** A local date and time, to the minute. */
export interface WallTime {
  readonly year: number;
  /** January is 1. */
  readonly month: number;
  /** Starts at 1. */
  readonly day: number;
  readonly daysInMonth: number;
  /** Sunday is 0. */
  readonly weekday: number;
  /** 0 to 1439. */
  readonly minuteOfDay: number;
}

/** Converts timestamps to local time. Caches the last second per zone. */
export class WallClock {
  readonly #zones: Zones;
  readonly #clocks = new Map<string, ZoneClock>();

  constructor(zones: Zones) {
    this.#zones = zones;
  }

  /** `zone` is an IANA name, `UTC` or `Local`. @throws CodedError for an unknown zone */
  read(zone: string, nowMs: number): WallTime {
    let clock = this.#clocks.get(zone);
    if (clock === undefined) {
      clock = new ZoneClock(this.#zones.load(zone));
      this.#clocks.set(zone, clock);
    }
    return clock.read(nowMs);
  }

  /** Whether the zone has the same UTC offset at both times. */
  hasSameOffset(zone: string, aMs: number, bMs: number): boolean {
    const location = this.#zones.load(zone);
    return localTimeOf(aMs, location) - aMs === localTimeOf(bMs, location) - bMs;
  }
}

class ZoneClock {
  readonly #location: Location;
  #second = Number.NaN;
  #last: WallTime | undefined;

  constructor(location: Location) {
    this.#location = location;
  }

  read(nowMs: number): WallTime {
    const second = Math.floor(nowMs / MS_PER_SECOND);
    if (this.#last === undefined || second !== this.#second) {
      this.#last = wallTime(second + this.#location.at(second).offsetSeconds);
      this.#second = second;
    }
    return this.#last;
  }
}

function wallTime(localSeconds: number): WallTime {
  const date = Math.floor(localSeconds / SECONDS_PER_DAY);
  const { year, month, day } = civilDate(date);
  const nextMonth = month === 12 ? dayNumber(year + 1, 1, 1) : dayNumber(year, month + 1, 1);
  return {
    year,
    month,
    day,
    daysInMonth: nextMonth - dayNumber(year, month, 1),
    weekday: (((date + EPOCH_WEEKDAY) % 7) + 7) % 7,
    minuteOfDay: Math.floor((localSeconds - date * SECONDS_PER_DAY) / 60),
  };
}
