import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from '@jest/globals';
import { MUTATIONS } from './mutations.ts';
import { generatePlan } from './plan/generate.ts';
import type { Plan } from './plan/plan.ts';
import { decodePlan, encodePlan } from './plan/saved-plan.ts';
import { shrink } from './shrink.ts';
import { run } from './testing.ts';

const PLANS = new URL('plans/', import.meta.url);

function savedPlan(path: string): Plan {
  return decodePlan(readFileSync(new URL(path, PLANS), 'utf8'));
}

describe('a saved plan', () => {
  const files = readdirSync(PLANS).filter((name) => name.endsWith('.json'));

  it.each(files)('%s has no violation', async (file) => {
    const { violations, observations } = await run(savedPlan(file));
    expect(violations).toEqual([]);
    expect(observations.deliveries).not.toEqual([]);
  });
});

describe('an open failure', () => {
  const kinds: Readonly<Record<string, string>> = {
    'alert-fires-again-just-before-its-peers-flush.json': 'duplicate',
    'backdated-alert-joins-a-postponed-flush.json': 'early escalation',
    'follower-pages-a-short-firing-and-reboots.json': 'lost',
    'group-between-flushes-misses-a-turn.json': 'late',
    'held-alert-is-resent-to-an-empty-replica.json': 'duplicate',
    'restart-holds-the-end-of-a-muted-group.json': 'lost',
    'resumed-replica-takes-a-turn-without-a-waiting-group.json': 'late',
    'route-edit-during-a-hold.json': 'early escalation',
    'slow-digest-is-missing-from-the-timeline.json': 'timeline denies a delivery',
    'source-recovers-across-a-partition-with-skewed-clocks.json': 'lost',
  };

  // When one of these passes, move its plan to the regression tests.
  it.each(readdirSync(new URL('open/', PLANS)))('%s has only its violations', async (file) => {
    const { violations } = await run(savedPlan(`open/${file}`));
    expect(new Set(violations.map(({ kind }) => kind))).toEqual(new Set([kinds[file]]));
  });
});

describe('the oracle', () => {
  it.each(MUTATIONS)('reports $detectedAs if $name', async ({ name, overrides, detectedAs }) => {
    const plan = savedPlan(`mutations/${name.replaceAll(/[^a-z]+/g, '-')}.json`);
    expect((await run(plan)).violations).toEqual([]);
    const { violations } = await run(plan, overrides);
    expect(violations.map(({ kind }) => kind)).toContain(detectedAs);
  });
});

describe('a plan', () => {
  it.each([false, true])('has the same events after it is saved, database %s', async (database) => {
    const plan = generatePlan(2, { database, only: ['sources', 'crashes', 'partitions'] });
    const [original, saved] = [await run(plan), await run(decodePlan(encodePlan(plan)))];
    expect(saved.timeline.events).toEqual(original.timeline.events);
  });

  it('is reduced to what its violation needs', async () => {
    const { overrides } =
      MUTATIONS.find(({ name }) => name === 'a failed send counts as sent') ?? {};
    const only = ['single-server', 'sources', 'crashes'] as const;
    const runMutated = (plan: Plan) => run(plan, overrides);
    const outage = { kind: 'receiver fails', atMs: 30_000, forMs: 200_000 } as const;
    const plan = { ...generatePlan(1, { only }), faults: [outage] };
    expect(plan.disruptions).not.toEqual([]);
    const reduced = await shrink(await runMutated(plan), runMutated);
    const { faults, disruptions } = reduced.observations.plan;
    expect(faults.map(({ kind }) => kind)).toEqual(['receiver fails']);
    expect(disruptions).toEqual([]);
    expect(reduced.violations).not.toEqual([]);
  });
});
