// Which firings an acknowledgement covers.
import {
  type Alert,
  displayedStartOf,
  firingSinceOf,
  isResolvedAt,
  TIME_TOLERANCE_MS,
} from '../../alerts/alert.ts';
import { firingOf, hadBegunBy } from '../../alerts/firing/firing.ts';
import { type Acknowledgement, isInEffect } from './acknowledgement.ts';
import { includedSinceMs } from './inclusion.ts';

/**
 * The scope of an acknowledgement of `alerts`. If the request has waited during a stall, for up to `waitedMs`, they may have
 * fired again on a peer.
 */
export function scopeOf(
  alerts: readonly Alert[],
  nowMs: number,
  waitedMs: number,
): Pick<Acknowledgement, 'alerts' | 'firedBeforeMs'> {
  // The next firing of a resolved alert can begin within the time tolerance of now, and must not be covered.
  const seenFiringMs = alerts.some((alert) => isResolvedAt(alert, nowMs)) ? 0 : nowMs - waitedMs;
  return {
    alerts: alerts.map(({ labels }) => labels.fingerprint).sort(),
    // The clock of the replica that received the alert may be ahead.
    firedBeforeMs: alerts.reduce(
      (latest, alert) => Math.max(latest, firingSinceOf(alert)),
      seenFiringMs,
    ),
  };
}

/** Whether it covers the alert's current firing. The caller has already matched the fingerprint. */
export function covers(acknowledgement: Acknowledgement, alert: Alert, nowMs: number): boolean {
  return isOfFiring(acknowledgement, alert) && isInEffect(acknowledgement, nowMs);
}

/** Like `covers`, but also after it has ended. */
export function isOfFiring(acknowledgement: Acknowledgement, alert: Alert): boolean {
  return (
    hadBegunBy(firingOf(alert), acknowledgement.firedBeforeMs) || isIncluded(acknowledgement, alert)
  );
}

/** Whether the alert's current firing joined the incident after the user had acknowledged it. */
export function isIncluded(acknowledgement: Acknowledgement, alert: Alert): boolean {
  if (acknowledgement.inclusions === undefined) return false;
  const sinceMs = includedSinceMs(acknowledgement, alert.labels.fingerprint);
  return sinceMs !== undefined && hadBegunBy(firingOf(alert), sinceMs);
}

/**
 * Whether a user who saw alerts that started by `startedByMs` saw this firing. A flap moves only the displayed start, and
 * replicas may display slightly different ones.
 */
export function wasShown(alert: Alert, startedByMs: number): boolean {
  return Math.min(displayedStartOf(alert), firingSinceOf(alert)) <= startedByMs + TIME_TOLERANCE_MS;
}
