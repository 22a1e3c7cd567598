import { toTimestamp } from '../base/time-format.ts';
import { parseTimestamp } from '../base/timestamp.ts';
import { localTimeOf } from '../base/zones/local-time.ts';
import type { Location } from '../base/zones/location.ts';
import type {
  OverrideView,
  ScheduleView,
  ShiftCheckView,
  ShiftView,
} from '../contract/schedules.ts';
import { printable } from './text.ts';
import { localTime } from './times.ts';

/** A summary line, then one line per override and check. */
export function formatSchedule(schedule: ScheduleView): string {
  const { name, until, next, overrides, checks = [] } = schedule;
  const summary = [
    `${name}: ${formatMember(schedule)}`,
    ...(until === undefined ? [] : [` until ${localTime(until)}`]),
    ...(next === undefined ? [] : [`, backup ${next}`]),
  ].join('');
  const lines = [
    ...overrides.map(formatOverride),
    ...checks.map(
      ({ member, startsAt, check }) =>
        `shift of ${member} from ${localTime(startsAt)}: ${formatCheck(check)}`,
    ),
  ].map((line) => `  ${printable(line)}\n`);
  return `${printable(summary)}\n${lines.join('')}`;
}

function formatOverride(override: OverrideView): string {
  const { id, member, replaces, createdBy, comment, ignored } = override;
  return [
    `override ${id}: ${member}`,
    replaces === undefined ? '' : ` replaces ${replaces}`,
    ` ${formatPeriod(override)}`,
    ignored === true ? ' (ignored: not a member)' : '',
    createdBy === '' ? '' : `, by ${createdBy}`,
    comment === '' ? '' : `: ${comment}`,
  ].join('');
}

/** Repeats the period in the schedule's time zone if that differs from the local one. */
export function formatSaved(schedule: string, override: OverrideView, zone: Location): string {
  const { member, replaces, startsAt, endsAt } = override;
  const duty = replaces === undefined ? 'is on call for' : `replaces ${replaces} in`;
  const line = `${printable(`${member} ${duty} ${schedule}`)} ${formatPeriod(override)}\n`;
  const inZone = (at: string): string =>
    toTimestamp(localTimeOf(parseTimestamp(at) ?? NaN, zone))
      .slice(0, 19)
      .replace('T', ' ');
  if ([startsAt, endsAt].every((at) => localTime(at).startsWith(inZone(at)))) return line;
  return `${line}  in the schedule's time zone, ${zone.name}: from ${inZone(startsAt)} until ${inZone(endsAt)}\n`;
}

export function formatShift(shift: ShiftView): string {
  const start = localTime(shift.startsAt);
  const end = shift.continues === true ? 'later'.padEnd(start.length) : localTime(shift.endsAt);
  const backups = (shift.backups ?? []).map(({ startsAt, member = 'nobody' }, index) =>
    index === 0 ? `backup ${member}` : `then ${member} from ${localTime(startsAt)}`,
  );
  const checks = shift.check === undefined ? [] : [formatCheck(shift.check)];
  return `${start}  ${end}  ${printable([formatMember(shift), ...backups, ...checks].join(', '))}\n`;
}

function formatCheck({ status, deadline, confirmation }: ShiftCheckView): string {
  if (confirmation !== undefined)
    return `confirmed by ${confirmation.by} (${confirmation.via}) at ${localTime(confirmation.at)}`;
  return `check ${status === 'overdue' ? 'overdue since' : 'pending until'} ${localTime(deadline)}`;
}

function formatPeriod({ startsAt, endsAt }: OverrideView): string {
  return `from ${localTime(startsAt)} until ${localTime(endsAt)}`;
}

function formatMember({ member, unreachable, override, replaces }: Partial<ShiftView>): string {
  if (unreachable !== undefined) return `nobody on call (${unreachable} is unreachable)`;
  if (member === undefined) return 'nobody on call';
  if (replaces !== undefined) return `${member} (replaces ${replaces})`;
  return override === undefined ? member : `${member} (override)`;
}
