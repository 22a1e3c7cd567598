import {
  type Alert,
  firingSinceOf,
  resolvedSinceOf,
  TIME_TOLERANCE_MS,
} from '../../alerts/alert.ts';
import { firingOf, hadBegunBy } from '../../alerts/firing/firing.ts';
import type { Candidate } from './candidate.ts';
import type { DedupReason, Flush } from '../flush.ts';
import { deliveryOf, mayShowPredicate } from '../log/alert-delivery.ts';
import type { LogEntry } from '../log/log-entry.ts';
import type { FlushedAlert } from '../notifier.ts';
import type { Paging } from '../paging.ts';

interface Recipient {
  readonly isCall: boolean;
  /** Whether the last call did not ring. The log lists its alerts as sent anyway. */
  readonly hasLastCallFailed: boolean;
  readonly sendResolved: boolean;
  /** The group's entries for the other members of an on-call receiver. */
  readonly otherMembers: readonly LogEntry[];
  readonly isAcknowledged: (alert: Alert) => boolean;
}

export interface Listing {
  readonly listed: readonly Candidate[];
  readonly omitted: readonly Candidate[];
  /** Whether alerts are omitted because they were acknowledged after another recipient was notified. */
  readonly isWithheld: boolean;
}

export interface Verdict {
  readonly reason: DedupReason;
  /** Whether the log entry must be renewed, because a notification is suppressed while its alerts keep firing. */
  readonly renewsEntry: boolean;
}

/** How acknowledgements, calls, escalation steps and handovers change a decision. Without them, it changes nothing. */
export class OnCallPolicy {
  readonly #paging: Partial<Paging>;
  readonly #flushedAtMs: number;
  readonly #recipient: Recipient;

  constructor({ paging, nowMs }: Pick<Flush, 'paging' | 'nowMs'>, recipient: Recipient) {
    this.#paging = paging ?? {};
    this.#flushedAtMs = nowMs;
    this.#recipient = recipient;
  }

  /** Whether an alert that resolved before it was sent is dropped. Unless `isDelayedByReceiver`, it only waited for peers. */
  dropsUndelivered({ flushed: { alert }, hash }: Candidate, isDelayedByReceiver: boolean): boolean {
    const { isCall, sendResolved, otherMembers } = this.#recipient;
    const cause = this.#paging.step?.cause;
    const isUnanswered = cause?.unless === 'acknowledged';
    // A call, or a later step without `send_resolved`, would page a person who has nothing left to acknowledge.
    // Plan: call-waits-past-the-hours-of-its-step.
    if (isCall || (isUnanswered && !sendResolved)) return true;
    if (isDelayedByReceiver) return false;
    // The alert resolved as its step became due. Replicas receive a resolution at slightly different times, so the first one
    // may never have reached this step. Spec: decide.spec.ts.
    const endedAtFlush = resolvedSinceOf(alert) < this.#flushedAtMs + TIME_TOLERANCE_MS;
    if (isUnanswered && cause.afterMs > 0 && endedAtFlush) return true;
    // The previous member was paged for this firing. Its acknowledgement, which would withhold the handover, may have ended
    // with it. Spec: decide.spec.ts.
    return otherMembers.some((each) => deliveryOf(each, hash).firingAtMs >= firingSinceOf(alert));
  }

  /**
   * Splits the candidates into listed and omitted alerts. An alert that the recipient may show as firing stays listed, so
   * that it does not appear to have resolved.
   */
  select(candidates: readonly Candidate[]): Listing {
    const firing = candidates.filter(({ isFiring }) => isFiring);
    const unnotified = firing.filter(({ delivery }) => !delivery.mayShowFiring);
    const isWithheld = this.#isHandoverAcknowledged(firing, unnotified);
    const omitted = isWithheld
      ? unnotified
      : (this.#omittedFromCall(firing) ?? unnotified.filter((each) => this.isCanceled(each)));
    const excluded = new Set(omitted);
    return { listed: candidates.filter((each) => !excluded.has(each)), omitted, isWithheld };
  }

  /**
   * Whether an alert that is new to the recipient starts no notification. An acknowledgement cancels an escalation or a
   * call, even one that is already being flushed. Plan: acknowledgement-ends-the-retries-of-a-step.
   */
  isCanceled(firing: Candidate): boolean {
    if (firing.delivery.showsFiring) return false;
    const isCancelable = this.#paging.step?.cause !== undefined || this.#recipient.isCall;
    return isCancelable ? this.needsNoPage(firing) : this.#awaitsTurn(firing);
  }

  /**
   * Whether an escalation step must page for a firing that began after its last notification and still needs one. After a
   * resolution that was muted or not sent, the entry still lists the previous firing.
   * Plan: alert-fires-again-before-a-follower-flushes-its-resolution.
   */
  isNewAgain(firing: Candidate, notifiedAtMs: number): boolean {
    if (this.#paging.step === undefined) return false;
    return !hadBegunBy(firingOf(firing.flushed.alert), notifiedAtMs) && !this.needsNoPage(firing);
  }

  /**
   * Whether paging has restarted since the last notification, because a shift began or an acknowledgement ended.
   * Plan: notification-just-before-an-acknowledgement-expires.
   */
  repeatsEarly(firing: Candidate, notifiedAtMs: number): boolean {
    const { shift, restartedAtMs } = this.#paging;
    if (notifiedAtMs < (shift?.sinceMs ?? -Infinity)) return true;
    const isRestarted = notifiedAtMs < (restartedAtMs?.(firing.flushed.alert) ?? -Infinity);
    return isRestarted && !this.needsNoPage(firing);
  }

  /**
   * Whether the alert is acknowledged or awaits its turn. For a later escalation step, an acknowledgement lasts until the
   * restarted escalation reaches that step. Plan: resolution-omits-an-alert-that-awaits-the-step.
   */
  needsNoPage(firing: Candidate): boolean {
    return this.#recipient.isAcknowledged(firing.flushed.alert) || this.#awaitsTurn(firing);
  }

  /** May suppress the notification, but never starts one. `all` includes the muted alerts. */
  review(reason: DedupReason, { listed, omitted }: Listing, all: readonly FlushedAlert[]): Verdict {
    // Skip a previous member while any alert fires: a notification would page them off duty, or close an incident that is
    // still open. Spec: decide.spec.ts.
    if (this.#paging.shift?.hasEnded && all.some(({ status }) => status === 'firing'))
      return { reason: 'none', renewsEntry: false };
    const firing = listed.filter(({ isFiring }) => isFiring);
    const renewsEntry =
      reason === 'none'
        ? omitted.length > 0 || firing.some((each) => this.isCanceled(each))
        : reason === 'acknowledged' || this.#isNeedlessCall(firing);
    if (!renewsEntry) return { reason, renewsEntry };
    // An alert that awaits its turn is not acknowledged, so reports must not say that it is.
    const isAwaitingTurn = [...listed, ...omitted].some((each) => this.#awaitsTurn(each));
    return { reason: isAwaitingTurn ? 'none' : 'acknowledged', renewsEntry };
  }

  /**
   * Selects the alerts that a call for other alerts omits, because they need no page and no call has delivered them.
   * Undefined if this is not such a call, or if their resolutions will be owed.
   * Plan: call-lists-an-acknowledged-alert-after-a-failed-call.
   */
  #omittedFromCall(firing: readonly Candidate[]): readonly Candidate[] | undefined {
    const { isCall, sendResolved, hasLastCallFailed } = this.#recipient;
    if (!isCall || sendResolved) return undefined;
    const answered = firing.filter((each) => this.needsNoPage(each));
    if (answered.length === firing.length) return undefined;
    return answered.filter(({ delivery }) => hasLastCallFailed || !delivery.showsFiring);
  }

  /**
   * Whether a step's call would list only firing alerts that need no page. A call reads out the firing alerts, even if it is
   * due for the resolution of others. Spec: decide.spec.ts.
   */
  #isNeedlessCall(firing: readonly Candidate[]): boolean {
    // Only an escalation step can skip a resolution, and still be notified when that alert fires again.
    if (!this.#recipient.isCall || this.#paging.step === undefined) return false;
    return firing.length > 0 && firing.every((each) => this.needsNoPage(each));
  }

  /**
   * Whether all firing alerts are acknowledged, and other members may have received all the unnotified ones. An alert that
   * was acknowledged before any member was notified still notifies, as for any other receiver. Spec: decide.spec.ts.
   */
  #isHandoverAcknowledged(firing: readonly Candidate[], unnotified: readonly Candidate[]): boolean {
    if (unnotified.length === 0) return false;
    const { otherMembers, isAcknowledged } = this.#recipient;
    const tests = otherMembers.map(mayShowPredicate);
    return (
      unnotified.every(({ hash }) => tests.some((mayShow) => mayShow(hash))) &&
      firing.every(({ flushed }) => isAcknowledged(flushed.alert))
    );
  }

  #awaitsTurn({ flushed }: Candidate): boolean {
    return this.#paging.step?.awaitsTurn(flushed.alert) === true;
  }
}
