// Recognizes the updates that need not be saved immediately, because their sender repeats them.
import type { TimeDetail } from '../../base/time/time-format.ts';
import { type Alert, isResolvedAt, lifetimeMs } from '../alert.ts';
import { expectsResend, isFromRuleEvaluator } from '../expiry.ts';
import { firingOf, isSameFiring } from '../firing/firing.ts';

/**
 * The fraction by which an alert's lifetime may vary between resends without a rewrite. A restart
 * shortens the lifetime by at most this much, which is safe: Prometheus resends after a quarter of
 * it.
 */
const LIFETIME_TOLERANCE = 1 / 4;

/** Whether `alert` extends the firing of `previous` or repeats its recovery, and changes nothing else that could be lost. */
export function isResend(alert: Alert, previous: Alert): boolean {
  const isResolved = isResolvedAt(alert, alert.updatedAtMs);
  return (
    previous.timeout === alert.timeout &&
    previous.startsAtMs === alert.startsAtMs &&
    previous.recoveredAtMs === alert.recoveredAtMs &&
    // A peer's copy has its own record of the firing.
    (previous.firing === alert.firing || isSameFiring(firingOf(previous), firingOf(alert))) &&
    sameDetail(previous.startsAtDetail, alert.startsAtDetail) &&
    (isResolved ? repeatsRecovery(alert, previous) : extendsFiring(alert, previous)) &&
    // Texts alternate between two Prometheus replicas, and often quote a measured value.
    (hasSameTexts(alert, previous) ||
      ((isResolved || expectsResend(alert)) && isFromRuleEvaluator(alert)))
  );
}

export function hasSameTexts(a: Alert, b: Alert): boolean {
  return a.annotations === b.annotations && a.generatorUrl === b.generatorUrl;
}

function extendsFiring(alert: Alert, previous: Alert): boolean {
  return (
    !isResolvedAt(previous, alert.updatedAtMs) &&
    Math.abs(lifetimeMs(alert) - lifetimeMs(previous)) <= lifetimeMs(previous) * LIFETIME_TOLERANCE
  );
}

/** Prometheus resends a recovery for 15 minutes. */
function repeatsRecovery(alert: Alert, previous: Alert): boolean {
  return (
    isResolvedAt(previous, previous.updatedAtMs) &&
    previous.endsAtMs === alert.endsAtMs &&
    sameDetail(previous.endsAtDetail, alert.endsAtDetail)
  );
}

function sameDetail(a: TimeDetail | undefined, b: TimeDetail | undefined): boolean {
  return a === b || (a?.nanos === b?.nanos && a?.offsetMinutes === b?.offsetMinutes);
}
