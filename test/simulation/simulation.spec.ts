import { beforeAll, describe, expect, it, jest } from '@jest/globals';
import { createAlertHash } from '../../src/labels/alert-hash.ts';
import { MUTATIONS, UNTOUCHED } from './mutations.ts';
import { Configurations } from './replica/configuration.ts';
import { type RunOptions, type Shared, simulate } from './simulation.ts';
import { clockTime, printTimeline } from './timeline.ts';

/** The first of the seeds; TOCSIN_SIMULATION_SEED repeats a run. */
const BASE_SEED = Number(process.env['TOCSIN_SIMULATION_SEED'] ?? Date.now() % 1_000_000);
const SEEDS = 150;
const SEEDS_PER_TEST = 50;
/** Where a mutation is looked for. */
const MUTATION_SEEDS = 150;

jest.setTimeout(120_000);

let shared: Shared;
beforeAll(async () => {
  shared = { hash: await createAlertHash(), configurations: new Configurations() };
});

/** The first of some seeds with a violation, as people read it. */
async function firstFailure(from: number, count: number, options: RunOptions = {}) {
  for (let seed = from; seed < from + count; seed++) {
    const { violations, timeline } = await simulate(seed, shared, options);
    if (violations.length === 0) continue;
    const lines = violations.map(
      ({ atMs, invariant, message }) => `${clockTime(atMs)} ${invariant}: ${message}`,
    );
    return { seed, violations, story: [printTimeline(timeline.happenings), ...lines].join('\n') };
  }
  return undefined;
}

describe(`replicas that are alone, from seed ${BASE_SEED}`, () => {
  const starts = Array.from({ length: SEEDS / SEEDS_PER_TEST }, (_, i) => i * SEEDS_PER_TEST);
  it.each(starts)(
    `keep every promise in ${SEEDS_PER_TEST} seeds from the base + %i`,
    async (start) => {
      const failure = await firstFailure(BASE_SEED + start, SEEDS_PER_TEST, { replicas: 1 });
      if (failure === undefined) return;
      throw new Error(`npm run simulate -- --seed ${failure.seed} --timeline\n${failure.story}`);
    },
  );

  it('do the same for the same seed', async () => {
    const first = await simulate(BASE_SEED, shared, { replicas: 3 });
    const second = await simulate(BASE_SEED, shared, { replicas: 3 });
    const other = await simulate(BASE_SEED + 1, shared);
    expect(second.hash).toBe(first.hash);
    expect(other.hash).not.toBe(first.hash);
  });
});

describe('clusters of three to seven replicas', () => {
  it.each([1, 21])('keep every promise in 20 seeds from %i', async (from) => {
    const failure = await firstFailure(from, 20);
    if (failure === undefined) return;
    throw new Error(`npm run simulate -- --seed ${failure.seed} --timeline\n${failure.story}`);
  });
});

describe('replicas that share a database', () => {
  it.each([
    ['whatever is wrong', undefined],
    ['when it is away, slow or of an earlier state, and replicas die', ['database', 'crash']],
  ] as const)('keep every promise in 12 seeds %s', async (_when, faultClasses) => {
    const faults = faultClasses === undefined ? {} : { faultClasses };
    const failure = await firstFailure(1, 12, { replicas: 3, database: true, ...faults });
    if (failure === undefined) return;
    const command = `npm run simulate -- --database --replicas 3 --seed ${failure.seed} --timeline`;
    throw new Error(`${command}\n${failure.story}`);
  });

  it('notify twice where nobody takes in what others have written', async () => {
    const tampering = { ...UNTOUCHED, mergeEntry: () => false };
    const failure = await firstFailure(1, 12, { replicas: 3, database: true, tampering });
    expect(failure?.violations.map(({ invariant }) => invariant)).toContain('notified once');
  });
});

describe('the checks', () => {
  it.each([
    ['an entry is renewed in the last moment', 1596],
    ['both sides of a partition notify after a clock was an hour ahead', 6138],
  ])('find no fault when %s', async (_when, seed) => {
    expect((await simulate(seed, shared)).violations).toEqual([]);
  });

  it.each(MUTATIONS)(
    'see it when $name',
    async ({ tampering, seenBy, inClusters, fromSeed = 1 }) => {
      const options = { tampering, replicas: inClusters ? 3 : 1 };
      const seen = new Set<string>();
      for (let seed = fromSeed; seed < fromSeed + MUTATION_SEEDS; seed++) {
        const { violations } = await simulate(seed, shared, options);
        for (const { invariant } of violations) seen.add(invariant);
        if (seenBy.some((each) => seen.has(each))) return;
      }
      expect([...seen]).toContain(seenBy[0]);
    },
  );
});
