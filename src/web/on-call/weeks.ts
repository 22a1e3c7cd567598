import type { ShiftView } from '../../contract/schedules.ts';
import type { Preferences } from '../base/preferences.ts';
import { DAY_MS } from '../base/time.ts';
import { fromParts, partsOf } from '../base/zoned.ts';

export type Period = Pick<ShiftView, 'startsAt' | 'endsAt' | 'continues'>;

/** A day in the display time zone. It has 23 or 25 hours when the clocks change. */
interface CalendarDay {
  /** Such as `2027-03-28`. */
  readonly date: string;
  readonly startMs: number;
  readonly endMs: number;
}

export type Week = readonly CalendarDay[];

/** The first week contains `atMs`. */
export function weeksFrom(
  atMs: number,
  count: number,
  { zone, firstDayOfWeek }: Pick<Preferences, 'zone' | 'firstDayOfWeek'>,
): readonly Week[] {
  const today = new Date(partsOf(atMs, zone).day);
  const daysBefore = (today.getUTCDay() - firstDayOfWeek + 7) % 7;
  const dateOf = (index: number): string =>
    partsOf(today.getTime() + (index - daysBefore) * DAY_MS, 'utc').day;
  const dayOf = (index: number): CalendarDay => ({
    date: dateOf(index),
    startMs: fromParts(dateOf(index), '00:00', zone),
    endMs: fromParts(dateOf(index + 1), '00:00', zone),
  });
  return Array.from({ length: count }, (_, week) =>
    [0, 1, 2, 3, 4, 5, 6].map((day) => dayOf(week * 7 + day)),
  );
}

/** The part of a period within a week, as CSS percentages. Undefined if there is none. */
export function placeInWeek(
  week: Week,
  { startsAt, endsAt }: Period,
): { readonly left: string; readonly width: string } | undefined {
  const [start, end] = [percentOf(week, Date.parse(startsAt)), percentOf(week, Date.parse(endsAt))];
  return end > start ? { left: `${start}%`, width: `${end - start}%` } : undefined;
}

function percentOf(week: Week, atMs: number): number {
  let days = 0;
  for (const { startMs, endMs } of week)
    days += Math.min(1, Math.max(0, (atMs - startMs) / (endMs - startMs)));
  return (days / week.length) * 100;
}

export interface BackupDuty extends Period {
  readonly member: string;
}

/** Joins the duty of a member who stays the backup across a handover. */
export function backupDuties(shifts: readonly ShiftView[]): readonly BackupDuty[] {
  const duties: BackupDuty[] = [];
  for (const { backups = [], endsAt, continues } of shifts)
    for (const [index, { member, startsAt }] of backups.entries()) {
      if (member === undefined) continue;
      const next = backups[index + 1];
      const end = next ? { endsAt: next.startsAt } : { endsAt, ...(continues && { continues }) };
      const last = duties.at(-1);
      if (last?.member === member && last.endsAt === startsAt)
        duties[duties.length - 1] = { ...last, ...end };
      else duties.push({ member, startsAt, ...end });
    }
  return duties;
}
