// Combines the copy of an alert that is current with what another replica knows about its firing.
import {
  type Alert,
  type Firing,
  firingSinceOf,
  isResentRegularly,
  TIME_TOLERANCE_MS,
  versionOf,
} from '../alert.ts';
import { firingOf, nextFiring, NO_FIRING, updatedFiring } from './firing.ts';
import {
  firingTimesOf,
  predates,
  type Report,
  senderTimesOf,
  withLaterStart,
} from './sender-times.ts';

type Copy = Report & { readonly firing: Firing };

/** Merges two firing copies. As in `mergeIncoming`, the earlier start applies, unless its firing has ended. */
export function mergeFiringCopies(newer: Alert, older: Alert): Alert {
  const merged = withFiring(newer, updatedFiring(firingOf(newer), firingOf(older)));
  if (firingSinceOf(older) <= firingOf(merged).afterMs) return merged;
  const isNewerCurrent = firingSinceOf(newer) > firingOf(merged).afterMs;
  const { startsAtMs, startsAtDetail } =
    isNewerCurrent && newer.startsAtMs <= older.startsAtMs ? newer : older;
  // A recovery must not adopt a later start, which would hide that it predates that firing.
  const senderTimes =
    newer.recoveredAtMs === undefined
      ? withLaterStart(senderTimesOf(newer), firingTimesOf(older))
      : senderTimesOf(newer);
  const isUnchanged =
    startsAtMs === merged.startsAtMs && senderTimes.startsAtMs === senderTimesOf(merged).startsAtMs;
  return isUnchanged ? merged : { ...merged, startsAtMs, startsAtDetail, senderTimes };
}

/** Merges a firing copy with the record of an older one that had stopped firing. Only its flushed resolution counts. */
export function mergeAfterEnd(alert: Alert, { afterMs }: Firing): Alert {
  return withFiring(alert, updatedFiring(firingOf(alert), { ...NO_FIRING, afterMs }));
}

/**
 * The record of an alert that a peer has as resolved. A replica that reads the messages of that firing late takes them for
 * a new one, which the notification log would not cover. The earlier record wins, whichever replica merges first.
 */
export function mergeResolvedFiring(ours: Copy, end: Copy): Firing {
  const merged = updatedFiring(ours.firing, end.firing);
  const isOriginal = (copy: Copy, other: Copy): boolean => {
    const { sinceMs, hasEnded } = copy.firing;
    const isEarlier = sinceMs !== 0 && sinceMs < merged.sinceMs - TIME_TOLERANCE_MS;
    return hasEnded && isEarlier && isCoveredBy(other, copy);
  };
  if (isOriginal(end, ours)) return end.firing;
  return end.status === 'resolved' && isOriginal(ours, end) ? ours.firing : merged;
}

function isCoveredBy(ours: Report, end: Report): boolean {
  if (ours.status !== 'resolved') return predates(ours, end);
  const { startsAtMs, resolvedAtMs } = ours.senderTimes;
  return (
    resolvedAtMs !== undefined &&
    resolvedAtMs === end.senderTimes.resolvedAtMs &&
    startsAtMs === end.senderTimes.startsAtMs
  );
}

/**
 * Attaches the firing to the alert. If it has ended, starts the next one: the replica that received the alert had missed the
 * end.
 */
function withFiring(alert: Alert, firing: Firing): Alert {
  if (!firing.hasEnded) return firing === alert.firing ? alert : { ...alert, firing };
  // Without resends, the next firing starts at the last post, so that an acknowledgement made before that post does not
  // cover it.
  const next = nextFiring(firing, isResentRegularly(alert) ? 0 : alert.updatedAtMs);
  const senderTimes = senderTimesOf(alert);
  const startsAtMs = Math.min(senderTimes.startsAtMs ?? next.sinceMs, alert.endsAtMs);
  // Only a later version replaces the record that the database carries across a partition.
  const version = versionOf(alert) + 1;
  return { ...alert, startsAtMs, startsAtDetail: undefined, firing: next, senderTimes, version };
}
