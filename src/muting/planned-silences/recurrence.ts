import type { Zones } from '../../go/zones/zones.ts';
import type { TimeInterval } from '../time-intervals/schema.ts';
import { TimeMuter } from '../time-intervals/time-muter.ts';
import type { RecurrenceOf } from './occurrences.ts';

type Intervals = ReadonlyMap<string, readonly TimeInterval[]>;

/** The schedules of a configuration's time intervals. */
export function recurrenceOf(intervals: Intervals, zones: Zones): RecurrenceOf {
  const exact = new TimeMuter(intervals, zones);
  const days = new TimeMuter(wholeDays(intervals), zones);
  return (names) => ({ ...exact.recurrence(names), isOnDay: days.recurrence(names).isInside });
}

function wholeDays(intervals: Intervals): Intervals {
  return new Map(
    Array.from(intervals, ([name, list]) => [
      name,
      list.map((each) => ({ ...each, times: undefined })),
    ]),
  );
}
