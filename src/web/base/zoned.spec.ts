import { describe, expect, it } from '@jest/globals';
import { fromParts, partsOf, parseParts } from './zoned.ts';

describe('days and times of the calendar', () => {
  it.each(['local', 'utc'] as const)('round-trip in %s', (zone) => {
    const ms = Date.UTC(2026, 2, 29, 23, 45);
    const { day, time } = partsOf(ms, zone);
    expect(fromParts(day, time, zone)).toBe(ms);
  });

  it('are parsed from the values of inputs', () => {
    expect(parseParts({ day: '2026-03-01', time: '10:00' }, 'utc')).toBe(Date.UTC(2026, 2, 1, 10));
  });

  it.each([
    ['', '10:00'],
    ['2026-03-01', ''],
    ['0202-03-01', '10:00'],
    ['2026-02-30', '10:00'],
    ['2026-03-01', '25:00'],
  ])('are rejected if incomplete or invalid: %j, %j', (day, time) => {
    expect(parseParts({ day, time }, 'utc')).toBeUndefined();
  });

  it('use UTC when it is the display time zone', () => {
    expect(partsOf(Date.UTC(2026, 0, 2, 3, 4), 'utc')).toEqual({
      day: '2026-01-02',
      time: '03:04',
    });
  });
});
