// The rules of `repeat_interval`.
import { firingOf, hadBegunBy } from '../../alerts/firing/firing.ts';
import { DAY_MS } from '../../base/duration.ts';
import { type DedupReason, flushSpanMs } from '../flush.ts';
import type { FlushedAlert } from '../notifier.ts';
import { type Candidate, candidateOf } from './candidate.ts';
import { type DecisionInput, notifiedAtMs } from './decision-input.ts';

/** A longer repeat_interval, such as `1y`, is no reminder. It asks for one notification per firing. */
const MAX_REMINDER_MS = 31 * DAY_MS;

/**
 * Acknowledgements suppress only repeats. They apply early, because a peer could repeat before the next flush.
 * Plan: acknowledged-alert-is-not-repeated.
 */
export function repeatReason(firing: readonly Candidate[], input: DecisionInput): DedupReason {
  const { flush, nowMs, policy, repeatIntervalMs } = input;
  const lastMs = notifiedAtMs(input);
  const isEarly = firing.some((each) => policy.repeatsEarly(each, lastMs));
  const dueMs = isEarly ? -Infinity : lastMs + repeatIntervalMs;
  if (dueMs < nowMs + flushSpanMs(flush) && firing.every((each) => policy.needsNoPage(each)))
    return 'acknowledged';
  return dueMs < nowMs ? 'repeat interval elapsed' : 'none';
}

/**
 * Whether the entry lists an earlier firing, whose resolution was not sent, and is too long-lived to swallow this one. Under
 * a reminder, it waits until Alertmanager would have forgotten the entry, so that a flap sends nothing.
 * Spec: long-repeat-interval.spec.ts.
 */
export function isLaterFiringDue(each: Candidate, input: DecisionInput): boolean {
  const { nowMs, repeatIntervalMs, retentionMs } = input;
  if (repeatIntervalMs <= retentionMs || each.delivery.listedAs !== 'firing') return false;
  const isDue = repeatIntervalMs > MAX_REMINDER_MS || notifiedAtMs(input) + retentionMs < nowMs;
  return isDue && !isNotifiedFiring(each, input);
}

/**
 * Whether the entry would expire before the repeat is due, although a firing that it lists continues. It may be muted.
 * Spec: long-repeat-interval.spec.ts.
 */
export function awaitsLongRepeat(all: readonly FlushedAlert[], input: DecisionInput): boolean {
  if (input.repeatIntervalMs <= input.retentionMs) return false;
  return all.some(
    (each) => each.status === 'firing' && isNotifiedFiring(candidateOf(each, input), input),
  );
}

function isNotifiedFiring({ flushed, delivery }: Candidate, input: DecisionInput): boolean {
  return delivery.listedAs === 'firing' && hadBegunBy(firingOf(flushed.alert), notifiedAtMs(input));
}
