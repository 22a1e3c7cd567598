// Groups whose alerts change while they escalate.
import type { SeededRandom } from '../engine/seeded-random.ts';
import type { AlertSpec } from '../plan.ts';

const SECOND = 1000;
const MINUTE = 60 * SECOND;

/** These alerts have a route of their own, which is the one that is edited. */
export const INCIDENT_ALERT_NAME = 'Pod';

/** The replicas are reloaded one after the other. */
export const RELOAD_SPACING_MS = 500;

/** A user acknowledges the alerts of a cluster's first notification to an escalation step. */
export interface Answer {
  readonly cluster: string;
  /** 0 is the first step after the team's. */
  readonly level: number;
  readonly delayMs: number;
}

export interface RouteEdit {
  /** `matchers` changes only the route's key. The others remove `cluster` from `group_by`, or add it. */
  readonly kind: 'matchers' | 'merge' | 'split';
  /** When the replicas are reloaded. Undefined if the rollout brings the edit. */
  readonly reloadAtMs: number | undefined;
}

type Episode = [fromMs: number, toMs: number];
/** The episodes of each alert of an incident that begins at `fromMs`. Nothing changes after `lastMs`. */
type Shape = (random: SeededRandom, fromMs: number, lastMs: number) => Episode[][];

/** Nodes fail one after the other. */
const joining: Shape = (random, fromMs, lastMs) =>
  Array.from({ length: random.integer(2, 5) }, (_, i) => {
    const joinedMs = i === 0 ? fromMs : random.between(fromMs, lastMs - MINUTE);
    return [
      [joinedMs, random.chance(0.6) ? Infinity : random.between(joinedMs + 30 * SECOND, lastMs)],
    ];
  });

/** Each pod replaces the previous one, which has just resolved or is about to. */
const replaced: Shape = (random, fromMs, lastMs) => {
  const lifeMs = random.between(35, 100) * SECOND;
  const overlapMs = random.pick([20, 10, 10, -6]) * SECOND;
  const pods: Episode[][] = [];
  for (let atMs = fromMs; atMs + lifeMs < lastMs; atMs += lifeMs - overlapMs)
    pods.push([[atMs, atMs + lifeMs]]);
  return pods;
};

/** Two alerts fire and resolve independently. */
const flapping: Shape = (random, fromMs, lastMs) =>
  Array.from({ length: 2 }, () => {
    const episodes: Episode[] = [];
    for (let atMs = fromMs + random.between(0, 30 * SECOND); atMs < lastMs;) {
      const toMs = atMs + random.between(25, 80) * SECOND;
      episodes.push([atMs, toMs < lastMs ? toMs : Infinity]);
      atMs = toMs + random.between(6, 40) * SECOND;
    }
    return episodes;
  });

const CLUSTERS = ['p0', 'p1'];

export function makeIncidents(random: SeededRandom, lastMs: number): AlertSpec[] {
  return CLUSTERS.flatMap((cluster) => {
    const shape = random.pick([joining, replaced, flapping]);
    return shape(random, random.between(20, 90) * SECOND, lastMs).map((firing, i) => ({
      name: INCIDENT_ALERT_NAME,
      cluster,
      instance: `i${i}`,
      severity: 'critical' as const,
      firing,
    }));
  });
}

export function makeAnswers(random: SeededRandom): Answer[] {
  return CLUSTERS.filter(() => random.chance(0.4)).map((cluster) => ({
    cluster,
    level: random.pick([0, 0, 1]),
    delayMs: random.between(2, 15) * SECOND,
  }));
}

export function makeRouteEdit(random: SeededRandom, hasRollout: boolean): RouteEdit {
  const kind = random.pick(['matchers', 'merge', 'split'] as const);
  const atMs = random.between(MINUTE, 5 * MINUTE);
  return { kind, reloadAtMs: random.chance(0.5) && hasRollout ? undefined : atMs };
}

/** Whether the incident route groups by cluster. Every other route always does. */
export function groupsByCluster(edit: RouteEdit | undefined, isEdited: boolean): boolean {
  return edit?.kind !== (isEdited ? 'merge' : 'split');
}

/** Whether a group key is one that the edit replaces. */
export function isReplacedKey(edit: RouteEdit | undefined, groupKey: string): boolean {
  if (edit === undefined || !groupKey.includes(`"${INCIDENT_ALERT_NAME}"`)) return false;
  if (edit.kind === 'matchers') return !groupKey.includes('severity');
  return groupKey.includes('cluster') === groupsByCluster(edit, false);
}
