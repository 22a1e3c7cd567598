import type { Language } from '../i18n/i18n.tsx';
import type { Preferences } from './preferences.ts';

export const MINUTE_MS = 60_000;
export const HOUR_MS = 60 * MINUTE_MS;
export const DAY_MS = 24 * HOUR_MS;

const UNITS: Readonly<Record<Language, readonly [string, string, string, string]>> = {
  en: ['d', 'h', 'm', 's'],
  zh: ['天', '小时', '分', '秒'],
};

/** Formats the two largest units: `3d 4h`, `12m`, `5s`. `brief` omits seconds after minutes. */
export function formatDuration(ms: number, language: Language, brief = false): string {
  const seconds = Math.max(0, Math.round(Math.abs(ms) / 1000));
  const amounts = [
    Math.floor(seconds / 86_400),
    Math.floor(seconds / 3600) % 24,
    Math.floor(seconds / 60) % 60,
    seconds % 60,
  ];
  const first = amounts.findIndex((amount) => amount > 0);
  if (first < 0) return `0${UNITS[language][3]}`;
  const parts = [first, first + 1]
    .filter((i) => (amounts[i] ?? 0) > 0)
    // Show seconds only below ten minutes.
    .filter((i) => i === first || i < 3 || (!brief && (amounts[2] ?? 0) < 10))
    .map((i) => `${amounts[i] ?? 0}${UNITS[language][i] ?? ''}`);
  return parts.join(' ');
}

/** Accepted unit spellings, in English and Chinese. */
const UNITS_MS: readonly (readonly [unit: RegExp, ms: number])[] = [
  [/^(w|wks?|weeks?|周|星期)$/, 7 * DAY_MS],
  [/^(d|days?|天|日)$/, DAY_MS],
  [/^(h|hrs?|hours?|小时|时)$/, HOUR_MS],
  [/^(m|mins?|minutes?|分|分钟)$/, MINUTE_MS],
  [/^(s|secs?|seconds?|秒|秒钟)$/, 1000],
];

/**
 * Parses `2h`, `1d12h`, `45 min` or `2 hours`. Undefined if invalid, zero, or 100 years or more.
 */
export function parseDuration(text: string): number | undefined {
  const compact = text.replaceAll(/\s+/g, '').toLowerCase();
  if (!/^(\d+(\.\d+)?\p{L}+)+$/u.test(compact)) return undefined;
  let ms = 0;
  for (const [, amount, word = ''] of compact.matchAll(/(\d+(?:\.\d+)?)(\p{L}+)/gu)) {
    const unit = UNITS_MS.find(([pattern]) => pattern.test(word));
    if (unit === undefined) return undefined;
    ms += Math.round(Number(amount) * unit[1]);
  }
  return ms > 0 && ms < 100 * 365 * DAY_MS ? ms : undefined;
}

type Zone = Preferences['zone'];

const formats = new Map<string, Intl.DateTimeFormat>();

/** Timestamps within this distance from now are shown without a date. */
const NEAR_HOURS_MS = 16 * HOUR_MS;

/** `05:10`, with the date if the timestamp is not near the current time. */
export function formatClock(
  at: string,
  { language, zone, nowMs }: { language: Language; zone: Zone; nowMs: number },
): string {
  const date = new Date(at);
  if (Number.isNaN(date.getTime())) return at;
  const isNear = Math.abs(date.getTime() - nowMs) < NEAR_HOURS_MS;
  return formatOf(isNear ? 'clock' : 'date', language, zone).format(date);
}

/** `05:10`. */
export function formatTimeOfDay(at: string, language: Language, zone: Zone): string {
  return formatOf('clock', language, zone).format(new Date(at));
}

/** `Mon 05:10`. */
export function formatWeekdayAndTime(at: string, language: Language, zone: Zone): string {
  return formatOf('weekdayClock', language, zone).format(new Date(at));
}

/** `Mon, 21 Dec, 05:10`. */
export function formatDayAndTime(
  at: string,
  language: Language,
  zone: Zone,
  withYear = false,
): string {
  return formatOf(withYear ? 'weekdayYear' : 'weekday', language, zone).format(new Date(at));
}

/** `Monday, 21 December`. */
export function formatDay(at: string, language: Language, zone: Zone): string {
  return formatOf('day', language, zone).format(new Date(at));
}

/**
 * Formats a date and time, with the year only if it is far from now. `full` includes year, seconds
 * and time zone.
 */
export function formatTimestamp(
  at: string | number,
  {
    language,
    zone,
    full = false,
    nowMs,
  }: { language: Language; zone: Zone; full?: boolean; nowMs: number },
): string {
  const date = new Date(at);
  if (Number.isNaN(date.getTime())) return String(at);
  const nearby = Math.abs(date.getTime() - nowMs) < 300 * DAY_MS;
  const kind = full ? 'full' : nearby ? 'near' : 'far';
  return formatOf(kind, language, zone).format(date);
}

const WEEKDAY = {
  weekday: 'short',
  month: 'short',
  day: 'numeric',
  hour: '2-digit',
  minute: '2-digit',
} as const;
const FORMAT_OPTIONS = {
  clock: { hour: '2-digit', minute: '2-digit' },
  weekdayClock: { weekday: 'short', hour: '2-digit', minute: '2-digit' },
  day: { weekday: 'long', month: 'long', day: 'numeric' },
  weekday: WEEKDAY,
  weekdayYear: { ...WEEKDAY, year: 'numeric' },
  date: { month: 'short', day: 'numeric', hour: '2-digit', minute: '2-digit' },
  near: { month: 'short', day: 'numeric', hour: '2-digit', minute: '2-digit', second: '2-digit' },
  far: { year: 'numeric', month: 'short', day: 'numeric', hour: '2-digit', minute: '2-digit' },
  full: {
    year: 'numeric',
    month: 'short',
    day: 'numeric',
    hour: '2-digit',
    minute: '2-digit',
    second: '2-digit',
    timeZoneName: 'short',
  },
} as const satisfies Readonly<Record<string, Intl.DateTimeFormatOptions>>;

function formatOf(
  kind: keyof typeof FORMAT_OPTIONS,
  language: Language,
  zone: Zone,
): Intl.DateTimeFormat {
  const key = `${kind} ${language} ${zone}`;
  const known = formats.get(key);
  if (known !== undefined) return known;
  const format = new Intl.DateTimeFormat(language === 'zh' ? 'zh-CN' : 'en-GB', {
    ...FORMAT_OPTIONS[kind],
    hourCycle: 'h23',
    ...(zone === 'utc' ? { timeZone: 'UTC' } : {}),
  });
  formats.set(key, format);
  return format;
}
