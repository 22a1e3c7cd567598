import type { PastAlert } from '../../contract/history.ts';
import type { Preferences } from '../base/preferences.ts';
import { DAY_MS, HOUR_MS } from '../base/time.ts';
import { partsOf } from '../base/zoned.ts';

/** Some time zone offsets are multiples of 15 minutes. */
const STEP_MS = HOUR_MS / 4;

/** Start and length as fractions of the 24 hours. */
export interface Span {
  readonly from: number;
  readonly length: number;
}

/** The firing periods in the 24 hours before `toMs`, earliest first, and their total duration. */
export function firedWithin(
  times: readonly Pick<PastAlert, 'startsAt' | 'endsAt'>[],
  toMs: number,
): { readonly spans: readonly Span[]; readonly totalMs: number } {
  const sinceMs = toMs - DAY_MS;
  const periods = times
    .map(({ startsAt, endsAt }) => {
      const startMs = Math.max(sinceMs, Date.parse(startsAt));
      const endMs = endsAt === undefined ? toMs : Math.min(toMs, Date.parse(endsAt));
      return { from: (startMs - sinceMs) / DAY_MS, length: (endMs - startMs) / DAY_MS };
    })
    .filter(({ from, length }) => from < 1 && length >= 0)
    .sort((a, b) => a.from - b.from);
  // Replicas record different starts for one firing if the sender omits `startsAt`.
  const spans: Span[] = [];
  for (const period of periods) {
    const last = spans.at(-1);
    if (last === undefined || period.from >= last.from + last.length) spans.push(period);
    else {
      const length = Math.max(last.length, period.from + period.length - last.from);
      spans[spans.length - 1] = { from: last.from, length };
    }
  }
  return { spans, totalMs: spans.reduce((sum, { length }) => sum + length, 0) * DAY_MS };
}

/** Axis ticks every six hours (`06:00`) in the 24 hours before `toMs`, with their positions. */
export function hoursOf(
  toMs: number,
  zone: Preferences['zone'],
): readonly { readonly at: number; readonly time: string }[] {
  const sinceMs = toMs - DAY_MS;
  const first = Math.ceil(sinceMs / STEP_MS) * STEP_MS;
  return Array.from({ length: DAY_MS / STEP_MS }, (_, index) => first + index * STEP_MS)
    .map((ms) => ({ at: (ms - sinceMs) / DAY_MS, time: partsOf(ms, zone).time }))
    .filter(({ time }) => /^(00|06|12|18):00$/.test(time));
}
