import { expect, it } from '@jest/globals';
import { backupDuties, placeInWeek, weeksFrom } from './weeks.ts';

const SUNDAY_MS = Date.UTC(2027, 0, 3, 23);

it.each([
  [1, '2026-12-28'],
  [0, '2027-01-03'],
  [6, '2027-01-02'],
] as const)('starts the week on weekday %d', (firstDayOfWeek, date) => {
  expect(weeksFrom(SUNDAY_MS, 1, { zone: 'utc', firstDayOfWeek })[0]?.[0]?.date).toBe(date);
});

it('splits a shift between weeks, and omits the week at whose start it ends', () => {
  const shift = { startsAt: '2026-12-31T12:00:00Z', endsAt: '2027-01-11T00:00:00Z' };
  const weeks = weeksFrom(SUNDAY_MS, 3, { zone: 'utc', firstDayOfWeek: 1 });
  expect(weeks.map((week) => placeInWeek(week, shift))).toEqual([
    { left: '50%', width: '50%' },
    { left: '0%', width: '100%' },
    undefined,
  ]);
});

it('joins backup duty across a handover, but not across a break', () => {
  const bob = (startsAt: string): { startsAt: string; member: string } => ({
    startsAt,
    member: 'bob',
  });
  expect(
    backupDuties([
      { startsAt: '1', endsAt: '2', backups: [bob('1')] },
      { startsAt: '2', endsAt: '5', backups: [bob('2'), { startsAt: '3' }, bob('4')] },
    ]),
  ).toEqual([
    { ...bob('1'), endsAt: '3' },
    { ...bob('4'), endsAt: '5' },
  ]);
});
