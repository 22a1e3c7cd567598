import { expect, it } from '@jest/globals';
import { KnownFailures } from '../baseline/known-failures.ts';
import { run } from '../testing.ts';
import { storyPlans } from './story-plans.ts';

/** About two minutes of CPU time in all. */
const PLANS_PER_DEPLOYMENT = 2;

const known = new KnownFailures();

it.each([...storyPlans(PLANS_PER_DEPLOYMENT)])(
  'story plan %s has only its known violations',
  async (name, plan) => {
    const { violations, observations } = await run(plan);
    expect(known.check(name, violations)).toBeUndefined();
    expect(observations.deliveries).not.toEqual([]);
  },
);
