import { markOf, mayShowFiring, showsFiring } from './delivery-state.ts';
import { hasHash } from './hash-list.ts';
import { localTimeOf, type LogEntry, sentAtMs } from './log-entry.ts';
import { NOTES } from './notes.ts';

/** The delivery state of one alert of a group at one integration, according to the notification log. */
export interface AlertDelivery {
  /** The alert's status in the last confirmed notification. */
  readonly listedAs: 'firing' | 'resolved' | undefined;
  /** The receiver certainly has the alert as firing. */
  readonly showsFiring: boolean;
  /** The receiver may have it as firing, also after an unknown outcome, overlapping requests, or a notification without it. */
  readonly mayShowFiring: boolean;
  /** The last request that may have reached the receiver listed it as resolved. */
  readonly mayShowResolved: boolean;
  /** A flush on some replica saw it firing, and failed to notify it or queued it for `min_interval`. */
  readonly isUndelivered: boolean;
  /** When the last confirmed request with this status began, on the local wall clock; -Infinity if none is known. */
  readonly firingAtMs: number;
  readonly resolvedAtMs: number;
}

const NEVER_NOTIFIED: AlertDelivery = {
  listedAs: undefined,
  showsFiring: false,
  mayShowFiring: false,
  mayShowResolved: false,
  isUndelivered: false,
  firingAtMs: -Infinity,
  resolvedAtMs: -Infinity,
};

export function deliveryOf(entry: LogEntry | undefined, hash: bigint): AlertDelivery {
  if (entry === undefined) return NEVER_NOTIFIED;
  const { delivery } = entry;
  const mark = markOf(delivery, hash);
  return {
    listedAs: listedStatusOf(entry, hash),
    showsFiring: showsFiring(delivery, hash),
    mayShowFiring: mayShowFiring(delivery, hash),
    mayShowResolved: mark.resolvedUntil > mark.firingUntil,
    isUndelivered: mark.due > 0,
    firingAtMs: localTimeOf(entry, mark.firingFrom),
    resolvedAtMs: localTimeOf(entry, mark.resolvedFrom),
  };
}

/** Whether `isUndelivered` applies to any alert. */
export function hasUndelivered(entry: LogEntry | undefined): boolean {
  return entry?.delivery.marks.values().some(({ due }) => due > 0) === true;
}

/** When a confirmed request last listed any alert as firing, on the local wall clock; -Infinity if none is known. */
export function lastFiringAtMs(entry: LogEntry): number {
  if (entry.firing.length > 0) return sentAtMs(entry);
  const times = Array.from(entry.delivery.marks.values(), ({ firingFrom }) => firingFrom);
  return localTimeOf(entry, Math.max(0, ...times));
}

export function listedStatusOf(
  { firing, resolved }: LogEntry,
  hash: bigint,
): AlertDelivery['listedAs'] {
  if (hasHash(firing, hash)) return 'firing';
  return hasHash(resolved, hash) ? 'resolved' : undefined;
}

/** Returns a test for alerts that were notified as firing, including ones muted since. */
export function notifiedFiringPredicate(last: LogEntry): (hash: bigint) => boolean {
  if (last.firing.length === 0) return () => false;
  const mutedFiring = new Set(NOTES.mutedFiring.read(last));
  return (hash) => hasHash(last.firing, hash) || mutedFiring.has(hash);
}

/** Like `notifiedFiringPredicate`, but also covers unknown outcomes and displaced entries. */
export function mayShowPredicate(last: LogEntry): (hash: bigint) => boolean {
  const wasNotified = notifiedFiringPredicate(last);
  return (hash) => wasNotified(hash) || mayShowFiring(last.delivery, hash);
}
