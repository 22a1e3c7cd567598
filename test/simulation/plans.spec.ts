import { describe, expect, it } from '@jest/globals';
import { MUTATIONS, NO_OVERRIDES } from './mutations.ts';
import { generatePlan } from './plan/generate.ts';
import type { Plan } from './plan/plan.ts';
import { decodePlan, encodePlan } from './plan/saved-plan.ts';
import {
  savedPlan,
  savedPlanNames,
  savedSnapshot,
  snapshotNames,
  snapshotOf,
} from './saved-plans.ts';
import { shrink } from './shrink.ts';
import { run, runSteadily } from './testing.ts';

/** It has a violation only with the latencies of a steady run. The README has the cause. */
const FAILS_IF_STEADY = 'alert-fires-again-while-a-removed-group-waits';

// extended-seeds.spec.ts also runs each with the random latencies that it was found with.
describe('a saved plan', () => {
  it.each(savedPlanNames())('%s has its recorded requests, and no violation', async (name) => {
    const plan = savedPlan(name);
    const steady = await runSteadily(plan);
    const { violations } = name === FAILS_IF_STEADY ? await run(plan) : steady;
    expect(violations).toEqual([]);
    // A plan may have only rejected requests, but one without any request tests nothing.
    expect(savedSnapshot(name)).toMatch(/^ +[\d:.]+ +r\d/m);
    // If the change is intended, run `npm run snapshots`, and explain it in the commit message.
    expect(snapshotOf(steady.observations)).toBe(savedSnapshot(name));
  });

  it('keeps its requests with fewer commits, or more messages between its replicas', async () => {
    const name = 'acknowledgement-overtakes-a-new-alert';
    const plan = savedPlan(name);
    const faults = [{ kind: 'packet duplication', atMs: 0, forMs: Infinity, rate: 0.5 }] as const;
    const changed = await runSteadily({ ...plan, faults }, { ...NO_OVERRIDES, writesAhead: false });
    expect(snapshotOf(changed.observations)).toBe(savedSnapshot(name));
  });

  it('exists for every snapshot', () => {
    expect(snapshotNames()).toEqual(savedPlanNames());
  });
});

describe('an open failure', () => {
  const kinds: Readonly<Record<string, string>> = {
    'alert-fires-again-just-before-its-peers-flush': 'duplicate',
    'backdated-alert-joins-a-postponed-flush': 'early escalation',
    'follower-continues-an-incident-whose-resolution-fails': 'swallowed page',
    'follower-pages-a-short-firing-and-reboots': 'lost',
    'group-between-flushes-misses-a-turn': 'late',
    'held-alert-is-resent-to-an-empty-replica': 'duplicate',
    'resumed-replica-takes-a-turn-without-a-waiting-group': 'late',
    'route-edit-during-a-hold': 'early escalation',
    'slow-digest-is-missing-from-the-timeline': 'timeline denies a delivery',
    'source-recovers-across-a-partition-with-skewed-clocks': 'lost',
  };

  // When one of these passes, move its plan to the regression tests.
  it.each(savedPlanNames('open/'))('%s has only its violations', async (name) => {
    const { violations } = await run(savedPlan(`open/${name}`));
    expect(new Set(violations.map(({ kind }) => kind))).toEqual(new Set([kinds[name]]));
  });
});

describe('the oracle', () => {
  it.each(MUTATIONS)('reports $detectedAs if $name', async ({ name, overrides, detectedAs }) => {
    const plan = savedPlan(`mutations/${name.replaceAll(/[^a-z]+/g, '-')}`);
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
