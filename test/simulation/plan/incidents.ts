// Groups whose alerts change while they escalate.
import type { SeededRandom } from '../engine/seeded-random.ts';
import type { AlertSpec, Answer, RouteEdit } from './plan.ts';
import { MINUTE, SECOND } from './time.ts';

/** These alerts have a route of their own, which is the one that is edited. */
export const INCIDENT_ALERT_NAME = 'Pod';

/** The replicas are reloaded one after the other. */
export const RELOAD_SPACING_MS = 500;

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
      id: `${INCIDENT_ALERT_NAME}/${cluster}/i${i}`,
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
  return random.chance(0.5) && hasRollout ? { kind } : { kind, reloadAtMs: atMs };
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
