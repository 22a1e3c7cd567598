import type { InclusiveRange, MinuteRange } from '../../muting/time-intervals/ranges.ts';
import { WEEKDAYS } from '../../muting/time-intervals/ranges.ts';
import type { NamedTimeInterval, TimeInterval } from '../../muting/time-intervals/schema.ts';
import type { Printable } from '../../go/yaml/print.ts';
import { list, map, text } from './build.ts';

/**
 * Prints named time intervals. It is stateful to reproduce a yaml.v2 quirk: Alertmanager tags `location` with the flow
 * style, which a scalar cannot use, so the style applies to the next list or map instead.
 */
export class IntervalPrinter {
  #isFlowPending = false;

  print(intervals: readonly NamedTimeInterval[]): Printable | undefined {
    this.#isFlowPending = false;
    return list(intervals, ({ name, intervals: items }) => {
      const named = this.#takeFlow();
      const entries = [
        ['name', text(name)],
        ['time_intervals', { kind: 'list', items: items.map((item) => this.#interval(item)) }],
      ] as const;
      return map(entries, named);
    });
  }

  #interval(interval: TimeInterval): Printable {
    const flow = this.#takeFlow();
    this.#isFlowPending = interval.location !== undefined;
    const { location } = interval;
    const entries = [
      ['times', list(interval.times, minutes)],
      ['weekdays', ranges(interval.weekdays, (day) => WEEKDAYS[day] ?? '')],
      ['days_of_month', ranges(interval.daysOfMonth, String)],
      ['months', ranges(interval.months, String)],
      ['years', ranges(interval.years, String)],
      ['location', location === undefined ? undefined : text(location)],
    ] as const;
    return map(entries, flow);
  }

  #takeFlow(): boolean {
    const isPending = this.#isFlowPending;
    this.#isFlowPending = false;
    return isPending;
  }
}

function minutes({ startMinute, endMinute }: MinuteRange): Printable {
  return map([
    ['start_time', text(formatMinute(startMinute))],
    ['end_time', text(formatMinute(endMinute))],
  ]);
}

function formatMinute(minute: number): string {
  const pad = (value: number): string => String(value).padStart(2, '0');
  return `${pad(Math.floor(minute / 60))}:${pad(minute % 60)}`;
}

function ranges(
  items: readonly InclusiveRange[] | undefined,
  member: (value: number) => string,
): Printable | undefined {
  const printed = list(items, ({ begin, end }) =>
    text(begin === end ? member(begin) : `${member(begin)}:${member(end)}`),
  );
  return printed && ({ ...printed, flow: true } as Printable);
}
