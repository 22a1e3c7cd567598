import { describe, expect, it, jest } from '@jest/globals';
import { localRfc3339, localTime, parseTimeRange } from './times.ts';

/** 09:00 in the local time zone. */
const NOW = new Date(2026, 2, 2, 9, 0);
const at = (...time: [number, number, number, number]): string =>
  new Date(2026, ...time).toISOString();
const range = (from?: string, to?: string): unknown => parseTimeRange({ from, to }, NOW.getTime());

describe('a time range', () => {
  it.each([
    ['2026-03-01T02:00:00Z', '2026-03-01T02:00:00.000Z'],
    ['2026-03-01T02:00:00+08:00', '2026-02-28T18:00:00.000Z'],
    ['2026-03-01 03:10:00 +01:00', '2026-03-01T02:10:00.000Z'],
    ['2026-03-01 02:00', at(2, 1, 2, 0)],
    ['2026-03-01', at(2, 1, 0, 0)],
    ['02:00', at(2, 2, 2, 0)],
    ['9:00', at(2, 2, 9, 0)],
    ['23:30', at(2, 1, 23, 30)],
    ['90m', at(2, 2, 7, 30)],
  ])('with --from=%j starts at %s', (from, expected) => {
    expect(range(from)).toEqual({ from: expected });
  });

  it('ends at the first matching time of day after its start', () => {
    expect(range('23:30', '02:00')).toEqual({ from: at(2, 1, 23, 30), to: at(2, 2, 2, 0) });
    expect(range('2026-02-01 23:30', '02:00')).toMatchObject({ to: at(1, 2, 2, 0) });
    expect(range('2026-02-01 01:55', '02:10')).toMatchObject({ to: at(1, 1, 2, 10) });
    expect(range('08:55', '09:05')).toEqual({ from: at(2, 2, 8, 55), to: at(2, 2, 9, 5) });
    expect(range(undefined, '02:00')).toEqual({ to: at(2, 2, 2, 0) });
  });

  it.each([
    'yesterday',
    '',
    '25:00',
    '2026-13-01',
    '12',
    '2026-03-01T02',
    '-1h',
    '9999y',
    '2026-04-31',
    '2026-02-29 02:00',
    '2026-04-31T02:00:00Z',
  ])('is rejected with the accepted formats when it begins at %j', (from) => {
    expect(() => range(from)).toThrow(
      /^invalid --from ".*": expected a valid time such as 2026-.*12h$/,
    );
  });

  it('does not end before it begins', () => {
    expect(() => range('1h', '2h')).toThrow('--to is before --from');
  });
});

it('localTime prints the local time with its offset', () => {
  const instant = '2026-03-01T02:00:04.500Z';
  const text = localTime(instant);
  expect(text).toMatch(/^2026-0[23]-\d\d \d\d:\d\d:04 [+-]\d\d:\d\d$/);
  expect(range(text)).toEqual({ from: '2026-03-01T02:00:04.000Z' });
  const [date, time, zone] = text.split(' ');
  expect(Date.parse(`${date}T${time}${zone}`)).toBe(Date.parse(instant) - 500);
});

it.each([
  [0, '2026-03-01T02:00:04.500Z'],
  [-480, '2026-03-01T10:00:04.500+08:00'],
  [210, '2026-02-28T22:30:04.500-03:30'],
])('localRfc3339 prints a single word at a zone offset of %i minutes', (offset, expected) => {
  const spy = jest.spyOn(Date.prototype, 'getTimezoneOffset').mockReturnValue(offset);
  const text = localRfc3339('2026-03-01T02:00:04.500Z');
  spy.mockRestore();
  expect(text).toBe(expected);
});
