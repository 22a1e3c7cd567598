import { expect, it } from '@jest/globals';
import { mergePeriods, type Period } from './firing-periods.ts';

const period = (startsMs: number, endsMs?: number): Period => ({ startsMs, endsMs });

it.each([
  ['merges overlapping periods', [period(2, 6), period(1, 5)], [period(1, 6)]],
  ['separates adjacent periods', [period(1, 5), period(5)], [period(1, 5), period(5)]],
  [
    'merges an empty period with one of the same start',
    [period(1, 1), period(1, 5)],
    [period(1, 5)],
  ],
])('mergePeriods %s', (_title, periods, expected) => {
  expect(mergePeriods(periods)).toEqual(expected);
});
