import { describe, expect, it } from '@jest/globals';
import type { Finding } from '../oracle/finding.ts';
import { generatePlan } from '../plan/generate.ts';
import type { Plan } from '../plan/plan.ts';
import type { Outcome } from '../scenario.ts';
import { Comparison, findingsOnlyIn } from './comparison.ts';

const LOST: Finding = {
  kind: 'lost',
  status: 'firing',
  id: 'Story/s0/i0',
  atMs: 1000,
  message: '',
};

describe('a finding of the newer revision', () => {
  it.each<[string, Partial<Finding>, Partial<Finding>]>([
    ['has only moved', { atMs: 9000 }, {}],
    ['concerns another alert of the story', { id: 'Story/s0/i1' }, {}],
    ['is late instead of lost', { kind: 'late' }, {}],
  ])('is no regression if it %s', (_, newer, older) => {
    expect(findingsOnlyIn([{ ...LOST, ...newer }], [{ ...LOST, ...older }])).toEqual([]);
  });

  it.each<[string, Partial<Finding>]>([
    ['in another story', { id: 'Story/s1/i0' }],
    ['of another kind', { kind: 'duplicate' }],
    ['for the resolution', { status: 'resolved' }],
    ['only as late', { kind: 'late' }],
  ])('is a regression if the older revision has one %s', (_, older) => {
    expect(findingsOnlyIn([LOST], [{ ...LOST, ...older }])).toEqual([LOST]);
  });
});

describe('a violation that other latencies do not reproduce', () => {
  const original = generatePlan(1, { only: [] });
  const outcomeOf = (plan: Plan, violations: readonly Finding[] = []) =>
    ({ observations: { plan }, violations, tolerated: [] }) as unknown as Outcome;
  const pass = (plan: Plan) => Promise.resolve(outcomeOf(plan));

  it('is reported separately, and does not fail the run', async () => {
    const comparison = new Comparison('old', pass, pass);
    const newer = outcomeOf(original, [{ ...LOST, message: 'no page' }]);
    expect(await comparison.add('seed-1', newer)).toBe(false);
    expect((await comparison.report(false).next()).value).toBe(
      '\n=== not in old, but depends on latencies\nseed-1: lost firing, without a fault\n!! 00:01.000 lost: no page',
    );
  });
});
