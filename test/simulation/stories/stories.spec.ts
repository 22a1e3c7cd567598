import { expect, it } from '@jest/globals';
import { run } from '../testing.ts';
import { storyPlans } from './story-plans.ts';

/** About two minutes of CPU time in all. */
const PLANS_PER_DEPLOYMENT = 2;

it.each([...storyPlans(PLANS_PER_DEPLOYMENT)])(
  'story plan %s has no violation',
  async (_, plan) => {
    const { violations, observations } = await run(plan);
    expect(violations).toEqual([]);
    expect(observations.deliveries).not.toEqual([]);
  },
);
