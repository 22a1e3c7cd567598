// Decides whether each receiver was notified of an alert. No client makes this decision.
import { toTimestamp } from '../../base/time/time-format.ts';
import type { HistoryGap } from '../../history/markers.ts';
import type { AttemptedFact, FlushedFact } from '../../history/timeline/alert-fact.ts';
import { CALL_OUTCOMES } from '../../contract/call-outcomes.ts';
import {
  type Cancellation,
  INTEGRATION_STATES,
  type IntegrationDelivery,
  type ReceiverDelivery,
  RESOLUTION_SETTINGS,
} from '../../contract/timeline.ts';
import type { AttemptInProgress } from '../../notify/attempts/send-states.ts';
import { parseIntegrationName } from '../../notify/notifier.ts';
import { problemCause, type DeliveryProblem } from '../../routing/dispatch/delivery-problems.ts';
import { attemptField } from '../views.ts';
import { type Attempt, type IntegrationId, integrationKey, kindOf } from './attempts.ts';
import {
  type InheritedEntry,
  missingSettingsOf,
  type ResolutionOptions,
} from './inherited-entries.ts';

type State = IntegrationDelivery['state'];

/** A receiver that the current configuration routes the alert to. */
export interface RoutedReceiver {
  readonly receiver: string;
  readonly integrations: readonly IntegrationId[];
  /** Set with a schedule. `integrations` are then those of the member who is on call now. */
  readonly integrationsOfMember?: (member: string | undefined) => readonly IntegrationId[];
  /** The current member is not notified, because the alert was acknowledged in an earlier shift. */
  readonly isWithheld?: boolean;
  readonly canceledBy?: Cancellation | undefined;
  readonly muted: FlushedFact['muted'];
  /** The next flush, if a group holds the alert. */
  readonly nextFlushAtMs: number | undefined;
  /** The group's delivery problems that affect this alert. */
  readonly problems?: readonly DeliveryProblem[];
  /** Undefined for an integration that is no longer configured. */
  readonly optionsOf?: (id: IntegrationId) => ResolutionOptions | undefined;
  /** The slow attempt of an integration, if it lists this alert. */
  readonly slowAttempt?: (id: IntegrationId) => AttemptInProgress | undefined;
  /** Predicts whether that flush notifies an integration. Its cost grows with the size of the group. */
  readonly willNotify: (id: IntegrationId) => boolean;
}

/** Everything that is known about one firing. */
export interface Evidence {
  readonly startsMs: number;
  readonly isFiring: boolean;
  /** The start of its last acknowledgement. */
  readonly acknowledgedAtMs?: number | undefined;
  readonly routed: readonly RoutedReceiver[];
  /** Oldest first. */
  readonly flushes: readonly FlushedFact[];
  readonly attempts: readonly Attempt[];
  readonly inherited: readonly InheritedEntry[];
  readonly gaps: readonly HistoryGap[];
}

export function deliveriesOf(evidence: Evidence): readonly ReceiverDelivery[] {
  const { routed, flushes, attempts } = evidence;
  const current = flushes.filter((each) => !isPreviousEscalation(each, evidence));
  const names = new Set([...routed, ...current, ...attempts].map(({ receiver }) => receiver));
  return Array.from(names, (name) => {
    const isOwn = ({ receiver }: { readonly receiver: string }): boolean => receiver === name;
    return receiverDelivery(name, {
      ...evidence,
      routed: routed.filter(isOwn),
      flushes: flushes.filter(isOwn),
      attempts: attempts.filter(isOwn),
      inherited: evidence.inherited.filter(isOwn),
    });
  });
}

function receiverDelivery(receiver: string, evidence: Evidence): ReceiverDelivery {
  const { routed, attempts } = evidence;
  const ids = [...routed.flatMap((each) => owedIntegrations(each, evidence)), ...attempts];
  const integrations = Array.from(
    new Map(ids.map((id) => [integrationKey(id), id])).values(),
    (id) => integrationDelivery(id, evidence),
  );
  const personOf = ({ integration }: Pick<IntegrationId, 'integration'>): string | undefined =>
    parseIntegrationName(integration).person;
  const people = Array.from(new Set([...attempts, ...integrations].map(personOf)), (person) =>
    recipientDelivery(
      receiver,
      integrations.filter((each) => personOf(each) === person),
      evidence,
    ),
  );
  return {
    ...recipientDelivery(receiver, integrations, evidence),
    ...(people.length > 1 && { people }),
  };
}

/** The integrations that are listed even without an attempt. */
function owedIntegrations(
  { integrations, integrationsOfMember, isWithheld }: RoutedReceiver,
  { isFiring, flushes, attempts }: Evidence,
): readonly IntegrationId[] {
  if (integrationsOfMember === undefined) return integrations;
  // A member who came on call after the alert was resolved or acknowledged is owed no notification.
  if (attempts.length > 0) return isFiring && isWithheld !== true ? integrations : [];
  if (isFiring) return integrations;
  return onCallFlushes(flushes).flatMap(({ onCall }) => integrationsOfMember(onCall?.member));
}

/** The flushes that record who was on call for a firing. Its resolution counts only if no flush saw it fire. */
export function onCallFlushes(flushes: readonly FlushedFact[]): readonly FlushedFact[] {
  const recorded = flushes.filter(({ onCall }) => onCall !== undefined);
  const firing = recorded.filter(({ status }) => status === 'firing');
  return firing.length > 0 ? firing : recorded.slice(0, 1);
}

function recipientDelivery(
  receiver: string,
  integrations: readonly IntegrationDelivery[],
  evidence: Evidence,
): ReceiverDelivery {
  const { isFiring, routed, flushes } = evidence;
  // Without an attempt, integrations are unknown for a former route, and for a member who was not recorded.
  const isListed = routed.some((each) => isFiring || each.integrationsOfMember === undefined);
  const state =
    integrations.length === 0 && !isListed
      ? unsentState([], evidence)
      : receiverState(integrations.map((each) => each.state));
  const notified = integrations.filter((each) => state === 'not sent' || each.state !== 'not sent');
  const [notifiedAt] = notified.flatMap((each) => each.notifiedAt ?? []).sort();
  const error = integrations.find((each) => each.error !== undefined)?.error;
  const muted = isFiring || state !== 'sent' ? muteOf(evidence) : undefined;
  const dueMs = Math.min(
    ...routed.map((each) => (each.muted ? Infinity : (each.nextFlushAtMs ?? Infinity))),
  );
  const isInProgress =
    flushes.some(isSending) || integrations.some((each) => each.attemptStartedAt);
  const isWaiting = state === 'pending' && dueMs < Infinity && !isInProgress;
  const isUnsent = state === 'not sent' || state === 'partly sent';
  const skipCause = isUnsent ? integrations.find((each) => each.skipCause)?.skipCause : undefined;
  const canceledBy = state === 'not sent' ? cancellationOf(evidence) : undefined;
  const cause = (skipCause ?? canceledBy) === undefined ? causeOf(state, evidence) : undefined;
  const escalation = escalationOf(evidence);
  const call = CALL_OUTCOMES.findLast((one) => integrations.some((each) => each.call === one));
  return {
    receiver,
    state,
    integrations,
    ...(notifiedAt !== undefined && { notifiedAt }),
    ...(error !== undefined && { error }),
    ...(call !== undefined && { call }),
    ...(muted !== undefined && { muted }),
    ...(isWaiting && { dueAt: toTimestamp(dueMs) }),
    ...problemFields(state, routed),
    ...(cause !== undefined && { cause }),
    ...(skipCause !== undefined && { skipCause }),
    ...(skipCause === 'previous firing' && mergePreviousFiringFields(integrations)),
    ...(canceledBy !== undefined && { canceledBy }),
    ...(escalation !== undefined && { escalation }),
  };
}

function problemFields(
  state: ReceiverDelivery['state'],
  routed: readonly RoutedReceiver[],
): Pick<ReceiverDelivery, 'pausedUntil' | 'groupError'> {
  const { error, pausedUntilMs } = problemCause(routed.flatMap(({ problems = [] }) => problems));
  return {
    ...(pausedUntilMs !== undefined && { pausedUntil: toTimestamp(pausedUntilMs) }),
    ...(state === 'pending' && error !== undefined && { groupError: error }),
  };
}

/** A step's group drops an acknowledged alert that it has not sent, after which only its flushes are known. */
function cancellationOf(evidence: Evidence): Cancellation | undefined {
  const { routed, flushes, acknowledgedAtMs = -Infinity } = evidence;
  if (routed.length > 0) return routed[0]?.canceledBy;
  const reached = flushes.find(({ escalation, step }) => (escalation ?? step) !== undefined);
  return reached !== undefined && reached.atMs <= acknowledgedAtMs ? 'acknowledgement' : undefined;
}

/** A flush that was in progress at the start escalated the previous firing. */
export function isPreviousEscalation(
  { escalation, atMs }: FlushedFact,
  { startsMs }: Evidence,
): boolean {
  return escalation !== undefined && atMs <= startsMs;
}

/** The previous firing's escalation applies only if the alert has not escalated again. */
function escalationOf(evidence: Evidence): FlushedFact['escalation'] {
  const all = evidence.flushes.filter((each) => each.escalation !== undefined);
  return (all.find((each) => !isPreviousEscalation(each, evidence)) ?? all[0])?.escalation;
}

function integrationDelivery(id: IntegrationId, evidence: Evidence): IntegrationDelivery {
  const isOwn = (other: IntegrationId): boolean => integrationKey(other) === integrationKey(id);
  const attempts = evidence.attempts.filter(isOwn);
  const sent = attempts.filter(({ outcome }) => outcome === 'sent');
  const lastSentMs = sent.at(-1)?.atMs ?? -Infinity;
  const { error } =
    attempts.findLast((each) => each.error !== undefined && each.lastAtMs > lastSentMs) ?? {};
  const call = attempts.findLast(({ status }) => status === 'firing')?.call;
  const [slow] = evidence.routed.flatMap(({ slowAttempt }) => slowAttempt?.(id) ?? []);
  const delivery = (state: State, first?: { readonly atMs: number }): IntegrationDelivery => ({
    integration: id.integration,
    index: id.index,
    state,
    ...(first !== undefined && { notifiedAt: toTimestamp(first.atMs) }),
    ...(error !== undefined && { error }),
    ...attemptField(slow),
    ...(call !== undefined && { call }),
  });
  const listed = sent.filter((each) => kindOf(each) === 'sent');
  const firing = listed.find(({ status }) => status === 'firing');
  if (firing !== undefined) return delivery('sent', firing);
  const wasAttempted = attempts.some(({ status }) => status === 'firing');
  const inherited = wasAttempted ? undefined : evidence.inherited.findLast(isOwn);
  if (inherited?.isPreviousFiring === false) return delivery('sent', inherited);
  const state = unsentState(attempts, evidence);
  if (state === 'resolved only') return delivery(state, listed[0]);
  if (state === 'not sent' && listed.length < sent.length)
    return { ...delivery(state), skipCause: 'omitted' };
  if (inherited !== undefined && isDeduplicated(id, state, evidence))
    return { ...delivery('not sent', inherited), ...previousFiringFields(id, inherited, evidence) };
  return delivery(state);
}

type PreviousFiringFields = Pick<
  IntegrationDelivery,
  'skipCause' | 'betweenFlushes' | 'missingSettings'
>;

function previousFiringFields(
  id: IntegrationId,
  entry: InheritedEntry,
  { routed }: Evidence,
): PreviousFiringFields {
  const [options] = routed.flatMap(({ optionsOf }) => optionsOf?.(id) ?? []);
  return {
    skipCause: 'previous firing',
    ...(entry.resolution === 'between flushes' && { betweenFlushes: true }),
    missingSettings: options === undefined ? [] : missingSettingsOf(entry, options),
  };
}

function mergePreviousFiringFields(
  integrations: readonly IntegrationDelivery[],
): PreviousFiringFields {
  const skipped = integrations.filter(({ skipCause }) => skipCause === 'previous firing');
  return {
    ...(skipped.every((each) => each.betweenFlushes) && { betweenFlushes: true }),
    missingSettings: RESOLUTION_SETTINGS.filter((setting) =>
      skipped.some(({ missingSettings }) => missingSettings?.includes(setting)),
    ),
  };
}

/** Whether an inherited log entry, and nothing else, prevents or prevented the notification. */
function isDeduplicated(id: IntegrationId, state: State, evidence: Evidence): boolean {
  const { isFiring, routed, flushes } = evidence;
  if (isFiring && state === 'pending') return !routed.some(({ willNotify }) => willNotify(id));
  return (state === 'not sent' || state === 'muted') && flushes.some(couldNotify);
}

/** Whether a completed flush had the alert as firing and not muted. */
export function couldNotify({ status, progress, muted }: FlushedFact): boolean {
  return status === 'firing' && progress !== 'running' && muted === undefined;
}

/** The state of an integration that is not known to have accepted the alert as firing. */
function unsentState(attempts: readonly AttemptedFact[], evidence: Evidence): State {
  const { isFiring, routed, flushes } = evidence;
  const has = (kind: ReturnType<typeof kindOf>, status?: AttemptedFact['status']): boolean =>
    attempts.some((each) => kindOf(each) === kind && each.status === (status ?? each.status));
  const last = attempts.findLast(({ status }) => status === 'firing' || !isFiring);
  const isLastOmitted = last?.isOmitted === true;
  if (has('unknown', 'firing') || isIncomplete(attempts, evidence)) return 'unknown';
  if (isFiring) {
    if (muteOf(evidence) !== undefined) return 'muted';
    if (isLastOmitted) return 'not sent';
    if (has('failed', 'firing')) return 'failed';
    return routed.some(({ canceledBy }) => canceledBy === undefined) ? 'pending' : 'not sent';
  }
  if (has('sent')) return 'resolved only';
  if (has('unknown')) return 'unknown';
  if (isLastOmitted) return 'not sent';
  if (has('failed')) return 'failed';
  if (flushes.some(isSending)) return 'pending';
  return muteOf(evidence) === undefined ? 'not sent' : 'muted';
}

function receiverState(states: readonly State[]): ReceiverDelivery['state'] {
  const worst = INTEGRATION_STATES.find((state) => states.includes(state)) ?? 'no integrations';
  return worst !== 'sent' && states.includes('sent') ? 'partly sent' : worst;
}

/** With several routes to one receiver, the alert is muted only if all of them are. */
function muteOf({ isFiring, routed, flushes }: Evidence): FlushedFact['muted'] {
  if (!isFiring) return flushes.findLast(({ muted }) => muted !== undefined)?.muted;
  return routed.every(({ muted }) => muted !== undefined) ? routed[0]?.muted : undefined;
}

function causeOf(state: ReceiverDelivery['state'], evidence: Evidence): ReceiverDelivery['cause'] {
  const { routed, flushes, attempts } = evidence;
  if (state === 'unknown')
    return attempts.some(({ outcome }) => outcome === 'unknown') ? undefined : 'incomplete history';
  const wasGrouped = flushes.length > 0 || routed.some((each) => each.nextFlushAtMs !== undefined);
  const isEarly = wasGrouped && flushes.every(({ status }) => status === 'resolved');
  return state === 'not sent' && isEarly ? 'resolved before flush' : undefined;
}

/**
 * Whether a notification may be missing from the history. The state of a firing alert describes the present,
 * for which the notification log is sufficient, unless a resolution has replaced the entry, as in a partition.
 */
function isIncomplete(
  attempts: readonly AttemptedFact[],
  { isFiring, flushes, gaps }: Evidence,
): boolean {
  const closing = isFiring
    ? attempts.findLast(({ status, outcome }) => status === 'resolved' && outcome === 'sent')
    : flushes.findLast(({ status, progress }) => status === 'resolved' && progress === 'succeeded');
  if (isFiring && closing === undefined) return false;
  const closedMs = closing?.lastAtMs ?? Infinity;
  return gaps.some(({ fromMs = -Infinity }) => fromMs <= closedMs);
}

function isSending({ progress, status }: FlushedFact): boolean {
  return progress === 'running' && status === 'firing';
}
