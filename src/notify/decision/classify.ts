// What each listed alert is to the integration.
import { firingSinceOf } from '../../alerts/alert.ts';
import type { FlushedAlert } from '../notifier.ts';
import type { Candidate } from './candidate.ts';
import { type DecisionInput, notifiedAtMs } from './decision-input.ts';
import { followsHiddenResolution, lateChanges } from './peer-rules.ts';
import { isLaterFiringDue } from './repeats.ts';
import type { Undelivered } from './undelivered.ts';

/**
 * - `new`: it fires, and needs a page.
 * - `ended`: it has resolved, and the receiver may show it as firing.
 * - `unseen`: it fired and resolved between two flushes. As in Alertmanager, it is reported only if its group was firing.
 * - `missed`: a flush saw it firing, and it resolved before it was delivered.
 * - `unchanged`: the receiver needs no message about it.
 */
type Kind = 'new' | 'ended' | 'unseen' | 'missed' | 'unchanged';

/** A held or late alert starts no notification, but one that is due anyway includes it. */
export interface Classified extends Candidate {
  readonly kind: Kind;
  /** It has expired while this server may have missed its resends. Plan: rejoin-resolves-firing-group. */
  readonly isHeld: boolean;
  /** It has changed since the flush began, which a single server would not have seen. */
  readonly isLate: boolean;
}

export function classify(
  listed: readonly Candidate[],
  all: readonly FlushedAlert[],
  undelivered: Undelivered,
  input: DecisionInput,
): readonly Classified[] {
  const late = lateChanges(all, undelivered, input);
  return listed.map((each) => {
    const { flushed, hash, isFiring, delivery } = each;
    const kind = isFiring ? firingKind(each, input) : resolvedKind(each, undelivered, input);
    const isHeld = !isFiring && input.isHeld(flushed.alert);
    const isLate = kind !== 'missed' && late.has(flushed.alert.labels);
    return { flushed, hash, isFiring, delivery, kind, isHeld, isLate };
  });
}

function firingKind(each: Candidate, input: DecisionInput): Kind {
  const { showsFiring, listedAs } = each.delivery;
  const { policy, sendResolved } = input;
  // A concurrent or unconfirmed resolution may have reached the receiver after the page, so the alert is paged again.
  // Without `send_resolved`, none was sent. Plan: unsent-resolution-across-a-partition.
  if (sendResolved ? !showsFiring : listedAs !== 'firing')
    return policy.isCanceled(each) ? 'unchanged' : 'new';
  if (followsHiddenResolution(each, input)) return 'new';
  if (isLaterFiringDue(each, input)) return policy.needsNoPage(each) ? 'unchanged' : 'new';
  return policy.isNewAgain(each, notifiedAtMs(input)) ? 'new' : 'unchanged';
}

function resolvedKind(each: Candidate, undelivered: Undelivered, input: DecisionInput): Kind {
  const { listedAs, mayShowFiring, resolvedAtMs } = each.delivery;
  if (undelivered.outcomeOf(each) !== 'none') return 'missed';
  // The last notification need not list it: an earlier or unconfirmed request may have.
  // Plan: silence-delays-the-repair-after-a-partition.
  if (mayShowFiring) return 'ended';
  // Prometheus resends resolutions, and this replica may still hold an alert that a peer reported a while ago.
  // Plan: partitioned-replica-gets-a-resent-resolution.
  const isReported = listedAs === 'resolved' || resolvedAtMs >= firingSinceOf(each.flushed.alert);
  return input.sendResolved && !isReported ? 'unseen' : 'unchanged';
}
