import { expect, it } from '@jest/globals';
import { fc } from './testing/properties.ts';
import { firstInSteps, sortedInSteps } from './sort-in-steps.ts';
import { resultOf } from './testing/run-steps.ts';

it('sorts stably, like Array.prototype.toSorted', async () => {
  const compare = (a: readonly number[], b: readonly number[]): number => (a[0] ?? 0) - (b[0] ?? 0);
  await fc.assert(
    fc.property(fc.nat({ max: 4000 }), fc.nat(), (length, seed) => {
      const items = Array.from({ length }, (_, i) => [(i * (seed | 1)) % 97, i]);
      expect(resultOf(sortedInSteps(items, compare))).toEqual(items.toSorted(compare));
    }),
    { numRuns: 50 },
  );
});

it('selects the first items of the stable order', async () => {
  const compare = (a: readonly number[], b: readonly number[]): number => (a[0] ?? 0) - (b[0] ?? 0);
  await fc.assert(
    fc.property(fc.array(fc.nat(9), { size: 'medium' }), fc.nat(8), (keys, count) => {
      const items = keys.map((key, i) => [key, i]);
      const expected = items.toSorted(compare).slice(0, count);
      expect(resultOf(firstInSteps(items, count, compare))).toEqual(expected);
    }),
  );
});

it('selects a few of many items with about one comparison each', () => {
  const items = Array.from({ length: 10_000 }, (_, i) => ((i + 1) * 7919) % 10_007);
  let comparisons = 0;
  const compare = (a: number, b: number): number => {
    comparisons++;
    return a - b;
  };
  resultOf(firstInSteps(items, 3, compare));
  expect(comparisons).toBeLessThan(1.1 * items.length);
});
