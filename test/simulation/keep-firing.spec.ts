import { expect, it } from '@jest/globals';
import { NO_OVERRIDES } from './mutations.ts';
import { generatePlan } from './plan/generate.ts';
import { failureOf, run } from './testing.ts';

it.each([
  [1, false],
  [3, true],
])('keeps the contracts with keep_firing, seed %i, database %s', async (seed, database) => {
  expect(await failureOf(seed, database, ['keep-firing'])).toBe('');
});

it('changes nothing else in the plan of a seed', () => {
  const { settings, ...plan } = generatePlan(1, { with: ['keep-firing'] });
  const { keepFiringMs, ...others } = settings;
  expect(keepFiringMs).toBeGreaterThan(0);
  expect({ ...plan, settings: others }).toEqual(generatePlan(1));
});

it('notices a server that resolves an alert too early', async () => {
  const plan = generatePlan(1, { only: ['single-server', 'refiring', 'keep-firing'] });
  const { violations } = await run(plan, {
    ...NO_OVERRIDES,
    settings: () => ({ keepFiringMs: 1 }),
  });
  expect(violations.map(({ kind }) => kind)).toContain('falsely resolved');
});
