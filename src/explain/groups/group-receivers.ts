import type { Alert } from '../../alerts/alert.ts';
import { forEachInSteps, type Steps } from '../../base/time-slices.ts';
import { hasNotified } from '../../notify/flush-trace.ts';
import { shouldNotify } from '../../notify/flush.ts';
import { failureOf } from '../../routing/dispatch/group-failures.ts';
import type { LiveGroup } from '../../routing/dispatch/live-group.ts';
import type { LabelSet } from '../../labels/label-set.ts';
import type { GroupReceiver } from '../../contract/alerts.ts';
import { isUndeliveredCall } from '../../contract/call-outcomes.ts';
import type { Recipient } from '../../contract/recipients.ts';
import type { ListedAlert, MutedRoutes } from '../alert-states.ts';
import { recipientAt, recipientView } from '../recipient-views.ts';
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

/**
 * The receivers of a group's unmuted alerts, with their notification state. A list cannot query the history
 * per row, so it uses the part of the timeline's evidence that is in memory: the notification log and failures.
 */
export function* groupReceivers(
  alerts: readonly ListedAlert[],
  source: GroupSource,
  mutedRoutes: MutedRoutes,
): Steps<readonly GroupReceiver[]> {
  const members = new Map<LiveGroup, Set<LabelSet>>();
  yield* forEachInSteps(alerts, ({ alert: { labels }, muted }) => {
    if (muted.some(({ by }) => by === 'silence' || by === 'inhibition')) return;
    for (const liveGroup of source.groups.of(labels)) {
      const known = members.get(liveGroup);
      if (known === undefined) members.set(liveGroup, new Set([labels]));
      else known.add(labels);
    }
  });
  const receivers = new Map<string, GroupReceiver>();
  for (const [liveGroup, labels] of members) {
    const found = yield* receiverOf(liveGroup, labels, source, mutedRoutes);
    if (found === undefined) continue;
    const known = receivers.get(found.receiver);
    if (known === undefined || STATES.indexOf(found.state) < STATES.indexOf(known.state))
      receivers.set(found.receiver, { ...found, ...recipientOf(liveGroup, source) });
    yield;
  }
  return [...receivers.values()];
}

/** A group that was acknowledged in an earlier shift names the member who got its last notification. */
export function recipientOf({ group }: LiveGroup, { groups, nowMs }: GroupSource): Recipient {
  const { receiver } = group.route.options;
  if (!groups.isWithheld(group)) return recipientAt(groups.recipients, receiver, nowMs);
  const [last] = groups.evidence(group.route, group.key).toSorted((a, b) => b.atMs - a.atMs);
  return recipientView(receiver, groups.recipients.stepOf(receiver), last?.integration.member);
}

/** Undefined for an escalation step that was canceled before its first attempt. */
function* receiverOf(
  liveGroup: LiveGroup,
  wanted: ReadonlySet<LabelSet>,
  source: GroupSource,
  mutedRoutes: MutedRoutes,
): Steps<GroupReceiver | undefined> {
  const { groups, nowMs } = source;
  const { group } = liveGroup;
  const { receiver } = group.route.options;
  const muted = mutedRoutes.of(group.route);
  if (muted !== undefined) return { receiver, state: 'muted', muted };
  const integrations = groups.integrationsOf(group.route);
  if (integrations.length === 0) return { receiver, state: 'none' };
  const evidence = groups
    .evidence(group.route, group.key)
    .filter(({ integration }) => integrations.includes(integration));
  const isUnknown = evidence.some(({ isUnconfirmed }) => isUnconfirmed);
  const unsent: Alert[] = [];
  const sent: Alert[] = [];
  const refired: Alert[] = [];
  const canceled: Alert[] = [];
  const firing: Alert[] = [];
  group.forEachFiring(nowMs, (alert) => {
    if (wanted.has(alert.labels)) firing.push(alert);
  });
  yield* forEachInSteps(firing, (alert) => {
    if (unsent.length > 0 && sent.length > 0) return;
    const listed = evidence.filter((each) => each.statusOf(alert.labels) === 'firing');
    const notified = listed.filter((each) => hasNotified(each, alert));
    if (notified.length > 0) sent.push(alert);
    if (notified.length === integrations.length) return;
    if (groups.canceledBy(group.route, alert, nowMs) !== undefined) canceled.push(alert);
    else if (listed.length < integrations.length) unsent.push(alert);
    else refired.push(alert);
  });
  const failed: GroupReceiver = {
    receiver,
    state: 'failed',
    ...(isUnknown && { outcomeUnknown: true }),
    ...(sent.length > 0 && { partlySent: true }),
  };
  if (isFailing(liveGroup, source)) return failed;
  if (unsent.length === 0 && refired.length === 0) {
    if (canceled.length === 0) return { receiver, state: 'sent' };
    const hasFailedCall = evidence.some(({ call }) => isUndeliveredCall(call?.outcome));
    if (isUnknown || hasFailedCall || group.failures.length > 0) return failed;
    return sent.length > 0 ? { receiver, state: 'sent' } : undefined;
  }
  if (unsent.length === 0 && !willNotify(liveGroup, source)) return { receiver, state: 'not sent' };
  if (groups.isWithheld(group)) return { receiver, state: 'sent' };
  return isUnknown ? failed : { receiver, state: 'waiting' };
}

function willNotify(liveGroup: LiveGroup, { groups, nowMs }: GroupSource): boolean {
  const { integrations } = groups.preview(liveGroup, nowMs);
  return integrations.some(({ reason }) => shouldNotify(reason));
}

/** A failure no longer counts once a peer has delivered the notification. */
function isFailing(liveGroup: LiveGroup, { groups, nowMs }: GroupSource): boolean {
  const { failures } = liveGroup.group;
  if (failures.length === 0 && liveGroup.flushingSinceMs === undefined) return false;
  return groups
    .preview(liveGroup, nowMs)
    .integrations.some(
      ({ integration: { name, index }, reason, failing }) =>
        shouldNotify(reason) && (failing ?? failureOf(failures, name, index)) !== undefined,
    );
}
