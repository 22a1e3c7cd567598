import { beforeAll, describe, expect, it, jest } from '@jest/globals';
import { createAlertHash } from '../../src/labels/alert-hash.ts';
import { MUTATIONS, UNTOUCHED } from './mutations.ts';
import { Configurations } from './replica/configuration.ts';
import { type RunOptions, type Shared, simulate } from './simulation.ts';

/** Where a mutation is looked for. */
const MUTATION_SEEDS = 150;

jest.setTimeout(120_000);

let shared: Shared;
beforeAll(async () => {
  shared = { hash: await createAlertHash(), configurations: new Configurations() };
});

/** The first of some seeds with a violation: what was violated, and the command that shows how. */
async function firstFailure(from: number, count: number, options: RunOptions = {}) {
  for (let seed = from; seed < from + count; seed++) {
    const { violations } = await simulate(seed, shared, options);
    if (violations.length > 0) return { command: commandOf(seed, options), violations };
  }
  return undefined;
}

function commandOf(seed: number, { replicas, database, faultClasses }: RunOptions): string {
  return [
    `npm run simulate -- --timeline --seed ${seed}`,
    ...(replicas === undefined ? [] : [`--replicas ${replicas}`]),
    ...(database === true ? ['--database'] : []),
    ...(faultClasses === undefined ? [] : [`--faults ${faultClasses.join(',')}`]),
  ].join(' ');
}

describe('replicas that are alone', () => {
  it.each([1, 51, 101])('keep every promise in 50 seeds from %i', async (from) => {
    expect(await firstFailure(from, 50, { replicas: 1 })).toBeUndefined();
  });

  it('keep every promise when somebody acknowledges while the clock is ahead', async () => {
    expect(await firstFailure(804_837, 1, { replicas: 1 })).toBeUndefined();
  });

  it('do the same for the same seed', async () => {
    const first = await simulate(1, shared, { replicas: 3 });
    const second = await simulate(1, shared, { replicas: 3 });
    const other = await simulate(2, shared);
    expect(second.hash).toBe(first.hash);
    expect(other.hash).not.toBe(first.hash);
  });
});

describe('clusters of three to seven replicas', () => {
  it.each([1, 21])('keep every promise in 20 seeds from %i', async (from) => {
    expect(await firstFailure(from, 20)).toBeUndefined();
  });
});

describe('replicas that share a database', () => {
  it.each([
    ['whatever is wrong', undefined],
    ['when it is away, slow or of an earlier state, and replicas die', ['crash', 'database']],
  ] as const)('keep every promise in 12 seeds %s', async (_when, faultClasses) => {
    const faults = faultClasses === undefined ? {} : { faultClasses };
    const failure = await firstFailure(1, 12, { replicas: 3, database: true, ...faults });
    expect(failure).toBeUndefined();
  });

  it('notify twice where nobody takes in what others have written', async () => {
    const tampering = { ...UNTOUCHED, mergeEntry: () => false };
    const failure = await firstFailure(1, 12, { replicas: 3, database: true, tampering });
    expect(failure?.violations.map(({ invariant }) => invariant)).toContain('notified once');
  });
});

describe('the checks', () => {
  const alone: RunOptions = { replicas: 1, faultClasses: ['crash', 'clock'] };
  it.each([
    ['an entry is renewed in the last moment', 1596, {}],
    ['both sides of a partition notify after a clock was an hour ahead', 6138, {}],
    ['a process dies before a silence is answered for', 101_175, alone],
    ['an acknowledgement that is dated ahead counts anew after a restart', 102_418, alone],
  ])('find no fault when %s', async (_when, seed, options) => {
    expect(await firstFailure(seed, 1, options)).toBeUndefined();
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
