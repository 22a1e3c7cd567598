// The alerts of a plan, apart from those of incidents.ts.
import type { SeededRandom } from '../engine/seeded-random.ts';
import type { Interval } from '../intervals.ts';
import type { AlertSpec } from './plan.ts';
import { ACTIVE_MS, MINUTE, SECOND } from './time.ts';

const REFIRING_GROUPS = 5;
const STORM_GROUPS = 16;

/** Alerts with this name can be inhibited, and their route can have a mute time interval. */
export const METRIC_ALERT_NAME = 'Metric';
/** An alert with this name inhibits the `Metric` alerts of its cluster. */
export const INHIBITING_ALERT_NAME = 'Outage';

/** Up to two groups of up to three alerts. */
export function makeAlerts(random: SeededRandom, name: string): AlertSpec[] {
  return Array.from({ length: random.integer(2, 3) }, (_, i) => ({
    id: `${name}/c${random.integer(0, 1)}/i${i}`,
    severity: 'critical',
    firing: makeEpisodes(random),
  }));
}

export function makeInhibitingAlerts(random: SeededRandom): AlertSpec[] {
  return ['c0', 'c1'].map((cluster) => ({
    id: `${INHIBITING_ALERT_NAME}/${cluster}/i0`,
    severity: 'warning',
    firing: makeEpisodes(random),
  }));
}

function makeEpisodes(random: SeededRandom): Interval[] {
  const episodes: Interval[] = [];
  let fromMs = random.between(20 * SECOND, ACTIVE_MS / 2);
  while (fromMs < ACTIVE_MS) {
    const toMs = fromMs + random.between(15 * SECOND, random.pick([1, 6]) * MINUTE);
    episodes.push([fromMs, toMs < ACTIVE_MS ? toMs : Infinity]);
    fromMs = toMs + random.between(10 * SECOND, 4 * MINUTE);
  }
  return episodes;
}

/**
 * Alerts that fire twice within a minute, each in a separate group. The second firing either lasts
 * just over one flush, or long enough to escalate.
 */
export function makeRefirings(random: SeededRandom, name: string): AlertSpec[] {
  return Array.from({ length: REFIRING_GROUPS }, (_, i) => {
    const firedMs = random.between(20, 180) * SECOND;
    const resolvedMs = firedMs + random.between(45, 75) * SECOND;
    const refiredMs = resolvedMs + random.between(5, 60) * SECOND;
    const endMs = random.chance(0.4) ? refiredMs + random.between(35, 45) * SECOND : Infinity;
    return {
      id: `${name}/f${i}/i0`,
      severity: 'critical',
      firing: [
        [firedMs, resolvedMs],
        [refiredMs, endMs],
      ],
    };
  });
}

export function makeStorm(atMs: number): AlertSpec[] {
  return Array.from({ length: STORM_GROUPS }, (_, i) => ({
    id: `Storm/s${i}/i0`,
    severity: 'warning',
    firing: [[atMs, atMs + 3 * MINUTE]],
  }));
}

/** Alerts that fire in the minute after `atMs`, and resolve soon after their first flush. */
export function makeShortAlerts(random: SeededRandom, atMs: number, groups: number): AlertSpec[] {
  return Array.from({ length: groups }, (_, i) => {
    const fromMs = atMs + random.between(0, MINUTE);
    return { id: `Short/l${i}/i0`, severity: 'warning', firing: [[fromMs, fromMs + 20 * SECOND]] };
  });
}

/**
 * One group whose second alert fires two flushes after the first has resolved. They are for a source, because a resent
 * resolution returns its alert to the group.
 */
export function makeSuccession(atMs: number, flushMs: number): AlertSpec[] {
  return [0, 4].map((flushes, i) => {
    const fromMs = atMs + flushes * flushMs;
    return { id: `Next/n0/i${i}`, severity: 'warning', firing: [[fromMs, fromMs + flushMs]] };
  });
}

/** The last outage may never end. */
export function makeHeartbeatOutages(random: SeededRandom): Interval[] {
  const outages: Interval[] = [];
  for (let fromMs = random.between(30 * SECOND, 3 * MINUTE); fromMs < ACTIVE_MS;) {
    const toMs = random.chance(0.3) ? Infinity : fromMs + random.between(30, 150) * SECOND;
    outages.push([fromMs, toMs]);
    fromMs = toMs + random.between(30, 90) * SECOND;
  }
  return outages;
}
