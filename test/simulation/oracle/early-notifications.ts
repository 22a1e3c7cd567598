// Notifications before `group_wait` or `group_interval` has elapsed. Escalation steps have timers of their own.
import {
  isAudit,
  hasSteps,
  minIntervalMs,
  routedIntegrations,
  sendsResolved,
} from '../configuration.ts';
import { containing, covers, type Interval, overlapsAny } from '../intervals.ts';
import type { Delivery } from '../observations.ts';
import type { AlertHistory } from './alert-history.ts';
import {
  describeDelivery,
  type Evidence,
  firstAlertOf,
  groupMembers,
  shownFiring,
} from './evidence.ts';
import type { Finding } from './finding.ts';

export function checkEarlyNotifications(evidence: Evidence): Finding[] {
  const { plan, alerts, deliveries, contract, conditions } = evidence;
  const routed = deliveries.filter(({ integration }) =>
    routedIntegrations(plan).includes(integration),
  );
  const groups = Map.groupBy(routed, (each) => `${each.integration} ${each.groupKey}`);
  return [...groups.values()].flatMap((group) =>
    group.flatMap((delivery, i): Finding[] => {
      const { atMs } = delivery;
      const alert = alerts.find(({ id }) => id === firstAlertOf(delivery));
      if (alert === undefined) return [];
      const members = groupMembers(evidence, alert);
      const previous = group[i - 1];
      const isEarly =
        previous === undefined
          ? isBeforeGroupWait(evidence, members, delivery)
          : isBeforeGroupInterval(evidence, members, previous, delivery);
      const during: Interval = [conditions.earliestFlushMs(previous ?? delivery), atMs];
      // As in Alertmanager, a reload flushes every group, which ends a resolved one. Its message may still wait for `min_interval`.
      const sinceFlush: Interval = [during[0] - minIntervalMs(plan, delivery.integration), atMs];
      if (!isEarly || !contract.isHealthy(during) || conditions.hasRouteEdit(sinceFlush)) return [];
      const timer =
        previous === undefined ? 'group_wait' : `group_interval after #${previous.number}`;
      const message = `${describeDelivery(delivery)} lists ${alert.id} before ${timer}`;
      return [{ kind: 'early notification', atMs, id: alert.id, message }];
    }),
  );
}

/** As in Alertmanager, an alert whose `startsAt` is older than `group_wait` is flushed immediately. */
function isBeforeGroupWait(
  { plan, posts }: Evidence,
  members: readonly AlertHistory[],
  { atMs }: Delivery,
): boolean {
  const createdMs = atMs - plan.settings.groupWaitMs;
  return members.every(
    ({ id, firing }) =>
      !overlapsAny([0, createdMs], firing.possibly) &&
      !posts.some((each) => each.id === id && (each.startsAtMs ?? Infinity) <= createdMs),
  );
}

/**
 * As in Alertmanager, each replica has its own timer, and a group ends when its last alert resolves. An escalation step is
 * notified as soon as an alert reaches it, or an acknowledgement ends.
 */
function isBeforeGroupInterval(
  evidence: Evidence,
  members: readonly AlertHistory[],
  previous: Delivery,
  { atMs, replica, integration, firing }: Delivery,
): boolean {
  const { plan, conditions, contract } = evidence;
  if (previous.replica !== replica || previous.firing.length === 0) return false;
  // Another replica's flush may have ended the group while that message waited.
  const hasEnded = members.every((each) => !containing(each.firing.certainly, previous.atMs));
  if (plan.replicas > 1 && hasEnded) return false;
  const isStep = hasSteps(plan) && !isAudit(integration);
  if (isStep && firing.some((id) => !previous.firing.includes(id))) return false;
  // A follower's message also lists an alert that joined during its peer wait, and that reaches the step only afterwards.
  const peerWait: Interval = [previous.atMs - contract.peerWaitMs, previous.atMs];
  const hasJoined = ({ id, firing: { possibly } }: AlertHistory): boolean =>
    previous.firing.includes(id) && possibly.some(([fromMs]) => containing([peerWait], fromMs));
  if (isStep && members.some(hasJoined)) return false;
  const flushMs = conditions.earliestFlushMs(previous) - minIntervalMs(plan, integration);
  // A new alert first releases a held resolution, and then has its own `group_wait`.
  const release: Interval = [flushMs - contract.peerWaitMs, previous.atMs];
  if (members.some(({ held }) => overlapsAny(release, held))) return false;
  if (mayReplaceResolution(evidence, members, previous, flushMs)) return false;
  // The first step also restarts for the alerts that later steps do not match.
  const hasEscalation = plan.settings.escalation !== undefined && !isAudit(integration);
  const restarts = members.flatMap(({ escalates, acknowledged }) =>
    escalates || hasEscalation ? acknowledged.ends : [],
  );
  return atMs < flushMs + plan.settings.groupIntervalMs && !overlapsAny([flushMs, atMs], restarts);
}

/**
 * Whether a flush may have ended the group, and its resolution waited for `min_interval` until an alert fired. That message
 * lists the current alerts, and the new group has its own timer.
 */
function mayReplaceResolution(
  evidence: Evidence,
  members: readonly AlertHistory[],
  { integration, atMs }: Delivery,
  flushMs: number,
): boolean {
  const { plan } = evidence;
  if (minIntervalMs(plan, integration) === 0 || !sendsResolved(plan, integration)) return false;
  const shown = members.flatMap(({ id }) => shownFiring(evidence, integration, id));
  const firing = members.flatMap((each) => each.firing.certainly);
  return containing(shown, flushMs) !== undefined && !covers(firing, [flushMs, atMs]);
}
