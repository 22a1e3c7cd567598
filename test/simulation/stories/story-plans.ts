// Plans that run every story in every deployment. Each story has its own group, so one plan runs many.
import { SMS_RECIPE } from '../configuration.ts';
import { SeededRandom } from '../engine/seeded-random.ts';
import type { Interval } from '../intervals.ts';
import { stretched } from '../plan/generate.ts';
import type { AlertSpec, Plan, Settings } from '../plan/plan.ts';
import { completePlan } from '../plan/saved-plan.ts';
import { MINUTE, SECOND } from '../plan/time.ts';
import { cutOffPlans } from './cut-off-plans.ts';
import { rebootPlans } from './reboot-plans.ts';
import { allStories, inBatches, type Story } from './stories.ts';

/** When the replicas reload, or one crashes. All stories begin before then. */
const EVENT_MS = 112 * SECOND;
const END_MS = 330 * SECOND;
const STORIES_PER_PLAN = 40;

const SHORT_TIMERS: Settings = {
  groupWaitMs: 10 * SECOND,
  groupIntervalMs: MINUTE,
  repeatIntervalMs: 240 * MINUTE,
  peerTimeoutMs: 15 * SECOND,
  escalation: { by: 'steps', afterMs: 40 * SECOND },
  continues: true,
  omitsResolved: true,
  smsHasSibling: true,
};
const DEFAULT_TIMERS: Settings = {
  ...SHORT_TIMERS,
  groupWaitMs: 30 * SECOND,
  groupIntervalMs: 5 * MINUTE,
  escalation: { by: 'steps', afterMs: 2 * MINUTE },
};

/** `stretch` multiplies the times of all events, so that a story spans several flushes. */
const CONFIGURATIONS: Readonly<Record<string, { settings: Settings; stretch: number }>> = {
  recipe: { settings: { ...DEFAULT_TIMERS, ...SMS_RECIPE }, stretch: 6 },
  defaults: { settings: { ...DEFAULT_TIMERS, minIntervalMs: 90 * SECOND }, stretch: 6 },
  short: { settings: { ...SHORT_TIMERS, minIntervalMs: 40 * SECOND }, stretch: 1 },
  backlog: {
    settings: { ...SHORT_TIMERS, groupIntervalMs: 20 * SECOND, minIntervalMs: 70 * SECOND },
    stretch: 1,
  },
};

const CLUSTERS: Readonly<Record<string, Pick<Plan, 'replicas' | 'database'>>> = {
  single: { replicas: 1, database: false },
  gossip: { replicas: 2, database: false },
  database: { replicas: 2, database: true },
};

const EVENTS: Readonly<Record<string, Partial<Plan>>> = {
  // The edit concerns another route.
  reload: { routeEdit: { kind: 'matchers', reloadAtMs: EVENT_MS } },
  crash: { disruptions: [{ kind: 'crash', replica: 0, atMs: EVENT_MS, downMs: SECOND }] },
};

/** The plans by name, such as `recipe/gossip/crash/07`. `batches` limits each deployment to a random sample. */
export function* storyPlans(batches = Infinity): Generator<[name: string, plan: Plan]> {
  for (const { name, stretch, ...deployment } of deployments()) {
    const random = new SeededRandom(1, name);
    const selected = inBatches(shuffle(allStories(), random), STORIES_PER_PLAN).slice(0, batches);
    for (const [i, batch] of selected.entries()) {
      const plan = completePlan({
        ...deployment,
        seed: random.integer(1, 1e9),
        senders: [
          { name: 'p0', program: 'prometheus', alerts: batch.flatMap(alertsOf), resendMs: MINUTE },
        ],
        endMs: END_MS,
      });
      yield [`${name}/${String(i + 1).padStart(2, '0')}`, stretched(plan, stretch)];
    }
  }
}

/** What `--stories` selects from. */
export function* namedPlans(): Generator<[name: string, plan: Plan]> {
  yield* storyPlans();
  yield* cutOffPlans();
  yield* rebootPlans();
}

function* deployments() {
  for (const [configurationName, configuration] of Object.entries(CONFIGURATIONS))
    for (const [clusterName, cluster] of Object.entries(CLUSTERS))
      for (const [eventName, event] of Object.entries(EVENTS)) {
        const name = `${configurationName}/${clusterName}/${eventName}`;
        yield { name, ...event, ...cluster, ...configuration };
      }
}

function shuffle(stories: readonly Story[], random: SeededRandom): Story[] {
  return stories
    .map((story) => ({ story, rank: random.next() }))
    .sort((a, b) => a.rank - b.rank)
    .map(({ story }) => story);
}

function alertsOf(story: Story, group: number): AlertSpec[] {
  return story.flatMap((times, instance) => {
    const firing = times.flatMap((atMs, i): Interval[] =>
      i % 2 === 0 ? [[atMs, times[i + 1] ?? Infinity]] : [],
    );
    const id = `Story/s${group}/i${instance}`;
    return firing.length === 0 ? [] : { id, severity: 'critical', firing };
  });
}
