// Is this a new firing? Decides which firing a received message belongs to.
import type { LabelSet } from '../../labels/label-set.ts';
import { type Alert, type Firing, isResolvedAt } from '../alert.ts';
import { endedFiring, firingOf, nextFiring, NO_FIRING } from './firing.ts';
import { hasLaterStart, senderTimesOf } from './sender-times.ts';

/** What the aggregation groups know about the end of a firing. */
export interface GroupedFirings {
  /** Finds an alert that a group holds, unless a peer has notified its resolution. */
  ongoing(labels: LabelSet): Alert | undefined;
  /** When a peer notified the end of the alert's firing, according to the notification log. */
  loggedResolutionMs(alert: Alert): number | undefined;
}

/** The firing that an update continues or follows. A resolution ends it once no group has still to report it. */
export function lastFiring(
  labels: LabelSet,
  existing: Alert | undefined,
  groups: GroupedFirings | undefined,
  nowMs: number,
): Firing | undefined {
  if (existing !== undefined && (!isResolvedAt(existing, nowMs) || firingOf(existing).hasEnded))
    return firingOf(existing);
  const ongoing = groups?.ongoing(labels);
  return ongoing === undefined ? existing && endedFiring(existing) : firingOf(ongoing);
}

/**
 * The ended firing of `existing`, if the sender gives a later start and its resolution went to a peer. Neither sign suffices
 * alone: a second sender has its own start, and a peer also logs a resolution when its copy expires.
 */
export function unseenEnd(
  existing: Alert,
  incoming: Alert,
  groups: GroupedFirings | undefined,
): Firing | undefined {
  const { startsAtMs, updatedAtMs: nowMs, mayFollowUnseenEnd } = incoming;
  if (
    startsAtMs <= existing.startsAtMs ||
    isResolvedAt(existing, nowMs) ||
    isResolvedAt(incoming, nowMs)
  )
    return undefined;
  if (!hasLaterStart(senderTimesOf(incoming), senderTimesOf(existing))) return undefined;
  // The recovery that precedes the later start has arrived here.
  const isEndUnseen = mayFollowUnseenEnd === true && existing.recoveredAtMs === undefined;
  const endMs = isEndUnseen ? nowMs : groups?.loggedResolutionMs(existing);
  if (endMs === undefined) return undefined;
  return {
    sinceMs: firingOf(existing).sinceMs,
    afterMs: Math.min(endMs, nowMs - 1),
    hasEnded: true,
  };
}

/**
 * Assigns firings to the alerts of one request. An unknown alert begins at its start, but not before `earliestMs`. An
 * internal alert always does, even if it learns the start late: a replica may derive the alert long after its peers.
 */
export function firingAssigner(
  nowMs: number,
  earliestMs: number,
  isInternal = false,
): (alert: Alert, last: Firing | undefined) => Firing {
  // Shared by consecutive alerts with the same start, to save memory.
  let firstFiring = nextFiring(NO_FIRING, nowMs);
  return (alert, last) => {
    if (isResolvedAt(alert, nowMs)) return last ?? NO_FIRING;
    if (last?.hasEnded === false && !(isInternal && alert.startsAtMs < last.sinceMs)) return last;
    if (isInternal) return nextFiring(last ?? NO_FIRING, Math.min(alert.startsAtMs, nowMs));
    if (last !== undefined) return nextFiring(last, nowMs);
    const sinceMs = Math.min(Math.max(alert.startsAtMs, earliestMs), nowMs);
    if (sinceMs !== firstFiring.sinceMs) firstFiring = nextFiring(NO_FIRING, sinceMs);
    return firstFiring;
  };
}
