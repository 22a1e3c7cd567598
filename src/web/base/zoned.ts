import type { Preferences } from './preferences.ts';

/** A day as `2026-03-01` and a time as `10:00`, in a zone. */
export interface ZonedParts {
  readonly day: string;
  readonly time: string;
}

export type TimePart = keyof ZonedParts;

/** A date input reports a year that is being typed as 0002, 0020 and 0202. */
const COMPLETE = { day: /^[1-9]\d{3}-\d\d-\d\d$/, time: /^\d\d:\d\d$/ };

/** Whether the value of a date or time input is neither empty nor half typed. */
export function isComplete(part: TimePart, value: string): boolean {
  return COMPLETE[part].test(value);
}

/** Splits a timestamp into date and time in the display time zone. */
export function partsOf(ms: number, zone: Preferences['zone']): ZonedParts {
  const date = new Date(ms);
  const shifted = zone === 'utc' ? date : new Date(ms - date.getTimezoneOffset() * 60_000);
  const text = shifted.toISOString();
  return { day: text.slice(0, 10), time: text.slice(11, 16) };
}

/** Like `fromParts`, but undefined if a part is incomplete or invalid. */
export function parseParts(
  { day, time }: ZonedParts,
  zone: Preferences['zone'],
): number | undefined {
  if (!isComplete('day', day) || !isComplete('time', time)) return undefined;
  const ms = fromParts(day, time, zone);
  // Reject dates such as February 30, which would roll over into March.
  return Number.isNaN(ms) || partsOf(ms, zone).day !== day ? undefined : ms;
}

/** The inverse of `partsOf`. */
export function fromParts(day: string, time: string, zone: Preferences['zone']): number {
  return Date.parse(`${day}T${time}:00${zone === 'utc' ? 'Z' : ''}`);
}

/** The IANA name of the display time zone. */
export function zoneName(zone: Preferences['zone']): string {
  return zone === 'utc' ? 'UTC' : new Intl.DateTimeFormat().resolvedOptions().timeZone;
}
