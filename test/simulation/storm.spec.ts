import { beforeAll, describe, expect, it, jest } from '@jest/globals';
import type { Delivery } from './observations.ts';
import type { Disruption, Plan } from './plan/plan.ts';
import { completePlan } from './plan/saved-plan.ts';
import { createShared, type Outcome, type Shared, simulate } from './scenario.ts';

const SECOND = 1000;
/** The storm begins after the cluster has settled. */
const STORM_MS = 120 * SECOND;

// CI runs the simulation at the lowest priority, so a test can wait minutes for the CPU.
jest.setTimeout(900_000);

let shared: Shared;
beforeAll(async () => {
  shared = await createShared();
});

/** Groups that all begin to fire at once, and integrations that accept one request per second. */
function storm(groups: number, forMs: number, ...disruptions: readonly Disruption[]): Plan {
  const alerts = Array.from({ length: groups }, (_, i) => ({
    id: `S${i}/c/i`,
    severity: 'warning' as const,
    firing: [[STORM_MS, Infinity] as const],
  }));
  return completePlan({
    seed: 1,
    replicas: 3,
    database: false,
    settings: {
      groupWaitMs: 10 * SECOND,
      groupIntervalMs: 300 * SECOND,
      repeatIntervalMs: 3600 * SECOND,
      peerTimeoutMs: 15 * SECOND,
    },
    senders: [{ name: 'p0', alerts, resendMs: 60 * SECOND }],
    faults: [{ kind: 'receiver is rate limited', everyMs: SECOND, atMs: 0, forMs: Infinity }],
    disruptions,
    endMs: STORM_MS + forMs,
  });
}

/** An integration's notifications of each firing alert, in chronological order. */
function deliveriesByAlert(
  { observations }: Outcome,
  integration: string,
): ReadonlyMap<string, readonly Delivery[]> {
  const found = new Map<string, Delivery[]>();
  for (const each of observations.deliveries)
    if (each.integration === integration)
      for (const id of each.firing) found.set(id, [...(found.get(id) ?? []), each]);
  return found;
}

/** Time from the first group's notification to the last group's. */
function lastMs(named: ReadonlyMap<string, readonly Delivery[]>): number {
  const first = [...named.values()].map(([each]) => each?.atMs ?? Infinity);
  return first.reduce((last, ms) => Math.max(last, ms), 0) - Math.min(...first);
}

const duplicated = (
  named: ReadonlyMap<string, readonly Delivery[]>,
): readonly (readonly Delivery[])[] =>
  [...named.values()].filter((attempts) => attempts.length > 1);

describe('three replicas whose integrations accept one request per second', () => {
  it('notify a webhook of each of 100 groups once, within 110 s', async () => {
    const outcome = await simulate(storm(100, 150 * SECOND), shared);
    const named = deliveriesByAlert(outcome, 'team/1');
    expect([named.size, duplicated(named)]).toEqual([100, []]);
    expect(lastMs(named)).toBeLessThan(110 * SECOND);
  });

  it('notify a chat of each of 500 groups once, within 60 s', async () => {
    const outcome = await simulate(storm(500, 90 * SECOND), shared);
    const named = deliveriesByAlert(outcome, 'team/0');
    expect([named.size, duplicated(named)]).toEqual([500, []]);
    expect(lastMs(named)).toBeLessThan(60 * SECOND);
  });

  it.each([0, 1, 2])(
    'lose no group when r%i crashes during the storm, and duplicate only its requests in flight',
    async (replica) => {
      const crash = {
        kind: 'crash',
        replica,
        atMs: STORM_MS + 40 * SECOND,
        downMs: Infinity,
      } as const;
      const outcome = await simulate(storm(100, 240 * SECOND, crash), shared);
      for (const integration of ['team/0', 'team/1']) {
        const named = deliveriesByAlert(outcome, integration);
        expect(named.size).toBe(100);
        // Only requests in flight at the crash are duplicated.
        for (const [first] of duplicated(named)) {
          expect(first?.replica).toBe(replica);
          expect(crash.atMs - (first?.atMs ?? 0)).toBeLessThan(SECOND);
        }
      }
    },
  );
});
