import { type Alert, displayedStartOf } from '../../alerts/alert.ts';
import { toTimestamp } from '../../base/time/time-format.ts';
import { forEachInSteps, type Steps } from '../../base/time-slices.ts';
import { hasNotified } from '../../notify/flush-trace.ts';
import { shouldNotify } from '../../notify/flush.ts';
import { problemCause } from '../../routing/dispatch/delivery-problems.ts';
import type { LiveGroup } from '../../routing/dispatch/live-group.ts';
import type { LabelSet } from '../../labels/label-set.ts';
import type { GroupReceiver } from '../../contract/alerts.ts';
import { isUndeliveredCall } from '../../contract/call-outcomes.ts';
import type { Recipient } from '../../contract/recipients.ts';
import type { MutedRoutes } from '../alert-states.ts';
import { errorView, recipientAt, recipientView } from '../recipient-views.ts';
import type { GroupMembers } from './group-members.ts';
import type { GroupSource } from './group-status.ts';

/** The worst first. */
const STATES: readonly GroupReceiver['state'][] = [
  'failed',
  'muted',
  'not sent',
  'waiting',
  'sent',
  'none',
];

/** The state of some alerts in one aggregation group. */
interface GroupDelivery {
  readonly liveGroup: LiveGroup;
  readonly view: GroupReceiver;
  readonly undelivered?: readonly Alert[];
  readonly omitted?: readonly Alert[];
}

/** The receivers of a group's unmuted alerts, with their notification state. */
export function* groupReceivers(
  members: GroupMembers,
  source: GroupSource,
  mutedRoutes: MutedRoutes,
): Steps<readonly GroupReceiver[]> {
  const deliveries = yield* groupDeliveries(members, source, mutedRoutes);
  return Array.from(Map.groupBy(deliveries, ({ view }) => view.receiver).values(), (own) => {
    const worst = own.reduce((a, b) => (compareSeverity(b, a) < 0 ? b : a));
    const undelivered = labelsIn(own.flatMap((each) => each.undelivered ?? [])).size;
    const omitted = labelsIn(own.flatMap((each) => each.omitted ?? [])).size;
    return {
      ...worst.view,
      ...recipientOf(worst.liveGroup, source),
      ...(undelivered > 0 && { undelivered }),
      ...(omitted > 0 && { omitted }),
    };
  });
}

/** The alerts that `groupReceivers` counts as undelivered or omitted. */
export function* undeliveredAlerts(
  members: GroupMembers,
  source: GroupSource,
  mutedRoutes: MutedRoutes,
): Steps<ReadonlySet<LabelSet>> {
  const deliveries = yield* groupDeliveries(members, source, mutedRoutes);
  return labelsIn(
    deliveries.flatMap(({ undelivered = [], omitted = [] }) => [...undelivered, ...omitted]),
  );
}

function labelsIn(alerts: readonly Alert[]): ReadonlySet<LabelSet> {
  return new Set(alerts.map(({ labels }) => labels));
}

function compareSeverity(a: GroupDelivery, b: GroupDelivery): number {
  return (
    STATES.indexOf(a.view.state) - STATES.indexOf(b.view.state) ||
    (b.undelivered?.length ?? 0) - (a.undelivered?.length ?? 0)
  );
}

/**
 * A list cannot query the history per row, so it uses the part of the timeline's evidence that is in memory: the
 * notification log and failures.
 */
function* groupDeliveries(
  members: GroupMembers,
  source: GroupSource,
  mutedRoutes: MutedRoutes,
): Steps<readonly GroupDelivery[]> {
  const deliveries: GroupDelivery[] = [];
  for (const [liveGroup, alerts] of members) {
    const wanted = new Set<LabelSet>();
    yield* forEachInSteps(alerts, ({ alert, muted }) => {
      if (!muted.some(({ by }) => by === 'silence' || by === 'inhibition'))
        wanted.add(alert.labels);
    });
    if (wanted.size === 0) continue;
    const found = yield* deliveryOf(liveGroup, wanted, source, mutedRoutes);
    if (found !== undefined) deliveries.push(found);
    yield;
  }
  return deliveries;
}

/** A group that was acknowledged in an earlier shift names the member who got its last notification. */
export function recipientOf({ group }: LiveGroup, { groups, nowMs }: GroupSource): Recipient {
  const { receiver } = group.route.options;
  if (!groups.isWithheld(group)) return recipientAt(groups.recipients, receiver, nowMs);
  const [last] = groups.evidence(group.route, group.key).toSorted((a, b) => b.atMs - a.atMs);
  return recipientView(receiver, groups.recipients.stepOf(receiver), last?.integration.member);
}

/** Undefined for an escalation step that was canceled before its first attempt. */
function* deliveryOf(
  liveGroup: LiveGroup,
  wanted: ReadonlySet<LabelSet>,
  source: GroupSource,
  mutedRoutes: MutedRoutes,
): Steps<GroupDelivery | undefined> {
  const { groups, nowMs } = source;
  const { route } = liveGroup.group;
  const { receiver } = route.options;
  const muted = mutedRoutes.of(route);
  if (muted !== undefined) return { liveGroup, view: { receiver, state: 'muted', muted } };
  if (groups.integrationsOf(route).length === 0)
    return { liveGroup, view: { receiver, state: 'none' } };
  const logged = yield* loggedAlerts(liveGroup, wanted, source);
  const problems = groups.problems(liveGroup, nowMs);
  const hasFailed = problems.some(({ error }) => error !== undefined);
  const state = hasFailed ? 'failed' : stateOf(liveGroup, logged, source);
  if (state === undefined) return undefined;
  const { sent, unsent, refired, canceled, omitted, isUnknown } = logged;
  const undelivered = problems
    .flatMap((each) => each.undelivered)
    .filter(({ labels }) => wanted.has(labels));
  const candidates = {
    failed: [undelivered, unsent, canceled, sent],
    'not sent': [omitted, refired],
    waiting: [undelivered],
    sent: [],
  }[state];
  // The oldest alert is the most likely to have been part of an attempt.
  const example = candidates
    .find(({ length }) => length > 0)
    ?.reduce((a, b) => (displayedStartOf(b) < displayedStartOf(a) ? b : a));
  const { error, pausedUntilMs } = problemCause(problems);
  const view: GroupReceiver = {
    receiver,
    state,
    ...(state === 'failed' && isUnknown && { outcomeUnknown: true }),
    ...(state === 'failed' && sent.length > 0 && { partlySent: true }),
    ...(error !== undefined && { error: errorView(error, groups.recipients.stepOf(receiver)) }),
    ...(pausedUntilMs !== undefined && { pausedUntil: toTimestamp(pausedUntilMs) }),
    ...(example !== undefined && { fingerprint: example.labels.fingerprint }),
  };
  return { liveGroup, view, undelivered, omitted };
}

/** Firing alerts by what the notification log says. Those in `sent` may still be missing at some integrations. */
interface LoggedAlerts extends Readonly<
  Record<'sent' | 'unsent' | 'refired' | 'canceled' | 'omitted', readonly Alert[]>
> {
  readonly isUnknown: boolean;
  readonly hasFailedCall: boolean;
}

function* loggedAlerts(
  { group }: LiveGroup,
  wanted: ReadonlySet<LabelSet>,
  { groups, nowMs }: GroupSource,
): Steps<LoggedAlerts> {
  const integrations = groups.integrationsOf(group.route);
  const evidence = groups
    .evidence(group.route, group.key)
    .filter(({ integration }) => integrations.includes(integration));
  const unsent: Alert[] = [];
  const sent: Alert[] = [];
  const refired: Alert[] = [];
  const canceled: Alert[] = [];
  const omitted: Alert[] = [];
  const firing: Alert[] = [];
  group.forEachFiring(nowMs, (alert) => {
    if (wanted.has(alert.labels)) firing.push(alert);
  });
  yield* forEachInSteps(firing, (alert) => {
    const notified = evidence.filter((each) => hasNotified(each, alert));
    if (notified.some((each) => !each.isOmitted(alert.labels))) sent.push(alert);
    else if (notified.length > 0) omitted.push(alert);
    if (notified.length === integrations.length) return;
    const listed = evidence.filter((each) => each.statusOf(alert.labels) === 'firing');
    if (groups.canceledBy(group.route, alert, nowMs) !== undefined) canceled.push(alert);
    else if (listed.length < integrations.length) unsent.push(alert);
    else refired.push(alert);
  });
  const isUnknown = evidence.some(({ isUnconfirmed }) => isUnconfirmed);
  const hasFailedCall = evidence.some(({ call }) => isUndeliveredCall(call?.outcome));
  return { sent, unsent, refired, canceled, omitted, isUnknown, hasFailedCall };
}

/** The state of a group without an ongoing failure. */
function stateOf(
  liveGroup: LiveGroup,
  { sent, unsent, refired, canceled, omitted, isUnknown, hasFailedCall }: LoggedAlerts,
  source: GroupSource,
): 'failed' | 'not sent' | 'waiting' | 'sent' | undefined {
  const { group } = liveGroup;
  if (unsent.length === 0 && refired.length === 0) {
    if (canceled.length === 0) return omitted.length === 0 ? 'sent' : 'not sent';
    if (isUnknown || hasFailedCall || group.failures.length > 0) return 'failed';
    return sent.length > 0 ? 'sent' : undefined;
  }
  if (unsent.length === 0 && !willNotify(liveGroup, source)) return 'not sent';
  if (source.groups.isWithheld(group)) return 'sent';
  return isUnknown ? 'failed' : 'waiting';
}

function willNotify(liveGroup: LiveGroup, { groups, nowMs }: GroupSource): boolean {
  const { integrations } = groups.preview(liveGroup, nowMs);
  return integrations.some(({ reason }) => shouldNotify(reason));
}
