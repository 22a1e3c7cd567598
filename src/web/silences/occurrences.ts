import type { Preferences } from '../base/preferences.ts';
import { DAY_MS, HOUR_MS } from '../base/time.ts';
import { fromParts, partsOf } from '../base/zoned.ts';

type Zone = Preferences['zone'];

/**
 * How far a new time of day can move a saved start or end. It is more than half a day, so that 09:00
 * to 22:00 keeps the date, and less than a day, so that 01:00 to 23:00 means the evening before.
 */
export const MAX_MOVE_MS = 18 * HOUR_MS;

/** The first timestamp after `afterMs` with this time of day. */
export function nextOccurrence(time: string, afterMs: number, zone: Zone): number {
  const sameDayMs = onDayOf(afterMs, 0, time, zone);
  return sameDayMs > afterMs ? sameDayMs : onDayOf(afterMs, 1, time, zone);
}

/**
 * A timestamp with this time of day that is after `afterMs` and within `MAX_MOVE_MS` of `nearMs`,
 * preferably on the same date. If there is none, returns the nearest one, which is not after `afterMs`.
 */
export function occurrenceNear(
  time: string,
  { nearMs, afterMs }: { readonly nearMs: number; readonly afterMs: number },
  zone: Zone,
): number {
  const distance = (ms: number): number => Math.abs(ms - nearMs);
  const candidates = [0, 1, -1].map((days) => onDayOf(nearMs, days, time, zone));
  return (
    candidates.find((ms) => ms > afterMs && distance(ms) <= MAX_MOVE_MS) ??
    candidates.reduce((nearest, ms) => (distance(ms) < distance(nearest) ? ms : nearest))
  );
}

/** Counts calendar days, which daylight saving time can make longer or shorter than 24 hours. */
function onDayOf(ms: number, daysLater: number, time: string, zone: Zone): number {
  const { day } = partsOf(Date.parse(partsOf(ms, zone).day) + daysLater * DAY_MS, 'utc');
  return fromParts(day, time, zone);
}
