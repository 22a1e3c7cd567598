import { describe, expect, it } from '@jest/globals';
import type { FindingKind } from './oracle/finding.ts';
import { generatePlan } from './plan/generate.ts';
import { savedPlan, savedPlanNames } from './saved-plans.ts';
import { failureOf, run, SEEDS } from './testing.ts';

/** The seeds that show a fault of `plans/open/`, by transport. Each must have only that kind of violation. */
const OPEN_FAILURES: Readonly<Record<string, FindingKind>> = {
  // alert-fires-again-just-before-its-peers-flush
  'a database 75': 'duplicate',
};

// gossip-seeds.spec.ts and database-seeds.spec.ts have the first 10 seeds.
describe.each([
  ['gossip', false],
  ['a database', true],
])('keeps the contracts with %s,', (transport, database) => {
  it.each(SEEDS.slice(10))('seed %i', async (seed) => {
    const open = OPEN_FAILURES[`${transport} ${seed}`];
    if (open === undefined) {
      expect(await failureOf(seed, database)).toBe('');
      return;
    }
    const { violations } = await run(generatePlan(seed, { database }));
    expect(new Set(violations.map(({ kind }) => kind))).toEqual(new Set([open]));
  });
});

// A race may need these latencies. plans.spec.ts has steady ones.
it.each(savedPlanNames())('%s has no violation with random latencies', async (name) => {
  expect((await run(savedPlan(name))).violations).toEqual([]);
});
