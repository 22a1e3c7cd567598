import { describe, expect, it } from '@jest/globals';
import { parseWorkingHours } from '../../contract/review-options.ts';
import { databaseZone } from '../../go/zones/zones.ts';
import { Calendar, dateOfDay } from './calendar.ts';

describe('Calendar', () => {
  const hours = { weekdays: [0], fromMinute: 9 * 60, toMinute: 18 * 60 };
  const calendar = new Calendar(databaseZone('Europe/Berlin'), hours);

  it.each([
    ['2026-03-28T12:00:00Z', '2026-03-28', false],
    ['2026-03-28T23:00:00Z', '2026-03-29', false],
    ['2026-03-29T06:59:59Z', '2026-03-29', false],
    ['2026-03-29T07:00:00Z', '2026-03-29', true],
    ['2026-03-29T16:00:00Z', '2026-03-29', false],
    ['2026-03-29T22:00:00Z', '2026-03-30', false],
  ])('places %s across a daylight saving change', (at, date, isWorkingTime) => {
    expect(dateOfDay(calendar.dayOf(Date.parse(at)))).toBe(date);
    expect(calendar.isWorkingTime(Date.parse(at))).toBe(isWorkingTime);
  });
});

describe('parseWorkingHours', () => {
  it('accepts a range of days that wraps', () => {
    expect(parseWorkingHours('Sat-Mon 08:30-24:00')).toEqual({
      weekdays: [6, 0, 1],
      fromMinute: 510,
      toMinute: 1440,
    });
  });

  it('accepts a night shift, which belongs to the day on which it starts', () => {
    const hours = parseWorkingHours('mon-fri 22:00-06:00');
    const calendar = hours && new Calendar(databaseZone('UTC'), hours);
    // 2 March is a Monday.
    const working = ['02T22:00', '03T05:59', '07T05:59'];
    const off = ['02T05:00', '02T21:59', '03T06:00', '07T22:00'];
    const isWorking = (at: string) => calendar?.isWorkingTime(Date.parse(`2026-03-${at}:00Z`));
    expect([...working, ...off].filter(isWorking)).toEqual(working);
  });

  it.each([
    '',
    'mon-fri',
    'mon-foo 09:00-18:00',
    'mon-fri 09:00-09:00',
    'mon-fri 24:00-09:00',
    'mon-fri 09:00-24:01',
  ])('rejects "%s"', (text) => expect(parseWorkingHours(text)).toBeUndefined());
});
