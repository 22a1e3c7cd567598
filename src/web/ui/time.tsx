import type { ReactElement } from 'react';
import { serverNow, useNow } from '../base/now.ts';
import { usePreferences } from '../base/preferences.ts';
import {
  formatClock,
  formatDay,
  formatDayAndTime,
  formatDuration,
  formatTimestamp,
  formatTimeOfDay,
} from '../base/time.ts';
import { useLanguage } from '../i18n/i18n.tsx';

/** A timestamp in the display time zone; the tooltip shows both local time and UTC. */
export function Time({ at }: { readonly at: string }): ReactElement {
  const language = useLanguage();
  const { zone } = usePreferences();
  const shown = formatTimestamp(at, { language, zone, nowMs: serverNow() });
  return (
    <time dateTime={at} title={useBothZones(at)} className="nowrap">
      {shown}
    </time>
  );
}

/** The time of day, with the date if it is not near the current time. */
export function ClockTime({ at }: { readonly at: string }): ReactElement {
  const language = useLanguage();
  const { zone } = usePreferences();
  const nowMs = useNow();
  return (
    <time dateTime={at} title={useBothZones(at)} className="nowrap">
      {formatClock(at, { language, zone, nowMs })}
    </time>
  );
}

/** The time of day, for rows under a date heading. */
export function TimeOfDay({ at }: { readonly at: string }): ReactElement {
  const language = useLanguage();
  const { zone } = usePreferences();
  return (
    <time dateTime={at} title={useBothZones(at)} className="nowrap">
      {formatTimeOfDay(at, language, zone)}
    </time>
  );
}

/** Weekday, date and time; only the time if it is on the same day as `after`. */
export function DayAndTime({
  at,
  after,
  withYear = false,
}: {
  readonly at: string;
  readonly after?: string;
  readonly withYear?: boolean;
}): ReactElement {
  const language = useLanguage();
  const { zone } = usePreferences();
  const isSameDay =
    after !== undefined && formatDay(at, language, zone) === formatDay(after, language, zone);
  return (
    <time dateTime={at} title={useBothZones(at)} className="nowrap">
      {isSameDay
        ? formatTimeOfDay(at, language, zone)
        : formatDayAndTime(at, language, zone, withYear)}
    </time>
  );
}

export function Day({ at }: { readonly at: string }): ReactElement {
  const language = useLanguage();
  const { zone } = usePreferences();
  return <>{formatDay(at, language, zone)}</>;
}

/** Like `ClockTime`, as a string for use in messages. */
export function useClockText(): (at: string) => string {
  const language = useLanguage();
  const { zone } = usePreferences();
  const nowMs = useNow();
  return (at) => formatClock(at, { language, zone, nowMs });
}

/** The live time since `at`. `brief` omits seconds after the first minute. */
export function Age({
  at,
  brief = false,
}: {
  readonly at: string;
  readonly brief?: boolean;
}): ReactElement {
  const language = useLanguage();
  const nowMs = useNow();
  return (
    <time dateTime={at} title={useBothZones(at)} className="nowrap">
      {formatDuration(Math.max(0, nowMs - Date.parse(at)), language, brief)}
    </time>
  );
}

/** The live time until `to`. */
export function Countdown({ to }: { readonly to: string }): ReactElement {
  const language = useLanguage();
  const nowMs = useNow();
  return (
    <time dateTime={to} title={useBothZones(to)} className="nowrap">
      {formatDuration(Math.max(0, Date.parse(to) - nowMs), language)}
    </time>
  );
}

function useBothZones(at: string): string {
  const language = useLanguage();
  const { zone } = usePreferences();
  const nowMs = Date.parse(at);
  const inZone = (z: 'local' | 'utc'): string =>
    formatTimestamp(at, { language, zone: z, full: true, nowMs });
  return zone === 'local'
    ? `${inZone('utc')}\n${inZone('local')}`
    : `${inZone('local')}\n${inZone('utc')}`;
}
