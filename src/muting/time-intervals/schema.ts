import { nonEmptyText, list, object, optional, text, transform } from '../../base/schema/schema.ts';
import type { Schema } from '../../base/schema/schema.ts';
import { zoneProblem } from '../../go/zones/zones.ts';
import { parseDaysOfMonth, parseMinute, parseMonths, parseWeekdays, parseYears } from './ranges.ts';
import type { InclusiveRange, MinuteRange } from './ranges.ts';

/**
 * A time matches if it is in a range of every configured field. A field with an empty list matches
 * no time.
 */
export interface TimeInterval {
  readonly times: readonly MinuteRange[] | undefined;
  readonly weekdays: readonly InclusiveRange[] | undefined;
  readonly daysOfMonth: readonly InclusiveRange[] | undefined;
  readonly months: readonly InclusiveRange[] | undefined;
  readonly years: readonly InclusiveRange[] | undefined;
  /** An IANA zone or `Local`. Defaults to UTC. */
  readonly location: string | undefined;
}

/** An item of `time_intervals` or `mute_time_intervals`: a named union of intervals. */
export interface NamedTimeInterval {
  readonly name: string;
  readonly intervals: readonly TimeInterval[];
}

/** Parses an item of `time_intervals` or `mute_time_intervals`. `kind` appears only in errors. */
export function namedTimeInterval(
  kind: 'time interval' | 'mute time interval',
): Schema<NamedTimeInterval> {
  const fields = object({ name: nonEmptyText(), time_intervals: list(timeInterval()) });
  return transform(fields, (given, report) => {
    if (given !== undefined && given.name === undefined) report(`missing name in ${kind}`);
    return { name: given?.name ?? '', intervals: given?.time_intervals ?? [] };
  });
}

function timeInterval(): Schema<TimeInterval> {
  const fields = object({
    times: list(minuteRange()),
    weekdays: list(transform(text(), parseWeekdays)),
    days_of_month: list(transform(text(), parseDaysOfMonth)),
    months: list(transform(text(), parseMonths)),
    years: list(transform(text(), parseYears)),
    location: optional(
      transform(text(), (zone, report) => {
        const problem = zoneProblem(zone);
        if (problem !== undefined) report(problem, { code: 'bad_zone' });
        return zone === '' ? 'UTC' : zone;
      }),
    ),
  });
  return transform(fields, (given) => ({
    times: given?.times,
    weekdays: given?.weekdays,
    daysOfMonth: given?.days_of_month,
    months: given?.months,
    years: given?.years,
    location: given?.location,
  }));
}

function minuteRange(): Schema<MinuteRange> {
  return transform(
    object({ start_time: nonEmptyText(), end_time: nonEmptyText() }),
    (given, report) => {
      if (given?.start_time === undefined || given.end_time === undefined) {
        report('both start and end times must be provided', { code: 'bad_time' });
        return { startMinute: 0, endMinute: 0 };
      }
      const range = {
        startMinute: parseMinute(given.start_time),
        endMinute: parseMinute(given.end_time),
      };
      if (range.startMinute >= range.endMinute) {
        const advice = midnightAdvice(range, given.start_time, given.end_time);
        report(`start time cannot be equal or greater than end time${advice}`, {
          code: 'bad_time',
        });
      }
      return range;
    },
  );
}

/** The remedy for a range that is meant to end on the next day. */
function midnightAdvice(
  { startMinute, endMinute }: MinuteRange,
  start: string,
  end: string,
): string {
  if (endMinute === 0) return '; for the end of the day, write end_time: "24:00"';
  if (startMinute === endMinute) return '';
  if (start === '24:00') return '; for the start of the day, write start_time: "00:00"';
  return `; split the range at midnight: { start_time: "${start}", end_time: "24:00" }, { start_time: "00:00", end_time: "${end}" }`;
}
