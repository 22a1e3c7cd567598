// When an integration is notified, and of which alerts. `decide` is pure, and runs before each attempt. Without peers and
// failures, it makes the decisions of Alertmanager's `DedupStage`.
import { type Alert, firingSinceOf, resolvedSinceOf, TIME_TOLERANCE_MS } from '../alerts/alert.ts';
import { firingOf, hadBegunBy, isLaterFiring } from '../alerts/firing/firing.ts';
import type { LabelSet } from '../labels/label-set.ts';
import { type DedupReason, type Flush, flushSpanMs } from './flush.ts';
import { type AlertDelivery, deliveryOf } from './log/alert-delivery.ts';
import type { LogEntry } from './log/log-entry.ts';
import { type AlertSelection, mayShowPredicate, selectAlerts } from './mute-action.ts';
import type { FlushedAlert, MuteAction, NotificationReason } from './notifier.ts';

/** How long after its end an undelivered alert is retried. Bounds what a dead receiver retains. */
const MAX_UNDELIVERED_AGE_MS = 24 * 3_600_000;

/** A group and one integration, at the time of an attempt. */
export interface Situation {
  readonly flush: Pick<
    Flush,
    | 'nowMs'
    | 'timeoutMs'
    | 'peerWaitMs'
    | 'alerts'
    | 'escalation'
    | 'onCall'
    | 'restartedAtMs'
    | 'pagesEachFiring'
    | 'awaitsTurn'
  >;
  /** The alerts of the flush that were not muted. */
  readonly due: readonly FlushedAlert[];
  /** The alerts that the previous flush failed to notify, and when that flush began. */
  readonly undelivered:
    { readonly alerts: ReadonlySet<LabelSet>; readonly atMs: number } | undefined;
  /** The group's alerts now: the unmuted ones, and all. */
  readonly alerts: readonly FlushedAlert[];
  readonly all: readonly FlushedAlert[];
  readonly entry: LogEntry | undefined;
  /** The group's entries for the other members of an on-call receiver. */
  readonly otherMembers: readonly LogEntry[];
  /** Whether another replica has notified since the flush began. */
  readonly hasPeerNotified: boolean;
  /** Whether the receiver has delayed this notification, by a failure or a rate limit. */
  readonly isRetry: boolean;
  /** The time at which a repeat must be due. */
  readonly nowMs: number;
}

export interface Rules {
  readonly sendResolved: boolean;
  readonly isCall: boolean;
  readonly muteAction: MuteAction;
  readonly repeatIntervalMs: number;
  readonly hasPeers: boolean;
  /** When a firing alert had a resolution that an unreachable peer may have notified; -Infinity if it had none. */
  readonly staleResolutionMs: (alert: Alert) => number;
  /** False while a new replica may lack alerts that its peers have. */
  readonly isInformed: boolean;
  readonly hash: (labels: LabelSet) => bigint;
  readonly isAcknowledged: (alert: Alert) => boolean;
  /** Whether this replica has seen the alert resolve since the last notification. */
  readonly hasSeenResolved: (hash: bigint) => boolean;
}

/** The hashes of a notification's alerts, by status. */
export interface AlertHashes {
  readonly firing: readonly bigint[];
  readonly resolved: readonly bigint[];
}

export interface Decision extends AlertSelection {
  readonly reason: DedupReason;
  /** Whether an on-call member is not paged for alerts that were acknowledged after another member was. */
  readonly isWithheld: boolean;
  /** Whether the log entry must be renewed, because an acknowledgement or a restarted escalation withholds what is due. */
  readonly isOnHold: boolean;
  readonly hashes: AlertHashes;
  /** All alerts of the group, including muted ones. */
  readonly all: readonly FlushedAlert[];
  /** The alerts that the receiver never learns of unless this notification or a later one succeeds. */
  readonly undelivered: readonly LabelSet[];
}

/** An alert that a notification would list. */
interface Candidate {
  readonly flushed: FlushedAlert;
  readonly hash: bigint;
  readonly isFiring: boolean;
  readonly delivery: AlertDelivery;
}

/** The result of the alert selection, and the input of the overrides. */
interface Findings {
  readonly all: readonly FlushedAlert[];
  /** The selected alerts, without the outdated ones. */
  readonly current: readonly Candidate[];
  /** The firing alerts that the notification would list. */
  readonly firing: readonly Candidate[];
  readonly hasOutdated: boolean;
  readonly hasCanceled: boolean;
}

export function decide(situation: Situation, rules: Rules): Decision {
  return new Decider(situation, rules).decide();
}

class Decider {
  readonly #situation: Situation;
  readonly #rules: Rules;
  #firingAtFlush: ReadonlyMap<LabelSet, FlushedAlert> | undefined;

  constructor(situation: Situation, rules: Rules) {
    this.#situation = situation;
    this.#rules = rules;
  }

  decide(): Decision {
    const { entry, flush } = this.#situation;
    const { hash, muteAction, sendResolved } = this.#rules;
    const group = this.#withUnsentFirings();
    const selection = selectAlerts(group, muteAction, entry, { hash, nowMs: flush.nowMs });
    const selected = selection.alerts.map((each) => this.#candidateOf(each));
    const current = selected.filter((each) => !this.#isOutdated(each));
    const isWithheld = this.#isHandoverAcknowledged(current);
    const isCanceled = (each: Candidate): boolean =>
      (isWithheld && each.isFiring) || this.#isCanceled(each);
    const listed = current.filter((each) => !isCanceled(each) || each.delivery.mayShowFiring);
    const firing = listed.filter(({ isFiring }) => isFiring);
    const resolved = listed.filter(({ isFiring }) => !isFiring);

    const dueReason = this.#reasonFor(firing, resolved, this.#changedSinceFlush(group.all));
    const { reason, isOnHold = false } = this.#override(dueReason, {
      all: group.all,
      current,
      firing,
      hasOutdated: current.length < selected.length,
      hasCanceled: current.some(isCanceled),
    });

    const isUndelivered = (each: Candidate): boolean =>
      each.isFiring ? each.delivery.listedAs !== 'firing' : this.#isOwed(each);
    return {
      ...selection,
      reason,
      isWithheld,
      isOnHold,
      alerts: listed.length === selected.length ? selection.alerts : listed.map((c) => c.flushed),
      hashes: { firing: firing.map((c) => c.hash), resolved: resolved.map((c) => c.hash) },
      all: group.all,
      undelivered: sendResolved ? listed.filter(isUndelivered).map(labelsOf) : [],
    };
  }

  /** The exceptions to Alertmanager's rules. The first one that applies decides. */
  #override(
    reason: DedupReason,
    { all, current, firing, hasOutdated, hasCanceled }: Findings,
  ): { readonly reason: DedupReason; readonly isOnHold?: true } {
    const { onCall, awaitsTurn } = this.#situation.flush;
    // It would either page a previous member off duty, or close an incident that is still open.
    if (onCall?.hasEnded && all.some(({ status }) => status === 'firing'))
      return { reason: 'none' };
    const mayLackAlerts = !this.#rules.isInformed || hasOutdated;
    if (reason === 'all alerts resolved' && mayLackAlerts && this.#lacksNotifiedAlert())
      return { reason: 'held' };
    const isOnHold =
      reason === 'none' ? hasCanceled : reason === 'acknowledged' || this.#isNeedlessCall(firing);
    if (!isOnHold) return { reason };
    // An alert that awaits its turn is not acknowledged, so reports must not say that it is.
    const isAwaitingTurn = current.some(({ flushed }) => awaitsTurn?.(flushed.alert));
    return { reason: isAwaitingTurn ? 'none' : 'acknowledged', isOnHold };
  }

  /** A call reads out the firing alerts, even if it is due for the resolution of others. */
  #isNeedlessCall(firing: readonly Candidate[]): boolean {
    // Only an escalation step can skip a resolution, and still be notified when that alert fires again.
    if (!this.#rules.isCall || this.#situation.flush.pagesEachFiring === undefined) return false;
    return firing.length > 0 && firing.every(({ flushed }) => this.#isOnHold(flushed.alert));
  }

  #reasonFor(
    firing: readonly Candidate[],
    resolved: readonly Candidate[],
    changed: ReadonlySet<LabelSet>,
  ): DedupReason {
    const { sendResolved, hasPeers } = this.#rules;
    const wasFiring = (this.#situation.entry?.firing.length ?? 0) > 0;
    // A change after the flush starts no notification, as on one server. It is included in one that is due anyway.
    const startsNotification = (each: Candidate): boolean =>
      !changed.has(labelsOf(each)) || (!each.isFiring && this.#isOwed(each));
    const newlyFiring = firing.filter((each) => this.#isFiringDue(each));
    const newlyResolved = resolved.filter((each) => this.#isResolutionDue(each, wasFiring));

    if (firing.length === 0) {
      // The entry must stop listing firing alerts. A peer that has the ones that this replica lacks will do that.
      const closesEntry = wasFiring && (!hasPeers || !sendResolved) && resolved.length > 0;
      const isDue =
        newlyResolved.some(startsNotification) ||
        (closesEntry && resolved.every(startsNotification));
      return isDue ? 'all alerts resolved' : 'none';
    }
    const wantedResolved = sendResolved ? newlyResolved : [];
    const reason = reasonOfNews(newlyFiring, wantedResolved, wasFiring);
    if (
      reason !== undefined &&
      (newlyFiring.some(startsNotification) || wantedResolved.some(startsNotification))
    )
      return reason;
    const repeat = wasFiring ? this.#repeatReason(firing) : 'none';
    return repeat === 'repeat interval elapsed' ? (reason ?? repeat) : repeat;
  }

  #isFiringDue(each: Candidate): boolean {
    const { showsFiring, listedAs, firingAtMs } = each.delivery;
    const { sendResolved, staleResolutionMs } = this.#rules;
    // Only a resolution that is sent can overtake the last notification.
    if (sendResolved ? !showsFiring : listedAs !== 'firing') return !this.#isCanceled(each);
    if (sendResolved && staleResolutionMs(each.flushed.alert) > firingAtMs) return true;
    return this.#isEscalatedAgain(each);
  }

  /** After a resolution that was muted or not sent, the entry still lists the previous firing. */
  #isEscalatedAgain({ flushed: { alert } }: Candidate): boolean {
    if (this.#situation.flush.pagesEachFiring === undefined) return false;
    return !hadBegunBy(firingOf(alert), this.#notifiedAtMs) && !this.#isOnHold(alert);
  }

  #isResolutionDue(each: Candidate, wasFiring: boolean): boolean {
    const { sendResolved, hasPeers } = this.#rules;
    const { listedAs, mayShowFiring, resolvedAtMs } = each.delivery;
    if (mayShowFiring) return true;
    if (!sendResolved) return false;
    // Replicas flush at different times, so this one may still hold an alert that a peer reported a while ago.
    const isReported =
      listedAs === 'resolved' || (hasPeers && resolvedAtMs >= firingSinceOf(each.flushed.alert));
    // Alertmanager also reports an alert that fired and resolved between two flushes of a firing group.
    return (wasFiring && !isReported) || this.#isOwed(each);
  }

  /** Acknowledgements suppress only repeats. They apply early, because a peer could repeat before the next flush. */
  #repeatReason(firing: readonly Candidate[]): DedupReason {
    const { flush, nowMs } = this.#situation;
    const { repeatIntervalMs } = this.#rules;
    const notifiedAtMs = this.#notifiedAtMs;
    const isEarlierShift = notifiedAtMs < (flush.onCall?.sinceMs ?? -Infinity);
    const isRestarted = firing.some(
      ({ flushed: { alert } }) =>
        notifiedAtMs < (flush.restartedAtMs?.(alert) ?? -Infinity) && !this.#isOnHold(alert),
    );
    const dueMs = isEarlierShift || isRestarted ? -Infinity : notifiedAtMs + repeatIntervalMs;
    if (dueMs < nowMs + flushSpanMs(flush) && firing.every((c) => this.#isOnHold(c.flushed.alert)))
      return 'acknowledged';
    return dueMs < nowMs ? 'repeat interval elapsed' : 'none';
  }

  /** Whether a flush saw the now resolved alert firing, and no confirmed request has listed that firing. */
  #isOwed({ flushed: { alert }, hash, delivery }: Candidate): boolean {
    // A call would wake somebody who has nothing left to acknowledge.
    if (this.#rules.isCall) return false;
    const { flush, undelivered, isRetry } = this.#situation;
    const { listedAs, isDue, firingAtMs, resolvedAtMs } = delivery;
    const endedAtMs = resolvedSinceOf(alert);
    if (listedAs === 'firing' || flush.nowMs - endedAtMs >= MAX_UNDELIVERED_AGE_MS) return false;
    // A peer may have received the resolution slightly earlier.
    const isReported =
      resolvedAtMs >= Math.max(endedAtMs - TIME_TOLERANCE_MS, firingSinceOf(alert));
    if (firingAtMs >= firingSinceOf(alert) || isReported) return false;
    if (isDue) return true;
    if (this.#firingAlerts.has(alert.labels) && (isRetry || !this.#isDropped(alert, hash)))
      return flush.nowMs >= resolvedAtMs;
    return undelivered?.alerts.has(alert.labels) === true && undelivered.atMs >= resolvedAtMs;
  }

  /** Whether a resolution during the peer wait cancels a handover or an escalation step. */
  #isDropped(alert: Alert, hash: bigint): boolean {
    const { flush, otherMembers } = this.#situation;
    // Replicas receive a resolution at slightly different times, so the first one may never have reached this step.
    const endedAtStep =
      flush.escalation?.unless === 'acknowledged' &&
      flush.escalation.afterMs > 0 &&
      resolvedSinceOf(alert) < flush.nowMs + TIME_TOLERANCE_MS;
    // The alert's acknowledgement, which would withhold a handover, may have ended with it.
    const isHandover = otherMembers.some(
      (each) => deliveryOf(each, hash).firingAtMs >= firingSinceOf(alert),
    );
    return endedAtStep || isHandover;
  }

  /**
   * Restores to firing the owed alerts that resolved while this flush waited for its peers; the next flush sends their
   * resolution. After a failure on any replica they stay resolved, unless the receiver would then never learn of them.
   * An escalation that cannot report the resolution is dropped: there is nothing left to acknowledge.
   */
  #withUnsentFirings(): Pick<Situation, 'alerts' | 'all'> {
    const { alerts, all, due, entry, flush, isRetry } = this.#situation;
    const { sendResolved } = this.#rules;
    const hasFailed = isRetry || entry?.unconfirmed !== undefined;
    const staysResolved = sendResolved ? hasFailed : flush.escalation?.unless === 'acknowledged';
    if (alerts === due || staysResolved) return { alerts, all };
    const restore = (each: FlushedAlert): FlushedAlert => {
      const firing = each.status === 'resolved' && this.#firingAlerts.get(each.alert.labels);
      // A peer that has notified since the end has reported the alert if it knew of it.
      if (!firing || (entry?.timestampMs ?? -Infinity) >= resolvedSinceOf(each.alert)) return each;
      const candidate = this.#candidateOf(each);
      return this.#isOwed(candidate) && !candidate.delivery.isDue ? firing : each;
    };
    return { alerts: alerts.map(restore), all: all.map(restore) };
  }

  /**
   * Whether a peer has reported the firing as resolved since the flush began. This replica missed the resolution, and
   * would send a false page. If the alert does fire, the next flush sends it.
   */
  #isOutdated({ flushed, isFiring, delivery }: Candidate): boolean {
    const { hasPeerNotified } = this.#situation;
    if (!isFiring || !hasPeerNotified || delivery.listedAs !== 'resolved') return false;
    return !delivery.mayShowFiring && delivery.resolvedAtMs >= firingSinceOf(flushed.alert);
  }

  /** An acknowledgement cancels an escalation or a call, even one that is already being flushed. */
  #isCanceled({ flushed, isFiring, delivery }: Candidate): boolean {
    const { escalation, awaitsTurn } = this.#situation.flush;
    if (!isFiring || delivery.showsFiring) return false;
    if (escalation !== undefined || this.#rules.isCall) return this.#isOnHold(flushed.alert);
    return awaitsTurn?.(flushed.alert) === true;
  }

  /** For a later escalation step, an acknowledgement lasts until the restarted escalation reaches that step. */
  #isOnHold(alert: Alert): boolean {
    return this.#rules.isAcknowledged(alert) || this.#situation.flush.awaitsTurn?.(alert) === true;
  }

  /** An alert that was acknowledged before any member was notified still notifies, as for any other receiver. */
  #isHandoverAcknowledged(candidates: readonly Candidate[]): boolean {
    const { otherMembers } = this.#situation;
    if (otherMembers.length === 0) return false;
    const firing = candidates.filter(({ isFiring }) => isFiring);
    if (!firing.every(({ flushed }) => this.#rules.isAcknowledged(flushed.alert))) return false;
    const tests = otherMembers.map(mayShowPredicate);
    const unsent = firing.filter(({ delivery }) => !delivery.mayShowFiring);
    return unsent.length > 0 && unsent.every(({ hash }) => tests.some((mayShow) => mayShow(hash)));
  }

  /** If so, "all alerts resolved" is true only of the alerts that this replica has. Senders resend the others. */
  #lacksNotifiedAlert(): boolean {
    const { entry, all } = this.#situation;
    const { hash, hasSeenResolved } = this.#rules;
    const known = new Set(all.map(({ alert }) => hash(alert.labels)));
    return entry?.firing.some((each) => !known.has(each) && !hasSeenResolved(each)) === true;
  }

  /** Includes an alert that has fired again after a peer reported its resolution. A retry counts as a new flush. */
  #changedSinceFlush(all: readonly FlushedAlert[]): ReadonlySet<LabelSet> {
    const { flush, hasPeerNotified, isRetry } = this.#situation;
    if (isRetry || all === flush.alerts) return new Set();
    const flushed = new Map(flush.alerts.map((each) => [each.alert.labels, each]));
    const isChanged = (each: FlushedAlert): boolean => {
      const before = flushed.get(each.alert.labels);
      if (before?.status !== each.status) return this.#firingAlerts.get(each.alert.labels) !== each;
      if (each.status !== 'firing' || !hasPeerNotified) return false;
      const hasFiredAgain = isLaterFiring(firingOf(each.alert), firingOf(before.alert));
      return hasFiredAgain && this.#candidateOf(each).delivery.listedAs === 'resolved';
    };
    return new Set(all.filter(isChanged).map(({ alert }) => alert.labels));
  }

  get #notifiedAtMs(): number {
    const { entry } = this.#situation;
    return entry?.notifiedAtMs ?? entry?.timestampMs ?? Infinity;
  }

  /** The unmuted alerts that the flush saw firing, as they were then. */
  get #firingAlerts(): ReadonlyMap<LabelSet, FlushedAlert> {
    this.#firingAtFlush ??= new Map(
      this.#situation.due
        .filter(({ status }) => status === 'firing')
        .map((each) => [each.alert.labels, each]),
    );
    return this.#firingAtFlush;
  }

  #candidateOf(flushed: FlushedAlert): Candidate {
    const hash = this.#rules.hash(flushed.alert.labels);
    const delivery = deliveryOf(this.#situation.entry, hash);
    return { flushed, hash, isFiring: flushed.status === 'firing', delivery };
  }
}

/** In the order of Alertmanager's conditions. */
function reasonOfNews(
  firing: readonly Candidate[],
  resolved: readonly Candidate[],
  wasFiring: boolean,
): NotificationReason | undefined {
  if (firing.length > 0) return wasFiring ? 'new alerts added' : 'first notification';
  return resolved.length > 0 ? 'some alerts resolved' : undefined;
}

function labelsOf({ flushed }: Candidate): LabelSet {
  return flushed.alert.labels;
}
