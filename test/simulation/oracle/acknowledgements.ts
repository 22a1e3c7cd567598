// Notifications that an acknowledgement should have stopped.
import { escalationIntegrations } from '../configuration.ts';
import { containing, covers, type Interval } from '../intervals.ts';
import type { Delivery } from '../observations.ts';
import type { AlertHistory } from './alert-history.ts';
import {
  announcementsOf,
  deliveriesOf,
  describeDelivery,
  type Evidence,
  shownFiring,
} from './evidence.ts';
import { REPLICATION_MS } from './fault-periods.ts';
import type { Finding } from './finding.ts';

export function checkAcknowledgements(evidence: Evidence): Finding[] {
  return evidence.alerts.flatMap((alert) => [
    ...rejections(evidence, alert),
    ...escalationIntegrations(evidence.plan).flatMap((integration) =>
      [
        ...new Set([
          ...announcementsOf(evidence, integration, alert),
          ...regroupedPages(evidence, integration, alert),
        ]),
      ].flatMap((delivery) => acknowledgedEscalation(evidence, alert, delivery)),
    ),
  ]);
}

/** After a route edit: a new group's first notification, unless it also lists a resolved or unacknowledged alert. */
function regroupedPages(evidence: Evidence, integration: string, { id }: AlertHistory): Delivery[] {
  const { deliveries, alerts } = evidence;
  return deliveriesOf(evidence, integration, id).filter(
    (delivery) =>
      delivery.firing.includes(id) &&
      delivery.resolved.length === 0 &&
      delivery ===
        deliveries.find(
          (each) => each.integration === integration && each.groupKey === delivery.groupKey,
        ) &&
      alerts.every(
        (each) =>
          !delivery.firing.includes(each.id) ||
          acknowledgedMs(evidence, each, delivery) !== undefined,
      ),
  );
}

/** When the alert's current episode was acknowledged, if that was long enough before a notification to stop it. */
export function acknowledgedMs(
  { conditions }: Evidence,
  { acknowledged }: AlertHistory,
  delivery: Delivery,
): number | undefined {
  const [sinceMs = Infinity] = containing(acknowledged.certainly, delivery.atMs) ?? [];
  return sinceMs < conditions.earliestFlushMs(delivery) ? sinceMs : undefined;
}

/** Whether a partition may have kept an acknowledgement from the notifying replica. One that was down learns of it when it returns. */
export function isUnreplicated(
  { conditions }: Evidence,
  sinceMs: number,
  delivery: Delivery,
): boolean {
  const [, upMs = sinceMs] = containing(conditions.downtimesOf(delivery.replica), sinceMs) ?? [];
  return conditions.replicatedMs(upMs) > conditions.earliestFlushMs(delivery);
}

function acknowledgedEscalation(
  evidence: Evidence,
  alert: AlertHistory,
  delivery: Delivery,
): Finding[] {
  const { atMs } = delivery;
  const message = `${describeDelivery(delivery)} escalates ${alert.id}`;
  const sinceMs = acknowledgedMs(evidence, alert, delivery);
  if (sinceMs === undefined || isOnlyListed(evidence, alert, delivery)) return [];
  const isCutOff =
    isUnreplicated(evidence, sinceMs, delivery) ||
    correctsResolution(evidence, alert, sinceMs, delivery);
  const cause = isCutOff ? 'partition' : undefined;
  return [{ kind: 'acknowledged escalation', atMs, sinceMs, id: alert.id, message, cause }];
}

/** As in Alertmanager, a message that is due for another alert still lists those that the step shows as firing. */
function isOnlyListed(evidence: Evidence, { id }: AlertHistory, delivery: Delivery): boolean {
  const { integration, atMs, firing, resolved } = delivery;
  const wasShown = (each: string): boolean =>
    containing(shownFiring(evidence, integration, each), atMs - 1) !== undefined;
  const isOpen = (each: AlertHistory): boolean =>
    firing.includes(each.id) && acknowledgedMs(evidence, each, delivery) === undefined;
  return wasShown(id) && (resolved.some(wasShown) || evidence.alerts.some(isOpen));
}

/** Whether the alert had already escalated, and a partition resolved it falsely after `sinceMs`. */
function correctsResolution(
  evidence: Evidence,
  { id }: AlertHistory,
  sinceMs: number,
  { integration, atMs }: Delivery,
): boolean {
  const last = deliveriesOf(evidence, integration, id).findLast((each) => each.atMs < atMs);
  return (
    last?.resolved.includes(id) === true &&
    last.atMs > sinceMs &&
    evidence.conditions.isPartitioned([last.atMs, last.atMs])
  );
}

/** Any ready replica must accept the acknowledgement of a firing alert. */
function rejections(
  { acknowledgements, contract, conditions }: Evidence,
  alert: AlertHistory,
): Finding[] {
  return acknowledgements.flatMap(
    ({ ids, replica, sentMs, acceptedMs, acknowledged }): Finding[] => {
      if (acceptedMs === undefined || !ids.includes(alert.id) || acknowledged?.includes(alert.id))
        return [];
      const during: Interval = [sentMs - REPLICATION_MS - contract.skewMs, acceptedMs];
      if (!covers(alert.firing.certainly, during)) return [];
      const message = `r${replica} did not acknowledge firing ${alert.id}`;
      const cause = conditions.isPartitioned(during) ? 'partition' : undefined;
      return [{ kind: 'acknowledgement rejected', atMs: sentMs, id: alert.id, message, cause }];
    },
  );
}
