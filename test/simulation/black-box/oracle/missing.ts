// Lost and late notifications. These checks tolerate nothing.
import { containing, overlapsAny, type Interval, union, without } from '../../checks/intervals.ts';
import { clockTime } from '../../timeline.ts';
import { escalationIntegrations, TEAM_INTEGRATIONS } from '../configuration.ts';
import { isReplacedKey } from '../incidents.ts';
import type { Delivery } from '../observations.ts';
import type { AlertHistory } from './alert-history.ts';
import { deliveriesOf, type Evidence, shownFiring } from './evidence.ts';
import type { Finding } from './finding.ts';

interface Subject {
  readonly integration: string;
  readonly id: string;
  readonly status: 'firing' | 'resolved';
}

export function checkMissing(evidence: Evidence): Finding[] {
  return evidence.alerts.flatMap((alert) => [
    ...TEAM_INTEGRATIONS.flatMap((integration) => [
      ...missingFiring(evidence, alert, integration),
      ...missingEpisodes(evidence, alert, integration),
      ...missingContested(evidence, alert, integration),
    ]),
    ...missingEscalations(evidence, alert),
    ...[...TEAM_INTEGRATIONS, ...escalationIntegrations(evidence.plan)].flatMap((integration) =>
      missingResolved(evidence, alert, integration),
    ),
  ]);
}

/** Reports each period in which a receiver showed the wrong state past the deadline, while it accepted requests. */
function overdue(
  evidence: Evidence,
  { integration, id, status }: Subject,
  wrong: readonly Interval[],
  isDeliveredAt: (atMs: number) => boolean,
): Finding[] {
  const { conditions, plan } = evidence;
  const outages = union([
    ...conditions.receiverOutages(integration),
    ...slowRejections(evidence, { integration, id, status }),
  ]);
  return wrong.flatMap((period): Finding[] => {
    const missed = without(period, outages).find(
      ([fromMs, toMs]) => conditions.deadlineMs(fromMs) < Math.min(toMs, plan.endMs),
    );
    if (missed === undefined) return [];
    const message = `${integration} was not notified of ${status} ${id}, pending since ${clockTime(period[0])}`;
    const kind = isDeliveredAt(period[1]) ? 'late' : 'lost';
    return [{ kind, atMs: conditions.deadlineMs(missed[0]), message }];
  });
}

/** While a receiver that is slow for every replica takes its time to reject the notification, no replica can do better. */
export function slowRejections(
  { rejections, conditions }: Evidence,
  { integration, id, status }: Subject,
): Interval[] {
  return rejections
    .filter((each) => each.integration === integration && each[status].includes(id))
    .filter(({ atMs }) => conditions.isSlowForAllReplicas(atMs))
    .map(({ atMs, closedMs = atMs }) => [atMs, closedMs]);
}

/** After a partitioned replica has sent a false notification, no replica knows that a correction is due. */
function unnoticed(
  { conditions, posts }: Evidence,
  id: string,
  wrong: readonly Delivery[],
): Interval[] {
  return wrong.map(({ replica, atMs }) => {
    const told = posts.find(
      (each) => each.id === id && each.replica === replica && (each.acceptedMs ?? 0) > atMs,
    );
    return [atMs, Math.min(conditions.replicatedMs(atMs), told?.acceptedMs ?? Infinity)];
  });
}

function unmuted({ notifiable, silenced }: AlertHistory): Interval[] {
  return notifiable.flatMap((period) => without(period, silenced.possibly));
}

function missingFiring(
  evidence: Evidence,
  alert: AlertHistory,
  integration: string,
  due = unmuted(alert),
): Finding[] {
  const deliveries = deliveriesOf(evidence, integration, alert.id);
  const shown = shownFiring(deliveries, alert.id);
  const falselyResolved = deliveries.filter(
    ({ resolved, atMs }) => resolved.includes(alert.id) && containing(alert.firing.certainly, atMs),
  );
  const excluded = [...shown, ...unnoticed(evidence, alert.id, falselyResolved)];
  const wrong = due.flatMap((period) => without(period, excluded));
  return overdue(evidence, { integration, id: alert.id, status: 'firing' }, wrong, (atMs) =>
    shown.some(([fromMs]) => fromMs === atMs),
  );
}

/**
 * An alert that was firing at a flush must be notified, however soon it resolves after that. Only a fault of the receiver
 * or of the sender allows a report as resolved alone.
 */
function missingEpisodes(evidence: Evidence, alert: AlertHistory, integration: string): Finding[] {
  const { conditions, plan } = evidence;
  const deliveries = deliveriesOf(evidence, integration, alert.id);
  const shown = shownFiring(deliveries, alert.id);
  const outages = union(conditions.receiverOutages(integration));
  return unmuted(alert).flatMap(([fromMs, toMs]): Finding[] => {
    const mayBeResolved = conditions.mayFailToSend([fromMs, toMs + conditions.failoverMs]);
    const isReported =
      overlapsAny([fromMs, toMs], shown) ||
      deliveries.some(
        ({ atMs, firing }) => atMs > fromMs && (mayBeResolved || firing.includes(alert.id)),
      );
    const wasDue =
      toMs - fromMs > conditions.flushDelayMs + conditions.lagMs([fromMs, toMs]) &&
      toMs + conditions.failoverMs < plan.endMs;
    const [reachableMs = toMs] =
      without([toMs, Infinity], outages).find(([a, b]) => b - a >= conditions.failoverMs) ?? [];
    const deadlineMs = reachableMs + conditions.failoverMs;
    const isMutedLater = overlapsAny([toMs, deadlineMs], alert.silenced.possibly);
    if (isReported || !wasDue || isMutedLater) return [];
    const message = `${integration} was never notified that ${alert.id} fired from ${clockTime(fromMs)} to ${clockTime(toMs)}`;
    return [{ kind: 'lost', atMs: toMs, message }];
  });
}

/** The first replica in the sending order may be the one with the old resolution, so a peer wait is allowed. */
function missingContested(evidence: Evidence, alert: AlertHistory, integration: string): Finding[] {
  const { conditions, plan } = evidence;
  const shown = shownFiring(deliveriesOf(evidence, integration, alert.id), alert.id);
  const excluded = [...alert.silenced.possibly, ...conditions.receiverOutages(integration)];
  return alert.contested
    .flatMap((period) => without(period, excluded))
    .flatMap(([fromMs, toMs]): Finding[] => {
      const deadlineMs = conditions.peerDeadlineMs(fromMs);
      if (deadlineMs > Math.min(toMs, plan.endMs) || overlapsAny([fromMs, deadlineMs], shown))
        return [];
      const message = `${integration} was not notified of firing ${alert.id}, contested since ${clockTime(fromMs)}`;
      return [
        { kind: overlapsAny([fromMs, toMs], shown) ? 'late' : 'lost', atMs: deadlineMs, message },
      ];
    });
}

/** When an alert is certainly firing, unmuted and unacknowledged. */
export function certainlyOpen(evidence: Evidence, alert: AlertHistory): Interval[] {
  // An acknowledgement also covers later episodes, unless the team was notified of a resolution in between.
  const resolutions = deliveriesOf(evidence, 'team/0', alert.id).filter(({ resolved }) =>
    resolved.includes(alert.id),
  );
  const acknowledged = evidence.acknowledgements
    .filter(({ ids, response }) => (response?.ids ?? ids).includes(alert.id))
    .map(({ sentMs }): Interval => {
      const resolution = resolutions.find(
        ({ atMs }) => atMs > sentMs && !overlapsAny([atMs, atMs], alert.firing.possibly),
      );
      return [sentMs, resolution?.atMs ?? Infinity];
    });
  return unmuted(alert).flatMap((period) => without(period, acknowledged));
}

/** An alert that joins an incident may reach a step early, but never later than it would on its own. */
function missingEscalations(evidence: Evidence, alert: AlertHistory): Finding[] {
  const { conditions, plan } = evidence;
  const { escalateAfterMs } = plan.settings;
  if (escalateAfterMs === undefined || !alert.escalates) return [];
  const unacknowledged = certainlyOpen(evidence, alert);
  return escalationIntegrations(plan).flatMap((integration, level) => {
    const delayMs = conditions.flushDelayMs + (level + 1) * escalateAfterMs;
    // Each step gets its full time, so downtime that delays the first escalation delays the next one too.
    const dueMs = (fromMs: number): number =>
      level === 0 ? fromMs + delayMs : conditions.endWithDowntimeMs([fromMs, fromMs + delayMs]);
    const due = unacknowledged
      .map(([fromMs, toMs]): Interval => [dueMs(fromMs), toMs])
      .filter(([fromMs, toMs]) => fromMs < toMs);
    return missingFiring(evidence, alert, integration, due);
  });
}

function missingResolved(evidence: Evidence, alert: AlertHistory, integration: string): Finding[] {
  const { conditions, plan } = evidence;
  const deliveries = deliveriesOf(evidence, integration, alert.id);
  const shown = shownFiring(deliveries, alert.id);
  const falselyFiring = deliveries.filter(
    ({ firing, atMs }) => firing.includes(alert.id) && !containing(alert.firing.possibly, atMs),
  );
  const firing = alert.firing.possibly.map(([fromMs, toMs]): Interval => [
    fromMs,
    conditions.replicatedMs(toMs),
  ]);
  const wrong = shown
    .flatMap((period) =>
      without(period, [...firing, ...unnoticed(evidence, alert.id, falselyFiring)]),
    )
    // As in Alertmanager, a route edit replaces the group before it has sent the resolution.
    .filter(([fromMs, toMs]) => {
      const { groupKey = '' } = deliveries.findLast(({ atMs }) => atMs <= fromMs) ?? {};
      const [editMs = Infinity] = conditions.routeEdit ?? [];
      return !(
        integration.startsWith('team/') &&
        isReplacedKey(plan.routeEdit, groupKey) &&
        editMs < toMs
      );
    })
    // As in Alertmanager, an alert that is muted when its resolution is flushed sends no resolved notification.
    .filter(([fromMs, toMs]) => {
      const endedMs =
        alert.firing.certainly.findLast(([startMs]) => startMs < fromMs)?.[1] ?? fromMs;
      const outage = conditions.receiverOutages(integration).find(([startMs]) => startMs < toMs);
      const flushedMs = Math.max(fromMs, outage?.[1] ?? 0) + conditions.failoverMs;
      return !overlapsAny([Math.min(endedMs, fromMs), flushedMs], alert.silenced.possibly);
    });
  return overdue(evidence, { integration, id: alert.id, status: 'resolved' }, wrong, (atMs) =>
    shown.some(([, toMs]) => toMs === atMs && toMs < Infinity),
  );
}
