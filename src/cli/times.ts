import { parsePromDuration } from '../base/duration.ts';
import { parseTimestamp } from '../base/time/timestamp.ts';
import { timestampOf } from '../go/zones/local-time.ts';
import type { Location } from '../go/zones/location.ts';
import { UsageError } from './command.ts';

const CLOCK_TIME = /^([01]?\d|2[0-3]):([0-5]\d)(?::([0-5]\d))?$/;
const DATE = /^\d{4}-\d\d-\d\d(?:[T ]\d\d:\d\d(?::\d\d(?:\.\d+)?)?(?: ?(?:Z|[+-]\d\d:?\d\d))?)?$/i;
/** Later years have more than four digits. */
const MAX_MS = Date.UTC(9999, 11, 31);

/** The values of `--from` and `--to`. A missing value leaves that end open. */
interface TimeRangeFlags {
  readonly from?: string | undefined;
  readonly to?: string | undefined;
}

/** RFC 3339 timestamps in UTC. */
interface TimeRange {
  readonly from?: string;
  readonly to?: string;
}

/**
 * Parses `--from` and `--to`: RFC 3339, a local date with an optional time, the output of `localTime`, a duration ago (`90m`), or
 * a time of day. A time of day is the most recent one; for `to` with a `from`, it is the first one after `from`.
 * @throws UsageError that lists the accepted formats
 */
export function parseTimeRange({ from, to }: TimeRangeFlags, nowMs: number): TimeRange {
  const fromMs = from === undefined ? undefined : parseTime('--from', from, nowMs);
  const toMs = to === undefined ? undefined : parseTime('--to', to, nowMs, fromMs);
  if (fromMs !== undefined && toMs !== undefined && toMs < fromMs)
    throw new UsageError('--to is before --from');
  return {
    ...(fromMs === undefined ? {} : { from: new Date(fromMs).toISOString() }),
    ...(toMs === undefined ? {} : { to: new Date(toMs).toISOString() }),
  };
}

/**
 * Parses RFC 3339, or a date with an optional time in `zone`, by default the local one. For times that may lie in the future.
 * @throws UsageError
 */
export function parseDateFlag(flag: string, text: string, zone?: Location): number {
  const ms = parseDate(text, zone);
  if (ms !== undefined) return ms;
  throw new UsageError(
    `invalid ${flag} ${JSON.stringify(text)}: expected a valid time such as 2027-02-01T09:00:00Z or "2027-02-01 09:00"`,
  );
}

/** Formats a timestamp in the local time zone: `2026-03-01 02:00:04 +01:00`. */
export function localTime(timestamp: string): string {
  const date = new Date(timestamp);
  const offsetMinutes = -date.getTimezoneOffset();
  const local = new Date(date.getTime() + offsetMinutes * 60_000).toISOString();
  const offset = Math.abs(offsetMinutes);
  const zone = [Math.floor(offset / 60), offset % 60].map((n) => String(n).padStart(2, '0'));
  return `${local.slice(0, 10)} ${local.slice(11, 19)} ${offsetMinutes < 0 ? '-' : '+'}${zone.join(':')}`;
}

/** Formats a timestamp in the local time zone as a single word: `2026-03-01T02:00:04.500+01:00`, or with `Z` in UTC. */
export function localRfc3339(timestamp: string): string {
  const [date = '', time = '', offset = ''] = localTime(timestamp).split(' ');
  const fraction = new Date(timestamp).toISOString().slice(19, 23);
  return `${date}T${time}${fraction}${offset === '+00:00' ? 'Z' : offset}`;
}

export function localTimeZone(): string {
  return new Intl.DateTimeFormat().resolvedOptions().timeZone;
}

function parseTime(flag: string, text: string, nowMs: number, afterMs?: number): number {
  const ms = parseClockTime(text, nowMs, afterMs) ?? parseDate(text) ?? parseAgo(text, nowMs);
  if (ms !== undefined && Math.abs(ms) < MAX_MS) return ms;
  throw new UsageError(
    `invalid ${flag} ${JSON.stringify(text)}: expected a valid time such as 2026-03-01T02:00:00Z, "2026-03-01 02:00" or 02:00, or a duration such as 12h`,
  );
}

function parseClockTime(text: string, nowMs: number, afterMs?: number): number | undefined {
  const [match, hours, minutes, seconds = 0] = CLOCK_TIME.exec(text) ?? [];
  if (match === undefined) return undefined;
  // Calendar days, not multiples of 24 hours: daylight saving time may change in between.
  const onDay = (offsetDays: number): number => {
    const date = new Date(afterMs ?? nowMs);
    date.setDate(date.getDate() + offsetDays);
    return date.setHours(Number(hours), Number(minutes), Number(seconds), 0);
  };
  if (afterMs === undefined) return onDay(0) <= nowMs ? onDay(0) : onDay(-1);
  return onDay(0) > afterMs ? onDay(0) : onDay(1);
}

function parseDate(text: string, zone?: Location): number | undefined {
  if (!DATE.test(text)) return undefined;
  // A date alone would be read as UTC.
  const time = text.slice(11).replace(' ', '') || '00:00';
  const timestamp = `${text.slice(0, 10)}T${time}`;
  if (zone === undefined || /[Z+-]/i.test(time)) return parseTimestamp(timestamp);
  const localMs = parseTimestamp(`${timestamp}Z`);
  return localMs === undefined ? undefined : timestampOf(localMs, zone);
}

function parseAgo(text: string, nowMs: number): number | undefined {
  try {
    return nowMs - parsePromDuration(text);
  } catch {
    return undefined;
  }
}
