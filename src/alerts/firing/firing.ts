// The identity of a firing. Acknowledgements, escalation steps and chat threads belong to one, and end with it.
import { type Alert, type Firing, isResolvedAt, TIME_TOLERANCE_MS } from '../alert.ts';

/** The record of an alert that is only known as resolved. */
export const NO_FIRING: Firing = { sinceMs: 0, afterMs: 0, hasEnded: true };

export function firingOf(alert: Alert): Firing {
  return alert.firing ?? { sinceMs: alert.startsAtMs, afterMs: 0, hasEnded: false };
}

/** Whether this firing, and not an earlier one, was in progress at `atMs`. */
export function hadBegunBy({ sinceMs, afterMs }: Firing, atMs: number): boolean {
  return afterMs < atMs && sinceMs <= atMs + TIME_TOLERANCE_MS;
}

/** Whether `firing` is another one than `previous`, which is an earlier record of the same alert. */
export function isLaterFiring(firing: Firing, previous: Firing): boolean {
  return previous.hasEnded || !hadBegunBy(firing, previous.sinceMs);
}

export function nextFiring({ afterMs }: Firing, sinceMs: number): Firing {
  return { sinceMs: Math.max(sinceMs, afterMs + 1), afterMs, hasEnded: false };
}

/** The record of a resolved alert once a flush has reported it. */
export function endedFiring(alert: Alert): Firing {
  const firing = firingOf(alert);
  if (firing.hasEnded) return firing;
  const { sinceMs, afterMs } = firing;
  const isExpired = !isResolvedAt(alert, alert.updatedAtMs);
  return {
    sinceMs,
    afterMs: isExpired ? afterMs : Math.max(alert.updatedAtMs, sinceMs),
    hasEnded: true,
  };
}

/**
 * Combines two replicas' records: the latest resolution wins, then the earliest start of a firing that has not ended. The
 * result keeps its parts, because a later start becomes the earliest once an end between the two is known. That makes it
 * independent of order and grouping.
 */
export function mergeFirings(a: Firing, b: Firing): Firing {
  const parts = [...(a.parts ?? [a]), ...(b.parts ?? [b])];
  const afterMs = Math.max(a.afterMs, b.afterMs);
  const isOngoing = (part: Firing): boolean =>
    !part.hasEnded &&
    part.sinceMs > afterMs &&
    !parts.some((other) => other.hasEnded && hadBegunBy(part, other.sinceMs));
  const starts = parts.filter(isOngoing).map(({ sinceMs }) => sinceMs);
  const hasEnded = starts.length === 0;
  const sinceMs = hasEnded ? Math.max(...parts.map((each) => each.sinceMs)) : Math.min(...starts);
  return { sinceMs, afterMs, hasEnded, parts };
}

/**
 * Merges a peer's record into ours. Returns `ours` if the change is within the tolerance, so that nothing is written or
 * announced.
 */
export function updatedFiring(ours: Firing, theirs: Firing): Firing {
  const merged = mergeFirings(ours, theirs);
  return isSameFiring(merged, ours) ? ours : merged;
}

/** Whether two records are equal within the time tolerance, because replicas receive a message at slightly different times. */
export function isSameFiring(a: Firing, b: Firing): boolean {
  return (
    a.hasEnded === b.hasEnded &&
    Math.abs(a.sinceMs - b.sinceMs) <= TIME_TOLERANCE_MS &&
    Math.abs(a.afterMs - b.afterMs) <= TIME_TOLERANCE_MS
  );
}

/** Converts a record to a clock that is `aheadMs` ahead of the one that wrote it. */
export function shiftedFiring(firing: Firing, aheadMs: number): Firing {
  if (aheadMs === 0) return firing;
  const shifted = (ms: number): number => (ms === 0 ? 0 : ms + aheadMs);
  const { sinceMs, afterMs, hasEnded } = firing;
  return { sinceMs: shifted(sinceMs), afterMs: shifted(afterMs), hasEnded };
}
