import { dayNumber } from './calendar.ts';

const MONTHS = ['jan', 'feb', 'mar', 'apr', 'may', 'jun', 'jul', 'aug', 'sep', 'oct', 'nov', 'dec'];
/** Longer than any supported format; keeps the patterns cheap on untrusted input. */
const MAX_LENGTH = 128;

const DATE_FORMATS = [
  // RFC 3339 and ISO 8601: 2027-03-31T08:00:00Z, 2027/03/31 08:00, 2027-03
  /^(?<year>\d{4})(?:[-/](?<month>\d\d?)(?:[-/](?<day>\d\d?))?)?(?:$|[t ])/i,
  // HTTP and email: Wed, 31 Mar 2027 08:00:00 GMT
  /^(?:[a-z]+,? +)?(?<day>\d\d?) +(?<month>[a-z]{3})[a-z]* +(?<year>\d{4})(?:$| )/i,
  // JavaScript and date(1): Wed Mar 31 2027 08:00:00 GMT+0800, Wed Mar 31 08:00:00 UTC 2027
  /^(?:[a-z]+,? +)?(?<month>[a-z]{3})[a-z]* +(?<day>\d\d?),? +(?:[\d:]{8} (?:[a-z]+ )?)?(?<year>\d{4})(?:$|[, ])/i,
];

/**
 * Parses a date or timestamp from a user into milliseconds since the epoch; undefined if it is invalid.
 * Use it instead of `Date.parse`, which turns April 31 into May 1 and finds a date in almost any text with a digit.
 * As with `Date.parse`, `2027-03-31` alone is UTC and other forms without an offset are local time.
 * API v2 accepts exactly Alertmanager's formats instead: see `parseAlertTime`.
 */
export function parseTimestamp(text: string): number | undefined {
  const trimmed = text.trim();
  if (trimmed.length > MAX_LENGTH || !hasValidDate(trimmed)) return undefined;
  const ms = Date.parse(trimmed);
  return Number.isNaN(ms) ? undefined : ms;
}

function hasValidDate(text: string): boolean {
  return DATE_FORMATS.some((format) => {
    const date = format.exec(text)?.groups;
    if (date === undefined) return false;
    const { year, month = '1', day = '1' } = date;
    const monthNumber = Number(month) || MONTHS.indexOf(month.toLowerCase()) + 1;
    return !Number.isNaN(dayNumber(Number(year), monthNumber, Number(day)));
  });
}
