import { expect, it } from '@jest/globals';
import { databaseZone } from '../../go/zones/zones.ts';
import { monthPeriod } from './month-period.ts';

/** It is already January in Shanghai. */
const NOW_MS = Date.parse('2026-12-31T17:00:00Z');

it.each([
  ['last', 'UTC', '2026-11-01T00:00Z', '2026-12-01T00:00Z'],
  ['last', 'Asia/Shanghai', '2026-12-01T00:00+08:00', '2027-01-01T00:00+08:00'],
  ['2026-03', 'Europe/Berlin', '2026-03-01T00:00+01:00', '2026-04-01T00:00+02:00'],
  // The clocks skip midnight on October 1.
  ['2023-10', 'America/Asuncion', '2023-10-01T01:00-03:00', '2023-11-01T00:00-03:00'],
])('the month %s in %s lasts from %s to %s', (month, zone, from, to) => {
  expect(monthPeriod(month, databaseZone(zone), NOW_MS)).toEqual({
    startsAtMs: Date.parse(from),
    endsAtMs: Date.parse(to),
  });
});
