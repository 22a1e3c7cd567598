import { describe, expect, it } from '@jest/globals';
import { parseDaysOfMonth, parseMinute, parseMonths, parseWeekdays, parseYears } from './ranges.ts';

const PARSERS = {
  weekdays: parseWeekdays,
  days_of_month: parseDaysOfMonth,
  months: parseMonths,
  years: parseYears,
};

describe('a range', () => {
  it.each<[keyof typeof PARSERS, text: string, begin: number, end: number]>([
    ['weekdays', 'sunday', 0, 0],
    ['weekdays', 'Monday:FRIDAY', 1, 5],
    ['weekdays', 'friday:monday', 5, 1],
    ['days_of_month', '1', 1, 1],
    ['days_of_month', '1:31', 1, 31],
    ['days_of_month', '-3:-1', -3, -1],
    ['days_of_month', '20:-1', 20, -1],
    ['days_of_month', '+1', 1, 1],
    ['months', 'january', 1, 1],
    ['months', 'march:5', 3, 5],
    ['months', 'november:february', 11, 2],
    ['months', '13', 13, 13],
    ['years', '2024:2026', 2024, 2026],
    ['years', '-1', -1, -1],
  ])('of %s can be %s', (field, text, begin, end) => {
    expect(PARSERS[field](text)).toEqual({ begin, end });
  });

  it.each<[keyof typeof PARSERS, text: string, message: string]>([
    ['weekdays', '1', '1 is not a valid weekday'],
    ['weekdays', 'monday:', ' is not a valid weekday'],
    ['weekdays', 'a:b:c', "couldn't parse range a:b:c, invalid format"],
    ['days_of_month', '0', '0 is not a valid day of the month: out of range'],
    ['days_of_month', '-32', '-32 is not a valid day of the month: out of range'],
    ['days_of_month', '1:32', '32 is not a valid day of the month: out of range'],
    ['days_of_month', '-3:5', 'end day must be negative if start day is negative'],
    ['days_of_month', '31:-1', 'end day -1 is always before start day 31'],
    ['days_of_month', '-1:-3', 'end day -3 is always before start day -1'],
    ['days_of_month', 'x', 'strconv.Atoi: parsing "x": invalid syntax'],
    ['months', 'jan', 'jan is not a valid month'],
    ['months', '13:2', 'end month 2 is before start month 13'],
    ['years', '2024:2020', 'end year 2020 is before start year 2024'],
  ])('of %s cannot be %s', (field, text, message) => {
    expect(() => PARSERS[field](text)).toThrow(message);
  });
});

describe('a time of day', () => {
  it.each([
    ['00:00', 0],
    ['09:30', 570],
    ['23:59', 1439],
    ['24:00', 1440],
  ])('can be %s', (text, minute) => {
    expect(parseMinute(text)).toBe(minute);
  });

  it.each(['9:00', '24:01', '12:60', '12', '', '12:30:00', ' 12:30'])('cannot be %j', (text) => {
    expect(() => parseMinute(text)).toThrow(`couldn't parse timestamp ${text}, invalid format`);
  });
});
