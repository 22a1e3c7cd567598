import { type ParsedTime, parseAlertTime } from '../../base/time/time-format.ts';
import { invalidValue } from './source-alert.ts';

/** Also bounds the backtracking of the patterns below. */
const MAX_LENGTH = 100;
/** Unix times from here on are in a smaller unit: as seconds this would be the year 5138. */
const MAX_UNIX_SECONDS = 1e11;

const MONTHS =
  'january february march april may june july august september october november december'.split(
    ' ',
  );

const WEEKDAY = /^(?:mon|tue|wed|thu|fri|sat|sun)[a-z]*\.?,? /;
/** `01/02/2026` is deliberately missing: it is January in the US and February elsewhere. */
const DATES = [
  // Also 2026年1月2日.
  /^(?<year>\d{4})(?:[-/.]| ?\u5e74) ?(?<month>\d\d?)(?:[-/.]| ?\u6708) ?(?<day>\d\d?)(?: ?\u65e5)?/,
  /^(?<year>\d{4})(?<month>\d\d)(?<day>\d\d)(?=t)/,
  /^(?<day>\d\d?)\. ?(?<month>\d\d?)\. ?(?<year>\d{4})/,
  /^(?<day>\d\d?)(?:st|nd|rd|th|\.)?[ /-](?<month>[a-z]{3,})\.?,?[ /-](?<year>\d{4}):?/,
  /^(?<month>[a-z]{3,})\.? (?<day>\d\d?)(?:st|nd|rd|th)?,? (?<year>\d{4})/,
];
const TIME =
  /^(?:t|,? (?:at )?)?(?<hour>\d\d?):?(?<minute>\d\d)(?::?(?<second>\d\d)(?:[.,](?<fraction>\d+))?)?(?: ?(?<half>[ap])\.?m\.?)?/;
/** A zone name is accepted only after an offset, as Go, Java and JavaScript print it: `CST` alone is ambiguous. */
const ZONE =
  /^ ?(?:z|utc?|gmt)?(?: ?(?<sign>[+-])(?<hours>\d\d?)(?::?(?<minutes>\d\d))?(?: [a-z]+| [+-]\d+| ?\(.*\)|\[.*\])?)?$/;

/**
 * Parses a timestamp in any common, unambiguous notation; without an offset it is UTC. Returns undefined if the
 * timestamp is unset: empty, or Go's zero time.
 * @throws CodedError `source.body` that names `field`
 */
export function parseTimestamp(text: string, field: string): ParsedTime | undefined {
  const trimmed = text.trim();
  if (trimmed === '' || trimmed.startsWith('0001-')) return undefined;
  const parsed =
    trimmed.length > MAX_LENGTH
      ? undefined
      : (parseAlertTime(trimmed) ?? parseUnixTime(trimmed) ?? parseWrittenTime(trimmed));
  if (parsed === undefined)
    throw invalidValue(
      field,
      text,
      'a valid date and time, such as 2026-03-01T10:00:00Z, or Unix time',
    );
  // Senders with numeric timestamps write 0 for "unset".
  return parsed.ms === 0 ? undefined : parsed;
}

/** Seconds, milliseconds, microseconds or nanoseconds. Templates print large fractional numbers with an exponent. */
function parseUnixTime(text: string): ParsedTime | undefined {
  if (!/^\d+(\.\d+)?(e\+?\d+)?$/i.test(text)) return undefined;
  const value = Number(text);
  const perSecond = [1, 1e3, 1e6, 1e9].find((unit) => value / unit < MAX_UNIX_SECONDS);
  if (perSecond === undefined) return undefined;
  return { ms: Math.round((value / perSecond) * 1000), detail: undefined };
}

/** Rewrites the text as RFC 3339, whose parser rejects impossible dates. */
function parseWrittenTime(written: string): ParsedTime | undefined {
  const text = written.normalize('NFKC').toLowerCase().replaceAll(/\s+/g, ' ').replace(WEEKDAY, '');
  const date = DATES.map((pattern) => pattern.exec(text)).find((match) => match !== null);
  if (date === undefined) return undefined;
  const afterDate = text.slice(date[0].length);
  const time = TIME.exec(afterDate);
  const zone = ZONE.exec(afterDate.slice(time?.[0].length ?? 0));
  if (zone === null) return undefined;

  const { year = '', month = '', day = '' } = date.groups ?? {};
  const { hour = '0', minute = '00', second = '00', fraction = '0', half } = time?.groups ?? {};
  const { sign = '+', hours = '0', minutes = '00' } = zone.groups ?? {};
  if (half !== undefined && Number(hour) > 12) return undefined;
  const hour24 = half === undefined ? hour : (Number(hour) % 12) + (half === 'p' ? 12 : 0);
  const monthNumber = /^\d/.test(month)
    ? month
    : MONTHS.findIndex((name) => name.startsWith(month)) + 1;
  return parseAlertTime(
    `${year}-${pad(monthNumber)}-${pad(day)}T${pad(hour24)}:${minute}:${second}.${fraction}${sign}${pad(hours)}:${minutes}`,
  );
}

function pad(value: string | number): string {
  return String(value).padStart(2, '0');
}
