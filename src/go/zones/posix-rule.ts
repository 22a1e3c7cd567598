import { civilDate, dayNumber } from '../../base/time/calendar.ts';
import type { ZoneAt } from './location.ts';

const DAY_SECONDS = 86_400;
const NAME = '([A-Za-z]{3,}|<[^>]+>)';
const TIME = '[-+]?\\d{1,3}(?::\\d\\d){0,2}';
const DAY = `(M\\d+\\.\\d\\.\\d|J\\d+|\\d+)(?:/(${TIME}))?`;
const RULE = new RegExp(`^${NAME}(${TIME})(?:${NAME}(${TIME})?,${DAY},${DAY})?$`);

/** A yearly daylight saving transition: the day in POSIX notation, and seconds since midnight. */
interface Transition {
  readonly day: string;
  readonly seconds: number;
}

/**
 * A POSIX TZ rule (`CET-1CEST,M3.5.0,M10.5.0/3`). It applies after the last transition in a zone
 * file.
 */
export interface PosixRule {
  readonly standard: ZoneAt;
  readonly summer:
    { readonly zone: ZoneAt; readonly from: Transition; readonly to: Transition } | undefined;
}

/** Undefined if the rule is malformed. */
export function parsePosixRule(text: string): PosixRule | undefined {
  const parts = RULE.exec(text);
  if (parts === null) return undefined;
  const [, name = '', offset = '', summerName, summerOffset, from = '', fromTime, to = '', toTime] =
    parts;
  // POSIX offsets are positive west of UTC.
  const offsetSeconds = 0 - secondsOf(offset);
  const standard = { abbreviation: stripBrackets(name), offsetSeconds, isDst: false };
  if (summerName === undefined) return { standard, summer: undefined };
  const zone = {
    abbreviation: stripBrackets(summerName),
    offsetSeconds: summerOffset === undefined ? offsetSeconds + 3600 : 0 - secondsOf(summerOffset),
    isDst: true,
  };
  const at = (day: string, time = '2'): Transition => ({ day, seconds: secondsOf(time) });
  return { standard, summer: { zone, from: at(from, fromTime), to: at(to, toTime) } };
}

export function zoneByRule({ standard, summer }: PosixRule, unixSeconds: number): ZoneAt {
  if (summer === undefined) return standard;
  const { year } = civilDate(Math.floor(unixSeconds / DAY_SECONDS));
  const from = transitionTime(summer.from, year) - standard.offsetSeconds;
  const to = transitionTime(summer.to, year) - summer.zone.offsetSeconds;
  // In the southern hemisphere, daylight saving time spans the new year.
  const isSummer =
    from < to ? unixSeconds >= from && unixSeconds < to : unixSeconds >= from || unixSeconds < to;
  return isSummer ? summer.zone : standard;
}

/** The time of a transition in `year`, in seconds of the local time in effect before it. */
function transitionTime({ day, seconds }: Transition, year: number): number {
  return dayOf(day, year) * DAY_SECONDS + seconds;
}

/** `M3.5.0`: the last Sunday of March; `J60`: always March 1; `59`: the 60th day of the year. */
function dayOf(day: string, year: number): number {
  const newYear = dayNumber(year, 1, 1);
  if (!day.startsWith('M')) {
    const number = Number(day.replace('J', ''));
    if (!day.startsWith('J')) return newYear + number;
    const isAfterLeapDay = number >= 60 && dayNumber(year, 3, 1) - newYear === 60;
    return newYear + number - (isAfterLeapDay ? 0 : 1);
  }
  const [month = 1, week = 1, weekday = 0] = day.slice(1).split('.').map(Number);
  const first = dayNumber(year, month, 1);
  const next = month === 12 ? dayNumber(year + 1, 1, 1) : dayNumber(year, month + 1, 1);
  // The first of January 1970 was a Thursday.
  const firstWeekday = (((first + 4) % 7) + 7) % 7;
  const found = first + ((weekday - firstWeekday + 7) % 7) + (week - 1) * 7;
  return found < next ? found : found - 7;
}

function secondsOf(time: string): number {
  const [hours = 0, minutes = 0, seconds = 0] = time.replace(/^[-+]/, '').split(':').map(Number);
  const total = hours * 3600 + minutes * 60 + seconds;
  return time.startsWith('-') ? -total : total;
}

function stripBrackets(name: string): string {
  return name.replace(/^<|>$/g, '');
}
