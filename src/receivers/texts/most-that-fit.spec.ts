import { describe, expect, it } from '@jest/globals';
import { fc } from '../../base/testing/properties.ts';
import { mostThatFit } from './most-that-fit.ts';

describe('mostThatFit', () => {
  it('finds the largest count below the total for any limit', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: 5000 }), fc.nat(6000), (total, limit) => {
        const found = mostThatFit(
          total,
          (count) => count,
          (count) => count <= limit,
        );
        const most = Math.min(limit, total - 1);
        expect(found).toEqual(most === 0 ? undefined : { value: most, count: most });
      }),
      { seed: 7, numRuns: 300 },
    );
  });

  it('does work in proportion to the result, not the total', () => {
    let made = 0;
    mostThatFit(
      100_000,
      (count) => {
        made += count;
        return count;
      },
      (count) => count <= 40,
    );
    expect(made).toBeLessThan(500);
  });
});
