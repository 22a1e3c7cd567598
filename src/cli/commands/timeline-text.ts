import { withoutErrorPage } from '../../contract/error-page.ts';
import { type CallOutcome, isUndeliveredCall } from '../../contract/call-outcomes.ts';
import type { EscalationCause } from '../../contract/history.ts';
import type { Recipient } from '../../contract/recipients.ts';
import type {
  IntegrationDelivery,
  ReceiverDelivery,
  ResolutionSetting,
  Timeline,
  TimelineEvent,
  TimelineGap,
  TimelineMute,
} from '../../contract/timeline.ts';
import { integrationName, isFallback, recipientName } from '../../contract/recipient-names.ts';
import { formatPromDuration } from '../../base/duration.ts';
import { pluralize, printable } from '../text.ts';
import { localRfc3339 } from '../times.ts';
import { formatUpdate } from './acknowledgement-text.ts';

const MUTES: Readonly<Record<TimelineMute['by'], string>> = {
  silence: 'silenced by',
  inhibition: 'inhibited by',
  mute_time_interval: 'muted during',
  active_time_interval: 'muted outside',
};

export const GAPS: Readonly<Record<TimelineGap['reason'], string>> = {
  pruned: 'the history was pruned',
  crash: 'a server crashed or became unreachable',
  lost: 'history entries were lost',
  new: 'a replica started with an empty disk',
  limit: 'the groups have too many flushes or alerts',
  unavailable: 'the history is unavailable',
};

const CALLS: Readonly<Record<CallOutcome, string>> = {
  queued: 'queued, no outcome reported',
  failed: 'failed',
  busy: 'not connected',
  unanswered: 'unanswered',
  answered: 'answered, not acknowledged',
  acknowledged: 'answered and acknowledged',
};

const ADVICE: Readonly<Record<ResolutionSetting, string>> = {
  send_resolved: 'enable send_resolved',
  mute_action: 'set mute_action: send_resolved_when_muted on the receiver',
};

const CAUSES: Readonly<
  Record<NonNullable<ReceiverDelivery['cause' | 'canceledBy']> | 'omitted', string>
> = {
  'resolved before flush': 'resolved before its first flush',
  'incomplete history': 'the history is incomplete',
  omitted: 'omitted from the notification by max_alerts or a size limit',
  acknowledgement: 'canceled by an acknowledgement',
  escalation: 'skipped, because the alert was escalated or reassigned',
};

/** Whether a receiver was notified, such as `not notified: delivery failed: status 503`. */
export function formatDelivery(delivery: ReceiverDelivery): string {
  const { state, error, groupError, pausedUntil, muted, call } = delivery;
  const notes = [
    ...(call === undefined || isUndeliveredCall(call) ? [] : [`call ${CALLS[call]}`]),
    ...(error === undefined || state === 'failed'
      ? []
      : [`last error: ${withoutErrorPage(error)}`]),
    ...delivery.integrations.flatMap(({ attemptStartedAt, ...each }) =>
      attemptStartedAt === undefined
        ? []
        : `${integrationName(each)} attempt in progress since ${localRfc3339(attemptStartedAt)}`,
    ),
    ...(groupError === undefined
      ? []
      : [`the group's last notification failed: ${withoutErrorPage(groupError)}`]),
    ...(pausedUntil === undefined
      ? []
      : [`paused by the service until ${localRfc3339(pausedUntil)}`]),
    ...(muted === undefined || state === 'muted' ? [] : [formatMute(muted)]),
  ];
  return printable([formatState(delivery), ...notes].join('; '));
}

/** Like `formatDelivery`, for an alert that is not firing. */
export function formatForecast({ state, muted }: ReceiverDelivery): string {
  if (state === 'pending') return 'would be notified';
  const reason = muted === undefined ? 'the receiver has no integrations' : formatMute(muted);
  return printable(`would not be notified: ${reason}`);
}

function formatState(delivery: ReceiverDelivery): string {
  const { notifiedAt, error = '', muted, dueAt, integrations } = delivery;
  const cause = delivery.skipCause ?? delivery.canceledBy ?? delivery.cause;
  const at = notifiedAt === undefined ? '' : ` at ${localRfc3339(notifiedAt)}`;
  const reason =
    cause === undefined
      ? ''
      : `: ${cause === 'previous firing' ? formatPreviousFiring(delivery) : CAUSES[cause]}`;
  switch (delivery.state) {
    case 'sent':
      return `notified${at}`;
    case 'partly sent': {
      const states = integrations.map((each) => `${integrationName(each)} ${each.state}`);
      return `partly notified${at} (${states.join(', ')})${reason}`;
    }
    case 'resolved only':
      return `notified only of the resolution${at}`;
    case 'failed':
      return `not notified: delivery failed: ${withoutErrorPage(error)}`;
    case 'unknown':
      return `delivery unknown${reason || ': the service did not confirm it'}`;
    case 'pending':
      if (delivery.pausedUntil !== undefined) return 'not notified yet';
      return dueAt === undefined
        ? 'being notified'
        : `will be notified at the next group flush, ${localRfc3339(dueAt)}`;
    case 'muted':
      return `not notified: ${muted === undefined ? 'muted' : formatMute(muted)}`;
    case 'not sent':
      return `${delivery.betweenFlushes ? 'notified before the flap' : 'not notified'}${reason}`;
    case 'no integrations':
      return 'not notified: the receiver has no integrations';
  }
}

function formatPreviousFiring({
  betweenFlushes = false,
  missingSettings = [],
}: Pick<ReceiverDelivery, 'betweenFlushes' | 'missingSettings'>): string {
  const cause = betweenFlushes
    ? 'the alert resolved and fired again between two flushes'
    : 'the last resolution was muted or not sent';
  const advice = missingSettings.map((setting) => ADVICE[setting]).join(', and ');
  return `${cause}, so the receiver still has the previous firing${advice && `; ${advice}`}`;
}

/** One line per event, followed by the periods that may lack events. */
export function formatTimeline(timeline: Timeline): string {
  const { events, skipped = [], handovers = [], receivers, gaps, expiry } = timeline;
  const all = [
    ...[...handovers, ...events, ...skipped].map((each) => ({
      at: each.at,
      text:
        each.kind === 'resolved' && expiry !== undefined
          ? `expired: no longer reported, last received ${localRfc3339(expiry.lastReceivedAt)}`
          : formatEvent(each),
    })),
    ...receivers.flatMap(attemptsInProgress),
  ].sort((a, b) => Date.parse(a.at) - Date.parse(b.at));
  const lines = [
    ...all.map(({ at, text }) => `${localRfc3339(at)}  ${printable(text)}`),
    ...gaps.map(({ reason, from, to }) => {
      const period = from === undefined ? 'before' : `between ${localRfc3339(from)} and`;
      return `Events ${period} ${localRfc3339(to)} may be missing: ${GAPS[reason]}.`;
    }),
  ];
  return `Timeline:\n${lines.map((line) => `  ${line}\n`).join('')}`;
}

function attemptsInProgress({
  integrations,
  ...recipient
}: ReceiverDelivery): readonly { at: string; text: string }[] {
  return integrations.flatMap(({ attemptStartedAt: at, ...each }) => {
    const name = qualifiedName({ ...recipient, ...each });
    return at === undefined ? [] : { at, text: `${name} in progress: no response yet` };
  });
}

/** `team/webhook[0]`, or `team: alice (call)`. */
function qualifiedName(
  named: Recipient & Pick<IntegrationDelivery, 'integration' | 'index'>,
): string {
  const { via, receiver, person } = named;
  return `${via ?? receiver}${person === undefined ? '/' : ': '}${integrationName(named)}`;
}

function formatEvent(event: TimelineEvent): string {
  const { kind, muted, receivers = [], receiver = '', by, comment, until } = event;
  const recipient = recipientName({ ...event, receiver });
  const user = by === undefined ? '' : ` by ${by}`;
  const suffix = comment === undefined ? '' : `: ${comment}`;
  const end = until === undefined ? '' : ` until ${localRfc3339(until)}`;
  switch (kind) {
    case 'fired':
      return by === undefined ? kind : `paged${user}`;
    case 'resolved':
      return `resolved${user}${suffix}`;
    case 'muted':
      return `${muted === undefined ? kind : formatMute(muted)} for ${receivers.join(', ')}${end}`;
    case 'deduplicated':
      return `not sent to ${recipient}: ${formatPreviousFiring(event)}`;
    case 'escalated':
      return formatEscalation(event, recipient) + user + suffix;
    case 'handover':
      return `${recipient}: ${formatHandover(event)}`;
    case 'acknowledged':
      if (event.included === true) return `included in the acknowledgement${user}${end}${suffix}`;
      return event.update === undefined
        ? `acknowledged${user}${end}${suffix}`
        : formatUpdate(event.update);
    case 'unacknowledged':
      return event.expired === true ? 'acknowledgement expired' : `unacknowledged${user}`;
    case 'sent':
    case 'failed':
    case 'unknown':
    case 'omitted':
      return formatAttempts(event);
  }
}

function formatEscalation(event: TimelineEvent, recipient: string): string {
  const { escalation, reassignedTo, reassignment = 'reassigned', returnedFrom } = event;
  const cause = returnedFrom === undefined ? '' : `: no answer from ${returnedFrom}`;
  if (reassignedTo !== undefined)
    return `${reassignment === 'reassigned' ? reassignment : 'returned'} to ${reassignedTo.name}${cause}`;
  if (escalation === undefined) return `escalated to ${recipient}`;
  return isFallback(event)
    ? `escalated to the fallback integrations of ${recipient}: ${formatCondition(escalation)}`
    : `escalated to ${recipient} ${formatEscalationCause(escalation)}`;
}

function formatHandover({ member, previousMember }: TimelineEvent): string {
  if (member === undefined) return 'nobody on call';
  if (previousMember === undefined) return `${member} came on call`;
  return `handed over from ${previousMember} to ${member}`;
}

function formatOutcome({ kind, resumed, call }: TimelineEvent): string {
  if (call !== undefined) return CALLS[call];
  if (resumed === true) return 'sent again after the acknowledgement ended';
  return kind === 'unknown' ? 'outcome unknown' : kind;
}

function formatAttempts(event: TimelineEvent): string {
  const { kind, receiver = '', integration = '', index = 0, status, count = 1, lastAt } = event;
  const { error, warning, sentBy } = event;
  const senders = sentBy === undefined ? '' : `, from ${sentBy.join(' and ')}`;
  const outcome = formatOutcome(event);
  const what = status === 'resolved' ? ' (resolved)' : '';
  const noun = kind === 'sent' || kind === 'omitted' ? 'notification' : 'attempt';
  const until = lastAt === undefined ? '' : ` until ${localRfc3339(lastAt)}`;
  const run = count > 1 ? `, ${pluralize(count, noun)}${until}` : '';
  const detail =
    kind === 'omitted'
      ? 'exceeds max_alerts or a size limit'
      : ((error && withoutErrorPage(error)) ?? warning);
  const name = qualifiedName({ ...event, receiver, integration, index });
  return `${name} ${outcome}${what}${run}${senders}${detail === undefined ? '' : `: ${detail}`}`;
}

/** `from chat: not acknowledged for 10m`. */
export function formatEscalationCause(cause: EscalationCause): string {
  return `from ${cause.from}: ${formatCondition(cause)}`;
}

function formatCondition({ unless, afterMs, requestedBy, reassignedTo }: EscalationCause): string {
  if (reassignedTo !== undefined) return `reassigned to ${reassignedTo} by ${requestedBy ?? ''}`;
  if (requestedBy !== undefined) return `requested by ${requestedBy}`;
  return `not ${unless} for ${formatPromDuration(afterMs)}`;
}

function formatMute({ by, ids, names = [], titles = [] }: TimelineMute): string {
  if (by === 'inhibition' && ids.length === 0) return 'inhibited';
  const sources = ids.map((id, i) => {
    const name = titles[i] || names[i];
    return name ? `${id} (${name})` : id;
  });
  return `${MUTES[by]} ${sources.join(', ') || 'several sources'}`;
}
