import { describe, expect, it } from '@jest/globals';
import { failureOf, SEEDS } from './testing.ts';

// gossip-seeds.spec.ts and database-seeds.spec.ts have the first 25 seeds.
describe.each([
  ['gossip', false],
  ['a database', true],
])('keeps the contracts with %s,', (_, database) => {
  it.each(SEEDS.slice(25))('seed %i', async (seed) => {
    expect(await failureOf(seed, database)).toBe('');
  });
});
