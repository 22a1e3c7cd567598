// Compares a peer's summary with the local state of an alert. `SharedAlerts` applies the result.
import {
  type Alert,
  type Firing,
  isResolvedAt,
  MAX_RESENT_LIFETIME_MS,
  TIME_TOLERANCE_MS,
  versionOf,
} from '../alert.ts';
import { hadBegunBy, isSameFiring, updatedFiring } from '../firing/firing.ts';
import { predates } from '../firing/sender-times.ts';
import { type AlertSummary, isSameTime, supersedes } from './alert-summary.ts';

/** The state of one alert on this replica at `nowMs`. */
export interface LocalState {
  readonly existing: Alert | undefined;
  /** See `SharedAlerts.summary`. */
  readonly ours: AlertSummary | undefined;
  /** Whether `existing` was restored from disk or derived locally. */
  readonly isUnconfirmed: boolean;
  /** Whether the replica started recently, and may still be catching up. */
  readonly isStarting: boolean;
  readonly nowMs: number;
}

/** The actions that reconcile two copies. Empty if they agree. */
export interface Comparison {
  /** The peer's copy results from an outdated message. No other action applies. */
  readonly shouldOverrule?: boolean;
  readonly shouldAnnounce?: boolean;
  readonly shouldMergeEnd?: boolean;
  readonly shouldMergeFiring?: boolean;
  readonly shouldFetch?: boolean;
}

/** `theirs` must be in local time. */
export function compare(theirs: AlertSummary, local: LocalState): Comparison {
  if (isOutdated(theirs, local)) return { shouldOverrule: true };
  return theirs.status === 'firing' ? compareFiring(theirs, local) : compareEnd(theirs, local);
}

function compareEnd(end: AlertSummary, local: LocalState): Comparison {
  const endsLocalCopy = isEndedBy(end, local);
  // The body has the final annotations.
  const shouldFetch = end.isStored && (endsLocalCopy || lacksResolvedAlert(end, local));
  // The peer may crash once it has reported the end, before it can respond.
  return { shouldFetch, shouldMergeEnd: !shouldFetch || (end.firing.hasEnded && endsLocalCopy) };
}

function compareFiring(theirs: AlertSummary, { ours }: LocalState): Comparison {
  if (ours === undefined) return { shouldFetch: true };
  const isFiring = ours.status === 'firing';
  if (isFiring && isSameTime(theirs.endsAtMs, ours.endsAtMs)) return compareStarts(theirs, ours);
  if (supersedes(theirs, ours)) return { shouldFetch: true };
  const shouldAnnounce = supersedes(ours, theirs);
  return isFiring ? { ...compareStarts(theirs, ours), shouldAnnounce } : { shouldAnnounce };
}

/** Compares when two firing copies began, by the sender's clock and by the replicas' clocks. */
function compareStarts(theirs: AlertSummary, ours: AlertSummary): Comparison {
  const { startsAtMs } = ours.senderTimes;
  if (theirs.senderTimes.startsAtMs !== startsAtMs) return { shouldFetch: true };
  if (isSameFiring(theirs.firing, ours.firing)) return {};
  // In an alert storm, the replicas receive the same alert seconds apart. That needs no body.
  const needsBody = startsAtMs === undefined || updatedFiring(ours.firing, theirs.firing).hasEnded;
  return needsBody ? { shouldFetch: true } : { shouldMergeFiring: true };
}

/** Whether a peer's copy is a regular resend of the local one: the same firing, with a later end from the sender. */
export function isResend(theirs: AlertSummary, { ours, nowMs }: LocalState): boolean {
  if (ours === undefined || theirs.isReplicaTime || ours.isReplicaTime) return false;
  return (
    areFiringSinceSameTime(theirs, ours) &&
    supersedes(theirs, ours) &&
    endsLater(theirs, ours) &&
    theirs.endsAtMs - nowMs <= MAX_RESENT_LIFETIME_MS
  );
}

/**
 * Whether fetching `pending` makes it unnecessary to fetch `theirs`. Replicas that receive the same message give it
 * different versions.
 */
export function isCoveredBy(theirs: AlertSummary, pending: AlertSummary): boolean {
  if (pending.version >= theirs.version) return true;
  return areFiringSinceSameTime(theirs, pending) && isSameTime(theirs.endsAtMs, pending.endsAtMs);
}

/** Whether a peer's copy results from a message that the local copy has replaced. */
export function isOutdated(theirs: AlertSummary, { existing, ours }: LocalState): boolean {
  if (ours === undefined) return false;
  // A peer that has missed this firing could not apply `keep_firing` to the resent recovery.
  const isRecovered = ours.status === 'firing' && existing?.recoveredAtMs !== undefined;
  if (isRecovered && theirs.status === 'resolved' && endedBefore(theirs.firing, ours.firing))
    return true;
  return predates(theirs, ours);
}

/** Whether the alert fires here and `end` is more recent. */
export function isEndedBy(
  end: AlertSummary,
  { existing, isUnconfirmed, nowMs }: LocalState,
): boolean {
  if (existing === undefined || isResolvedAt(existing, nowMs)) return false;
  if (!isUnconfirmed) return end.version > versionOf(existing);
  // A restored copy outlives the peers' copies of the same message, because the downtime is added to its end. They may have
  // received it slightly earlier.
  const toleranceMs = end.status === 'expired' ? TIME_TOLERANCE_MS : 0;
  return end.version >= versionOf(existing) - toleranceMs;
}

/** Whether to store the body of a peer's ended alert. Otherwise, only its summary is merged. */
export function needsEndedAlert(end: AlertSummary, local: LocalState): boolean {
  const { existing, ours, nowMs } = local;
  if (existing !== undefined && !isResolvedAt(existing, nowMs)) return isEndedBy(end, local);
  // Sources' intake needs a resolved alert, even if it never fired here, to reject delayed messages.
  const isNew = ours === undefined ? existing === undefined : !supersedes(ours, end);
  return isNew || lacksResolvedAlert(end, local);
}

/**
 * Whether this replica lacks a resolved alert whose notification may still be due, and would be lost with the peer.
 * A starting replica may have got the tombstone from a record, without ever having had the alert.
 */
function lacksResolvedAlert(
  end: AlertSummary,
  { existing, ours, isStarting }: LocalState,
): boolean {
  if (end.status !== 'resolved') return false;
  if (ours === undefined) return existing === undefined;
  if (ours.status === 'firing' || end.version < ours.version) return false;
  return endsLater(end, ours) || (isStarting && existing === undefined);
}

/** An expiry leaves `afterMs` as it was, so the start must be earlier too. */
function endedBefore({ hasEnded, sinceMs, afterMs }: Firing, later: Firing): boolean {
  return hasEnded && !hadBegunBy(later, Math.max(sinceMs, afterMs));
}

function endsLater(a: AlertSummary, b: AlertSummary): boolean {
  return a.endsAtMs > b.endsAtMs && !isSameTime(a.endsAtMs, b.endsAtMs);
}

function areFiringSinceSameTime(a: AlertSummary, b: AlertSummary): boolean {
  return (
    a.status === 'firing' &&
    b.status === 'firing' &&
    a.senderTimes.startsAtMs === b.senderTimes.startsAtMs &&
    isSameFiring(a.firing, b.firing)
  );
}
