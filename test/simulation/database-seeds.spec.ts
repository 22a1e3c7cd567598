import { expect, it } from '@jest/globals';
import { failureOf, SEEDS } from './testing.ts';

// extended-seeds.spec.ts has the other seeds.
it.each(SEEDS.slice(0, 10))('keeps the contracts with a database, seed %i', async (seed) => {
  expect(await failureOf(seed, true)).toBe('');
});
