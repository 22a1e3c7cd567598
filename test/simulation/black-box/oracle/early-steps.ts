// Escalation steps that come before the incident's timer is due.
import { reachablePeriods } from '../../checks/incident-rule.ts';
import {
  containing,
  covers,
  type Interval,
  overlapsAny,
  union,
  within,
  without,
} from '../../checks/intervals.ts';
import { escalationIntegrations } from '../configuration.ts';
import type { Delivery } from '../observations.ts';
import type { AlertHistory } from './alert-history.ts';
import { REPLICATION_MS } from './conditions.ts';
import { announcementsOf, deliveriesOf, describeDelivery, type Evidence } from './evidence.ts';
import type { Finding } from './finding.ts';
import { type Incident, incidentsOf } from './incidents.ts';

/** With `escalation.steps`, the next step follows this soon if a step was not delivered. */
const UNDELIVERED_AFTER_MS = 45_000;

export function checkEarlySteps(evidence: Evidence): Finding[] {
  const { alerts, conditions, plan } = evidence;
  const incidents = incidentsOf(evidence);
  return escalationIntegrations(plan).flatMap((integration, level) =>
    alerts.flatMap((alert) =>
      announcementsOf(evidence, integration, alert.id).flatMap((delivery): Finding[] => {
        const { atMs } = delivery;
        // The alert may have resolved during the peer wait.
        const flush: Interval = [conditions.earliestFlushMs(delivery), atMs];
        const isDue = incidents.some(
          (incident) =>
            incident.members.some(
              (each) => each.alert === alert && overlapsAny(flush, [each.belongs.possibly]),
            ) && overlapsAny(flush, reachable(evidence, incident, level, delivery)),
        );
        if (isDue || isCorrection(evidence, alert, delivery)) return [];
        const message = `${describeDelivery(delivery)} escalates ${alert.id}`;
        const cause = conditions.isPartitioned([atMs, atMs]) ? 'partition' : undefined;
        return [{ kind: 'early escalation', atMs, message, cause }];
      }),
    ),
  );
}

/** Whether the step had already announced this firing, and a replica has since reported it as resolved. */
function isCorrection(evidence: Evidence, alert: AlertHistory, delivery: Delivery): boolean {
  const { id, firing, refiringsMs } = alert;
  const announced = deliveriesOf(evidence, delivery.integration, id).findLast(
    (each) => each.atMs < delivery.atMs && each.firing.includes(id),
  );
  if (announced === undefined) return false;
  const since: Interval = [announced.atMs, evidence.conditions.earliestFlushMs(delivery)];
  return (
    covers(firing.possibly, since) &&
    !refiringsMs.some((atMs) => since[0] < atMs && atMs < delivery.atMs)
  );
}

/** When the incident may reach a step, judging by the events before `delivery`. */
function reachable(
  evidence: Evidence,
  { members }: Incident,
  level: number,
  delivery: Delivery,
): Interval[] {
  const { conditions, plan } = evidence;
  const integrations = escalationIntegrations(plan);
  const waitingFor = (integration: string | undefined): Interval[] =>
    members.flatMap(({ alert, belongs }) =>
      within(possiblyWaiting(evidence, alert, integration, delivery), belongs.possibly),
    );
  const open = union(waitingFor(undefined));
  const { escalateAfterMs = Infinity } = plan.settings;
  const timers: Interval = [
    delivery.atMs - (level + 1) * escalateAfterMs - conditions.failoverMs,
    delivery.atMs,
  ];
  const afterMs =
    plan.features.includes('escalation-steps') && conditions.mayBeUndelivered(timers)
      ? Math.min(escalateAfterMs, UNDELIVERED_AFTER_MS)
      : escalateAfterMs;
  const steps = integrations.slice(0, level + 1).map((integration) => ({
    waiting: waitingFor(integration),
    afterMs,
  }));
  // A silence matches a whole group. The timers notice it at the next flush that contains an alert.
  const paused = open.flatMap(([startMs, endMs]) =>
    (members[0]?.alert.silenced.certainly ?? []).map(([fromMs, toMs]): Interval => [
      Math.max(fromMs, startMs) + conditions.flushDelayMs,
      Math.min(toMs, endMs),
    ]),
  );
  return reachablePeriods(open, steps, paused);
}

/**
 * When an alert may be open and not yet announced by a step; without a step, when it may be open. An alert stays open
 * until the flush that reports its resolution.
 */
function possiblyWaiting(
  evidence: Evidence,
  alert: AlertHistory,
  integration: string | undefined,
  judged: Delivery,
): Interval[] {
  const { conditions, acknowledgements } = evidence;
  const { id, firing, refiringsMs } = alert;
  const episodes = union(
    firing.possibly.map(([fromMs, toMs]): Interval => [
      fromMs,
      conditions.endWithDowntimeMs([toMs, conditions.deadlineMs(conditions.replicatedMs(toMs))]),
    ]),
  );
  const earlier = (integration === undefined ? [] : deliveriesOf(evidence, integration, id)).filter(
    ({ atMs }) => atMs < judged.atMs,
  );
  const listings = earlier.filter((each) => each.firing.includes(id));
  // A false resolution makes the alert new to the step again.
  const resolutionsMs = earlier
    .filter(({ resolved, atMs }) => resolved.includes(id) && containing(firing.possibly, atMs))
    .map((each) => conditions.earliestFlushMs(each));
  const [firstMs = Infinity] = episodes[0] ?? [];
  return [firstMs, ...refiringsMs, ...resolutionsMs].flatMap((startMs) => {
    const [, endMs = startMs] = containing(episodes, startMs) ?? [];
    // A notification just after a new firing may still be about the previous one.
    const announced = listings.find((each) =>
      startMs === firstMs ? each.atMs > startMs : conditions.earliestFlushMs(each) > startMs,
    );
    const acknowledged = acknowledgements.find(
      ({ sentMs, response }) =>
        sentMs - REPLICATION_MS > startMs && response?.ids.includes(id) === true,
    );
    const knownMs = [announced?.atMs, acknowledged?.response?.atMs].map((atMs) =>
      atMs === undefined ? Infinity : conditions.knownToAllMs(atMs),
    );
    return without([startMs, endMs], [[Math.min(...knownMs), Infinity]]);
  });
}
