// The rules for a replica that has waited for its peers, or may have missed something.
import { firingSinceOf, isResentRegularly } from '../../alerts/alert.ts';
import { firingOf, isLaterFiring } from '../../alerts/firing/firing.ts';
import type { LabelSet } from '../../labels/label-set.ts';
import type { FlushedAlert } from '../notifier.ts';
import { type Candidate, candidateOf } from './candidate.ts';
import type { DecisionInput } from './decision-input.ts';
import { isPaged, type Undelivered } from './undelivered.ts';

const NONE: ReadonlySet<LabelSet> = new Set();

/**
 * The alerts whose status has changed since the flush began, including one that has fired again after a peer reported its
 * resolution. A retry counts as a new flush. Plan: follower-resolves-an-alert-that-only-it-has-flushed.
 */
export function lateChanges(
  all: readonly FlushedAlert[],
  undelivered: Undelivered,
  input: DecisionInput,
): ReadonlySet<LabelSet> {
  const { flush, hasPeerNotified, isDelayedByReceiver } = input;
  // The identity check only saves time.
  if (isDelayedByReceiver || all === flush.alerts) return NONE;
  const flushed = new Map(flush.alerts.map((each) => [each.alert.labels, each]));
  const isChanged = (each: FlushedAlert): boolean => {
    // A carried-over alert counts as firing: it is still owed if it fires again. Plan: carried-over-alert-fires-again.
    const before = undelivered.firingAtFlush(each.alert.labels) ?? flushed.get(each.alert.labels);
    if (before?.status !== each.status) return true;
    if (each.status !== 'firing' || !hasPeerNotified) return false;
    const hasFiredAgain = isLaterFiring(firingOf(each.alert), firingOf(before.alert));
    return hasFiredAgain && candidateOf(each, input).delivery.listedAs === 'resolved';
  };
  return new Set(all.filter(isChanged).map(({ alert }) => alert.labels));
}

/**
 * Whether a peer has reported the firing as resolved since the flush began, or since the sender last reported it. This
 * replica missed the resolution, and would send a false page. If the alert does fire, the flush after its resend sends it.
 * Plan: resolution-reaches-only-a-clock-that-is-ahead.
 */
export function isOutdated(each: Candidate, input: DecisionInput): boolean {
  const { alert } = each.flushed;
  const { listedAs, mayShowFiring, resolvedAtMs } = each.delivery;
  if (!each.isFiring || mayShowFiring || resolvedAtMs < firingSinceOf(alert)) return false;
  if (listedAs === 'firing') return false;
  if (listedAs === 'resolved' && input.hasPeerNotified && (input.sendResolved || isPaged(each)))
    return true;
  // With this action, an alert that is logged as resolved may only have been muted.
  if (!input.hasPeers || input.muteRule === 'treat_mute_as_resolved') return false;
  return isPaged(each) && isResentRegularly(alert) && alert.updatedAtMs < resolvedAtMs;
}

/**
 * Whether an alert that has fired again needs a page although the log lists it as firing: an unreachable peer may have sent
 * its resolution, or that resolution was held. Spec: decide.spec.ts.
 */
export function followsHiddenResolution(
  { flushed: { alert }, delivery }: Candidate,
  input: DecisionInput,
): boolean {
  const staleMs = input.sendResolved ? input.staleResolutionMs(alert) : -Infinity;
  return Math.max(staleMs, input.heldResolutionMs(alert)) > delivery.firingAtMs;
}

/**
 * Whether the entry lists a firing alert that this server lacks, and may yet receive. "All alerts resolved" is then true
 * only of the alerts that it has. Without `send_resolved`, the entry also lists alerts that resolved long ago, and holding
 * it would swallow their next page. Spec: decide.spec.ts.
 */
export function mayLackAlerts(hasMissedResolution: boolean, input: DecisionInput): boolean {
  const { all, entry, hash, hasSeenResolved, isInformed, sendResolved } = input;
  if (!sendResolved || (isInformed && !hasMissedResolution)) return false;
  const known = new Set(all.map(({ alert }) => hash(alert.labels)));
  return entry?.firing.some((each) => !known.has(each) && !hasSeenResolved(each)) === true;
}
