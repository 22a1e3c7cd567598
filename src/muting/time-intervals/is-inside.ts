import { DAY_MS, MINUTE_MS } from '../../base/duration.ts';
import type { InclusiveRange } from './ranges.ts';
import type { TimeInterval } from './schema.ts';
import type { WallClock } from './wall-clock.ts';

/** Zone offsets change only at multiples of this. */
const QUARTER_HOUR_MS = 15 * MINUTE_MS;

/** Whether the interval contains `nowMs`, in the local time of its zone. */
export function isInside(interval: TimeInterval, nowMs: number, clock: WallClock): boolean {
  const { times, weekdays, daysOfMonth, months, years, location = 'UTC' } = interval;
  const wall = clock.read(location, nowMs);
  return (
    someOf(times, ({ startMinute, endMinute }) => {
      return wall.minuteOfDay >= startMinute && wall.minuteOfDay < endMinute;
    }) &&
    someOf(daysOfMonth, ({ begin, end }) => {
      return isWithin(wall.day, {
        begin: fromMonthStart(begin, wall.daysInMonth),
        end: fromMonthStart(end, wall.daysInMonth),
      });
    }) &&
    someOf(months, (range) => isWithinCycle(wall.month, range)) &&
    someOf(weekdays, (range) => isWithinCycle(wall.weekday, range)) &&
    someOf(years, (range) => isWithin(wall.year, range))
  );
}

/** The earliest time after `nowMs` at which `isInside` can change: the next edge of a time range, or local midnight. */
export function boundaryAfter(interval: TimeInterval, nowMs: number, clock: WallClock): number {
  const { times = [], location = 'UTC' } = interval;
  const { minuteOfDay } = clock.read(location, nowMs);
  let minute = DAY_MS / MINUTE_MS;
  for (const { startMinute, endMinute } of times) {
    if (startMinute > minuteOfDay) minute = Math.min(minute, startMinute);
    else if (endMinute > minuteOfDay) minute = Math.min(minute, endMinute);
  }
  const boundaryMs = (Math.floor(nowMs / MINUTE_MS) + minute - minuteOfDay) * MINUTE_MS;
  if (clock.hasSameOffset(location, nowMs, boundaryMs)) return boundaryMs;
  // The clocks change first, which can skip or repeat an edge.
  return Math.min(boundaryMs, (Math.floor(nowMs / QUARTER_HOUR_MS) + 1) * QUARTER_HOUR_MS);
}

/** An omitted field matches any time. */
function someOf<T>(ranges: readonly T[] | undefined, holds: (range: T) => boolean): boolean {
  return ranges === undefined || ranges.some(holds);
}

function isWithin(value: number, { begin, end }: InclusiveRange): boolean {
  return value >= begin && value <= end;
}

function isWithinCycle(value: number, range: InclusiveRange): boolean {
  const wrapsAround = range.begin > range.end;
  return wrapsAround ? value >= range.begin || value <= range.end : isWithin(value, range);
}

/** -1 is the last day. No clamping is needed: days outside the month never match. */
function fromMonthStart(day: number, daysInMonth: number): number {
  return day < 0 ? daysInMonth + day + 1 : day;
}
