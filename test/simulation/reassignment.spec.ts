import { beforeAll, describe, expect, it, jest } from '@jest/globals';
import { simulateReassignments } from './reassignment/scenario.ts';
import { createShared, type Shared } from './scenario.ts';

// CI runs the simulation at the lowest priority, so a test can wait minutes for the CPU.
jest.setTimeout(900_000);

const SEEDS = Array.from({ length: Number(process.env['TOCSIN_RUNS'] ?? 2) }, (_, i) => i + 1);

let shared: Shared;
beforeAll(async () => {
  shared = await createShared();
});

describe.each(['gossip', 'database'])('reassignments on three replicas with %s', (transport) => {
  const database = transport === 'database';

  it('page each person once and on time without faults', async () => {
    const { violations, checked } = await simulateReassignments(1, shared, { database, only: [] });
    expect(violations).toEqual([]);
    expect(checked).toBeGreaterThan(15);
  });

  it.each(SEEDS)('lose no page or resolution despite faults, seed %i', async (seed) => {
    const { violations } = await simulateReassignments(database ? seed + 1000 : seed, shared, {
      database,
    });
    expect(violations).toEqual([]);
  });
});
