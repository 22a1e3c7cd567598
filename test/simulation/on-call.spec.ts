import { beforeAll, describe, expect, it, jest } from '@jest/globals';
import { checkNotices, pageDifferences } from './on-call/notice-checks.ts';
import { simulateOnCall } from './on-call/scenario.ts';
import { createShared, type Shared } from './scenario.ts';

// CI runs the simulation at the lowest priority, so a test can wait minutes for the CPU.
jest.setTimeout(900_000);

const SEEDS = Array.from({ length: Number(process.env['TOCSIN_RUNS'] ?? 3) }, (_, i) => i + 1);
/** Seeds with several shifts that are long enough for a check to become overdue. */
const NOTICE_SEEDS = [2];

let shared: Shared;
beforeAll(async () => {
  shared = await createShared();
});

describe.each(['gossip', 'database'])(
  'an on-call schedule on three replicas with %s',
  (transport) => {
    const database = transport === 'database';

    it('pages each member once per shift without faults', async () => {
      const { violations, checked } = await simulateOnCall(1, shared, { database, only: [] });
      expect(violations).toEqual([]);
      expect(checked).toBeGreaterThan(3);
    });

    it.each(NOTICE_SEEDS)(
      'sends each notice once, and the same pages as without notices, seed %i',
      async (seed) => {
        const without = await simulateOnCall(seed, shared, { database, only: [] });
        const result = await simulateOnCall(seed, shared, { database, only: [], hasNotices: true });
        const { violations, checked } = checkNotices(result);
        expect([...violations, ...pageDifferences(without.run, result.run)]).toEqual([]);
        expect(checked).toBeGreaterThan(3);
      },
    );

    it.each(NOTICE_SEEDS)(
      'loses no notice or page to rollouts and lost disks, seed %i',
      async (seed) => {
        const only = ['rollouts', 'lost-disks'] as const;
        const result = await simulateOnCall(seed, shared, { database, only, hasNotices: true });
        expect([...result.violations, ...checkNotices(result).violations]).toEqual([]);
      },
    );

    it.each(SEEDS)('reaches the member on call despite faults, seed %i', async (seed) => {
      const { violations } = await simulateOnCall(database ? seed + 1000 : seed, shared, {
        database,
      });
      expect(violations).toEqual([]);
    });
  },
);
