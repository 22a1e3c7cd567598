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

const original = generatePlan(1, { only: [] });
const outcomeOf = (plan: Plan, violations: readonly Finding[] = []) =>
  ({ observations: { plan }, violations, tolerated: [] }) as unknown as Outcome;
const pass = (plan: Plan) => Promise.resolve(outcomeOf(plan));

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
  it('is reported separately, and does not fail the run', async () => {
    const comparison = new Comparison('old', pass, pass);
    const newer = outcomeOf(original, [{ ...LOST, message: 'no page' }]);
    expect(await comparison.add('seed-1', newer)).toBe(false);
    expect((await comparison.report(false).next()).value).toBe(
      '\n=== not in old, but depends on latencies\nseed-1: lost firing, without a fault\n!! 00:01.000 lost: no page',
    );
  });
});

describe('an error of the older revision', () => {
  const comparisonWith = (message: string) =>
    new Comparison('old', () => Promise.reject(new Error(message)), pass);

  it('skips and names the plan if it is a busy loop', async () => {
    const comparison = comparisonWith('busy loop: time stands still at 5 ms');
    expect(await comparison.add('seed-1', outcomeOf(original))).toBe(false);
    expect((await comparison.report(false).next()).value).toBe(
      '\n=== not compared, because of a busy loop in old: seed-1',
    );
  });

  it('ends the comparison otherwise', async () => {
    const added = comparisonWith('missing export').add('seed-1', outcomeOf(original));
    await expect(added).rejects.toThrow('missing export');
  });
});
