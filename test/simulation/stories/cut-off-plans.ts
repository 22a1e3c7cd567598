// Plans that cut one replica off from each combination of its connections, for longer than an alert's lifetime.
import { SeededRandom } from '../engine/seeded-random.ts';
import type { Interval } from '../intervals.ts';
import type { AlertSpec, Plan, Settings } from '../plan/plan.ts';
import { completePlan } from '../plan/saved-plan.ts';
import { MINUTE, SECOND } from '../plan/time.ts';
import type { Connection } from '../world/faults.ts';

/** An alert expires after four missed resends. */
const RESEND_MS = 20 * SECOND;
const CUT_OFF_AT_MS = MINUTE;
const END_MS = 7 * MINUTE;
/** The sending order depends on the group, so each story runs in several. */
const GROUPS_PER_STORY = 2;

/** No step is due before the cut-off has ended, so every step during it is early. */
const SETTINGS: Settings = {
  groupWaitMs: 10 * SECOND,
  groupIntervalMs: 20 * SECOND,
  repeatIntervalMs: 240 * MINUTE,
  peerTimeoutMs: 15 * SECOND,
  escalation: { by: 'steps', afterMs: 4 * MINUTE },
};

/** When each alert fires, in seconds. The cut-off lasts from 60 to 210. */
const STORIES: Readonly<Record<string, readonly Interval[]>> = {
  PagedBefore: [[15, Infinity]],
  InGroupWait: [[52, Infinity]],
  FiresDuring: [[100, Infinity]],
  ResolvesDuring: [[15, 100]],
  ResolvesInGroupInterval: [[15, 55]],
  FiresAndResolvesDuring: [[70, 130]],
  // A held resolution must not swallow the second page.
  FiresAgainDuring: [
    [15, 80],
    [170, Infinity],
  ],
  FiresAgainAfter: [
    [15, 100],
    [230, Infinity],
  ],
};
const CUT_OFF_MS = 150 * SECOND;

/** The plans by name, such as `cut-off/database/2/balanced/peers+senders`. The number is that of the replicas. */
export function* cutOffPlans(): Generator<[name: string, plan: Plan]> {
  for (const { name, replicas, database, isBalanced, from } of deployments()) {
    const random = new SeededRandom(1, name);
    const replica = random.integer(0, replicas - 1);
    const plan = completePlan({
      seed: random.integer(1, 1e9),
      replicas,
      database,
      settings: { ...SETTINGS, isBalanced },
      senders: [{ name: 'p0', program: 'prometheus', alerts: alerts(), resendMs: RESEND_MS }],
      faults: [{ kind: 'cut-off', atMs: CUT_OFF_AT_MS, forMs: CUT_OFF_MS, replica, from }],
      endMs: END_MS,
    });
    yield [name, plan];
  }
}

function* deployments() {
  for (const cluster of ['gossip', 'database'] as const)
    for (const replicas of [2, 3])
      for (const posting of ['direct', 'balanced'] as const) {
        const database = cluster === 'database';
        const connections: Connection[] = ['peers', 'senders', 'receivers'];
        for (const from of combinationsOf(database ? [...connections, 'database'] : connections)) {
          const name = `cut-off/${cluster}/${replicas}/${posting}/${from.join('+')}`;
          yield { name, replicas, database, isBalanced: posting === 'balanced', from };
        }
      }
}

/** All subsets but the empty one. */
function combinationsOf(connections: readonly Connection[]): Connection[][] {
  return connections.reduce<Connection[][]>(
    (found, each) => [...found, [each], ...found.map((others) => [...others, each])],
    [],
  );
}

function alerts(): AlertSpec[] {
  return Object.entries(STORIES).flatMap(([name, firing]) =>
    Array.from({ length: GROUPS_PER_STORY }, (_, group): AlertSpec => ({
      id: `${name}/c${group}/i0`,
      severity: 'critical',
      firing: firing.map(([fromS, toS]) => [fromS * SECOND, toS * SECOND]),
    })),
  );
}
