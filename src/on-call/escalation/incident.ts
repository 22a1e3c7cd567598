// The recorded facts of an incident. Immutable; times are wall-clock milliseconds.
import { type Firing, TIME_TOLERANCE_MS } from '../../alerts/alert.ts';
import { hadBegunBy } from '../../alerts/firing/firing.ts';
import type { EscalationCause } from '../../notify/flush.ts';
import { LINK_KINDS } from './chain.ts';

/** By step ID. */
export type Incident = ReadonlyMap<string, StepFacts>;

export interface StepFacts {
  /** By fingerprint. */
  readonly announced: ReadonlyMap<string, Announcement>;
  /** The timers that this step has started, by `timerName`. */
  readonly timers: ReadonlyMap<string, StepTimer>;
  /** The last time that the step was reached. `from` is a step ID. */
  readonly cause?: (EscalationCause & { readonly atMs: number }) | undefined;
}

/** A step has taken on an alert. Alerts that were announced together share the object. */
export interface Announcement {
  readonly atMs: number;
  /** `atMs`, shifted by the time spent muted. The next steps are due no later than their delays after it. */
  readonly sinceMs: number;
  /** Counts pauses and resumptions. */
  readonly revision: number;
  readonly pausedAtMs?: number | undefined;
  /** The next steps wait for a grace period after this time. */
  readonly resumedAtMs?: number | undefined;
  /** The alert fired again before the step had reported its resolution, so the step is not notified again. */
  readonly isFlap?: boolean | undefined;
  /** When this replica found it in the notification log, where another notification may replace it. Not replicated. */
  readonly deliveredAtMs?: number | undefined;
}

export interface StepTimer {
  /** Undefined unless it is running. */
  readonly sinceMs: number | undefined;
  /** When it last stopped, or 0. */
  readonly clearedAtMs: number;
}

/** A firing alert of an incident. */
export interface IncidentAlert {
  readonly fingerprint: string;
  readonly firing: Firing;
  /** When its last acknowledgement ended, or -Infinity. */
  readonly restartedAtMs: number;
}

export const NO_INCIDENT: Incident = new Map();
export const NO_FACTS: StepFacts = { announced: new Map(), timers: new Map() };

/** The first step's timer that runs while the incident has an open alert. It only serves the views. */
export const UNANSWERED_TIMER = '';

/** Whether it is of the alert's current firing, and no acknowledgement has ended since. */
export function isCurrent(
  announcement: Announcement | undefined,
  { firing, restartedAtMs }: IncidentAlert,
): boolean {
  if (announcement === undefined) return false;
  return announcement.atMs >= restartedAtMs && hadBegunBy(firing, announcement.atMs);
}

/** Looks up the incident's firing alerts by fingerprint. */
export type FindAlert = (fingerprint: string) => IncidentAlert | undefined;

/** Each fact takes the maximum of a total order, so the result does not depend on the order of merging. */
export function mergeIncidents(ours: Incident, theirs: Incident, find: FindAlert): Incident {
  return mergeMaps(ours, theirs, (a, b) => ({
    announced: mergeMaps(a.announced, b.announced, (x, y, fingerprint) =>
      compareAnnouncements(x, y, find(fingerprint), 0) >= 0 ? x : y,
    ),
    timers: mergeMaps(a.timers, b.timers, (x, y) => (compareTimers(x, y, 0) >= 0 ? x : y)),
    cause: (a.cause?.atMs ?? 0) >= (b.cause?.atMs ?? 0) ? a.cause : b.cause,
  }));
}

/** Whether peers need `ours`. Replicas act at slightly different times, which is not worth a write. */
export function isAhead(ours: Incident, theirs: Incident, find: FindAlert): boolean {
  for (const [id, { announced, timers }] of ours) {
    const other = theirs.get(id) ?? NO_FACTS;
    for (const [name, timer] of timers) {
      const known = other.timers.get(name);
      const isSame = isClose(timer.sinceMs, known?.sinceMs);
      // Each replica reads from the notification log that an `unless: delivered` timer has stopped.
      if (isSame || name.startsWith(LINK_KINDS.delivered)) continue;
      if (known === undefined || compareTimers(timer, known, TIME_TOLERANCE_MS) > 0) return true;
    }
    if (announced === other.announced) continue;
    for (const [fingerprint, announcement] of announced) {
      const known = other.announced.get(fingerprint);
      const alert = known === announcement ? undefined : find(fingerprint);
      if (alert === undefined || !isCurrent(announcement, alert)) continue;
      if (!known || compareAnnouncements(announcement, known, alert, TIME_TOLERANCE_MS) > 0)
        return true;
    }
  }
  return false;
}

/** Stops the timers unless the incident has announced a current firing: otherwise they belong to an earlier incident. */
export function withoutStaleTimers(incident: Incident, find: FindAlert): Incident {
  const isLive = [...incident.values()].some(({ announced }) =>
    [...announced].some(([fingerprint, each]) => {
      const alert = find(fingerprint);
      return alert !== undefined && hadBegunBy(alert.firing, each.atMs);
    }),
  );
  if (isLive) return incident;
  return mapValues(incident, (facts) => ({
    ...facts,
    timers: mapValues(facts.timers, ({ clearedAtMs }) => ({ sinceMs: undefined, clearedAtMs })),
  }));
}

/** Copies the current announcements that `ours` lacks. With any of them come all timers; of two, the earlier one wins. */
export function adoptAlerts(ours: Incident, theirs: Incident, find: FindAlert): Incident {
  const result = new Map(ours);
  let hasAdopted = false;
  for (const [id, { announced, timers, cause }] of theirs) {
    const own = ours.get(id) ?? NO_FACTS;
    const adopted = [...announced].filter(([fingerprint, each]) => {
      const alert = find(fingerprint);
      return alert && isCurrent(each, alert) && !isCurrent(own.announced.get(fingerprint), alert);
    });
    hasAdopted ||= adopted.length > 0;
    result.set(id, {
      announced: new Map([...own.announced, ...adopted]),
      timers: mergeMaps(own.timers, timers, (a, b) => ({
        sinceMs: (a.sinceMs ?? Infinity) < (b.sinceMs ?? Infinity) ? a.sinceMs : b.sinceMs,
        clearedAtMs: a.clearedAtMs,
      })),
      cause: own.cause ?? cause,
    });
  }
  return hasAdopted ? result : ours;
}

/** Drops the announcements of alerts that have left the incident, unless the step has yet to report their resolution. */
export function withoutEnded(
  incident: Incident,
  find: FindAlert,
  isHeld: (stepId: string, fingerprint: string) => boolean,
): Incident {
  let result = incident;
  for (const [id, facts] of incident) {
    const kept = [...facts.announced].filter(([each]) => find(each) ?? isHeld(id, each));
    if (kept.length < facts.announced.size)
      result = new Map(result).set(id, { ...facts, announced: new Map(kept) });
  }
  return result;
}

/** Converts all times, for another clock. */
export function mapTimes(incident: Incident, convert: (ms: number) => number): Incident {
  const optional = (ms: number | undefined): number | undefined => ms && convert(ms);
  const converted = sharing((each: Announcement) => ({
    ...each,
    atMs: convert(each.atMs),
    sinceMs: convert(each.sinceMs),
    pausedAtMs: optional(each.pausedAtMs),
    resumedAtMs: optional(each.resumedAtMs),
    deliveredAtMs: optional(each.deliveredAtMs),
  }));
  return mapValues(incident, ({ announced, timers, cause }) => ({
    announced: mapValues(announced, converted),
    timers: mapValues(timers, ({ sinceMs, clearedAtMs }) => ({
      sinceMs: optional(sinceMs),
      clearedAtMs: clearedAtMs && convert(clearedAtMs),
    })),
    cause: cause && { ...cause, atMs: convert(cause.atMs) },
  }));
}

/** Memoizes a change, so that alerts which share an announcement also share the result. */
export function sharing<T>(change: (from: T) => Announcement): (from: T) => Announcement {
  const results = new Map<T, Announcement>();
  return (from) => {
    const result = results.get(from) ?? change(from);
    results.set(from, result);
    return result;
  };
}

/** Positive if `a` wins: a current announcement, then the higher revision, then the earlier start. */
function compareAnnouncements(
  a: Announcement,
  b: Announcement,
  alert: IncidentAlert | undefined,
  toleranceMs: number,
): number {
  const [isA, isB] = [a, b].map((each) => alert !== undefined && isCurrent(each, alert));
  if (isA !== isB) return isA ? 1 : -1;
  const order = a.revision - b.revision || b.sinceMs - a.sinceMs - toleranceMs;
  // Of two that this replica cannot match to a firing, the later may be of one that it has yet to receive.
  return isA ? order || b.atMs - a.atMs : a.atMs - b.atMs || order;
}

/** Positive if `a` wins: the later run, then the earlier start. */
function compareTimers(a: StepTimer, b: StepTimer, toleranceMs: number): number {
  const startOf = ({ sinceMs = Number.MAX_SAFE_INTEGER }: StepTimer): number => sinceMs;
  return a.clearedAtMs - b.clearedAtMs || startOf(b) - startOf(a) - toleranceMs;
}

function isClose(aMs = 0, bMs = 0): boolean {
  return Math.abs(aMs - bMs) <= TIME_TOLERANCE_MS;
}

function mergeMaps<V>(
  a: ReadonlyMap<string, V>,
  b: ReadonlyMap<string, V>,
  merge: (a: V, b: V, key: string) => V,
): ReadonlyMap<string, V> {
  if (a === b || b.size === 0) return a;
  if (a.size === 0) return b;
  const merged = new Map(a);
  for (const [key, value] of b) {
    const known = a.get(key);
    merged.set(key, known === undefined ? value : merge(known, value, key));
  }
  return merged;
}

function mapValues<V>(map: ReadonlyMap<string, V>, change: (value: V) => V): Map<string, V> {
  return new Map(Array.from(map, ([key, value]) => [key, change(value)]));
}
