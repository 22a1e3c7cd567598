// Escalation steps that come before the incident's timer is due.
import { reachablePeriods } from './incident-rule.ts';
import {
  containing,
  covers,
  type Interval,
  overlapsAny,
  union,
  within,
  without,
} from '../intervals.ts';
import { escalationIntegrations, isPhone } from '../configuration.ts';
import type { Delivery } from '../observations.ts';
import type { AlertHistory } from './alert-history.ts';
import { SLACK_MS } from './contract.ts';
import { missedDeadlineMs } from './deadlines.ts';
import { REPLICATION_MS } from './fault-periods.ts';
import {
  announcementsOf,
  deliveriesOf,
  describeDelivery,
  type Evidence,
  groupMembers,
  reportsOthers,
} from './evidence.ts';
import type { Finding } from './finding.ts';
import { type Incident, incidentsOf } from './incidents.ts';

/** From `guides/escalation.md`: with `escalation.steps`, the next step follows this soon if a step was not delivered. */
const UNDELIVERED_AFTER_MS = 45_000;

export function checkEarlySteps(evidence: Evidence): Finding[] {
  const { alerts, contract, conditions, plan } = evidence;
  const incidents = incidentsOf(evidence);
  return escalationIntegrations(plan).flatMap((integration, level) =>
    alerts.flatMap((alert) =>
      announcementsOf(evidence, integration, alert).flatMap((delivery): Finding[] => {
        const { atMs } = delivery;
        // The alert may have resolved during the peer wait.
        const flush: Interval = [conditions.earliestFlushMs(delivery), atMs + contract.skewMs];
        const isDue = incidents.some(
          (incident) =>
            incident.members.some(
              (each) => each.alert === alert && overlapsAny(flush, [each.belongs.possibly]),
            ) && overlapsAny(flush, reachable(evidence, incident, level, delivery)),
        );
        const isRelisted =
          isCorrection(evidence, alert, delivery) || reportsOthers(evidence, alert, delivery);
        const message = `${describeDelivery(delivery)} escalates ${alert.id}`;
        if (!isRelisted && isOffDuty(evidence, delivery))
          return [{ kind: 'muted', atMs, id: alert.id, message }];
        if (isDue || isRelisted) return [];
        const sinceMs = timersSinceMs(evidence, level, delivery);
        const isExcused =
          isUninformed(evidence, alert, delivery) || hasFalsePage(evidence, alert, [sinceMs, atMs]);
        const cause = isExcused ? 'partition' : undefined;
        return [{ kind: 'early escalation', atMs, sinceMs, id: alert.id, message, cause }];
      }),
    ),
  );
}

/** Whether a step is first notified of its group outside its time intervals. One that was reached before may still be retried. */
function isOffDuty(
  { conditions, contract, deliveries, plan }: Evidence,
  delivery: Delivery,
): boolean {
  const { integration, groupKey, atMs } = delivery;
  const [fromMs = Infinity, toMs = 0] = conditions.offDuty(integration)[0] ?? [];
  const isFirst =
    delivery ===
    deliveries.find((each) => each.integration === integration && each.groupKey === groupKey);
  const mayHaveWaited =
    fromMs > 0 && (isPhone(plan, integration) || !contract.isHealthy([fromMs, atMs]));
  return (
    isFirst &&
    !mayHaveWaited &&
    contract.skewMs === 0 &&
    !conditions.hasRouteEdit([fromMs, atMs]) &&
    covers([[fromMs, toMs]], [conditions.earliestFlushMs(delivery), atMs])
  );
}

/** When the timers that lead to a step began at the earliest. */
function timersSinceMs({ plan, contract }: Evidence, level: number, { atMs }: Delivery): number {
  return atMs - (level + 1) * (plan.settings.escalation?.afterMs ?? Infinity) - contract.boundMs;
}

/**
 * Whether a post, acknowledgement or notification of the alert's group is known only to the other side of a partition. A
 * cut-off is an excuse only for missing what stops a timer: a resolution or an acknowledgement.
 */
function isUninformed(
  evidence: Evidence,
  alert: AlertHistory,
  { replica, atMs }: Delivery,
): boolean {
  const { conditions, posts, acknowledgements, deliveries } = evidence;
  const ids = groupMembers(evidence, alert).map(({ id }) => id);
  const isRelated = (id: string): boolean => ids.includes(id);
  const isCutOff = containing(conditions.cutOffs(), atMs) !== undefined;
  const requests = [
    ...posts
      .filter(({ id, acceptedMs }) => isRelated(id) && acceptedMs !== undefined)
      .filter(({ firing }) => !(firing && isCutOff)),
    ...acknowledgements.filter((each) => each.ids.some(isRelated)),
    ...deliveries
      .filter(({ firing, resolved }) => [...(isCutOff ? [] : firing), ...resolved].some(isRelated))
      .map((each) => ({ replica: each.replica, sentMs: each.atMs })),
  ];
  return [...Map.groupBy(requests, ({ sentMs }) => sentMs)].some(
    ([sentMs, copies]) =>
      sentMs < atMs &&
      atMs <= conditions.replicatedMs(sentMs) &&
      copies.every((each) => conditions.areSeparated(each.replica, replica, [sentMs, sentMs])),
  );
}

/** Whether a partitioned replica has flushed a page while the alert was not firing. A timer starts with that flush, true or not. */
function hasFalsePage(evidence: Evidence, { id, firing }: AlertHistory, timers: Interval): boolean {
  const page = deliveriesOf(evidence, 'team/0', id).findLast(({ atMs }) =>
    containing([timers], atMs),
  );
  if (page?.firing.includes(id) !== true) return false;
  const flush: Interval = [evidence.conditions.earliestFlushMs(page), page.atMs];
  return without(flush, firing.possibly).some((each) => evidence.conditions.isPartitioned(each));
}

/** Whether the step had already announced this firing, and a replica has since reported it as resolved. */
function isCorrection(evidence: Evidence, alert: AlertHistory, delivery: Delivery): boolean {
  const { id, firing, refiringsMs, acknowledged, muted } = alert;
  const announced = deliveriesOf(evidence, delivery.integration, id).findLast(
    (each) => each.atMs < delivery.atMs && each.firing.includes(id),
  );
  if (announced === undefined) return false;
  const since: Interval = [announced.atMs, evidence.conditions.earliestFlushMs(delivery)];
  const between: Interval = [announced.atMs, delivery.atMs];
  if (overlapsAny(between, acknowledged.restarts)) return false;
  const resolutionsMs = (integration: string): number[] =>
    deliveriesOf(evidence, integration, id)
      .filter(({ atMs, resolved }) => resolved.includes(id) && containing([between], atMs))
      .map(({ atMs }) => atMs);
  const races = refiringsMs.map((atMs): Interval => [atMs, atMs + REPLICATION_MS]);
  const isRace = (atMs: number): boolean =>
    evidence.plan.replicas > 1 && containing(races, atMs) !== undefined;
  // "Start over": a firing continues if only the step's own flush has seen it end, or only that of another replica.
  if (resolutionsMs(delivery.integration).length > 0 && resolutionsMs('team/0').every(isRace))
    return !overlapsAny(between, muted.possibly);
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
  const { contract, conditions, plan } = evidence;
  const integrations = escalationIntegrations(plan);
  const waitingFor = (integration: string | undefined): Interval[] =>
    members.flatMap(({ alert, belongs }) =>
      within(possiblyWaiting(evidence, alert, integration, delivery), belongs.possibly),
    );
  const open = union(waitingFor(undefined));
  const { afterMs: escalateAfterMs = Infinity, by } = plan.settings.escalation ?? {};
  const timers: Interval = [timersSinceMs(evidence, level, delivery), delivery.atMs];
  // A call that still waits for the phone when its step's hours end is not made.
  const mayMissHours =
    by === 'calls' &&
    integrations
      .flatMap((each) => conditions.offDuty(each))
      .some(([fromMs]) => containing([timers], fromMs));
  const afterMs =
    by !== 'follow-ups' &&
    (conditions.mayBeUndelivered(timers) || mayMissHours || contract.skewMs > 0)
      ? Math.min(escalateAfterMs, UNDELIVERED_AFTER_MS)
      : escalateAfterMs;
  const steps = integrations.slice(0, level + 1).map((integration) => ({
    waiting: waitingFor(integration),
    afterMs,
  }));
  // Mutes apply to whole groups. The timers notice it at the next flush that contains an alert, so not during a downtime.
  const paused = open.flatMap(([startMs, endMs]) =>
    (members[0]?.alert.muted.certainly ?? []).map(([fromMs, toMs]): Interval => [
      missedDeadlineMs(evidence, 'team/0', [Math.max(fromMs, startMs), Infinity]) ?? Infinity,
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
  const { contract, conditions } = evidence;
  const { id, firing, bridged, refiringsMs, acknowledged } = alert;
  // A paused server flushes when it resumes.
  const flushedMs = (atMs: number): number => {
    const deadlineMs = contract.deadlineMs(atMs);
    const [, resumedMs = 0] = containing(conditions.periodsOf('freeze'), deadlineMs) ?? [];
    return Math.max(deadlineMs, resumedMs + SLACK_MS);
  };
  const episodes = union(
    [...firing.possibly, ...bridged].map(([fromMs, toMs]): Interval => [
      fromMs,
      conditions.endWithDowntimeMs([toMs, flushedMs(conditions.replicatedMs(toMs))]),
    ]),
  );
  const earlier = (integration === undefined ? [] : deliveriesOf(evidence, integration, id)).filter(
    ({ atMs }) => atMs < judged.atMs,
  );
  // Without a response, the step counts as undelivered, and the incident's next alert may take this one's place.
  const listings = earlier.filter(
    (each) => each.firing.includes(id) && each.respondedMs !== undefined,
  );
  // A false resolution makes the alert new to the step again.
  const resolutionsMs = earlier
    .filter(({ resolved, atMs }) => resolved.includes(id) && containing(firing.possibly, atMs))
    .map((each) => conditions.earliestFlushMs(each));
  const [firstMs = Infinity] = episodes[0] ?? [];
  const restartsMs = acknowledged.ends.map(([fromMs]) => fromMs);
  return [firstMs, ...refiringsMs, ...resolutionsMs, ...restartsMs].flatMap((startMs) => {
    const [, endMs = startMs] = containing(episodes, startMs) ?? [];
    // A notification just after a new firing may still be about the previous one.
    const announced = listings
      .filter(
        (each) =>
          !restartsMs.includes(startMs) ||
          (!reportsOthers(evidence, alert, each) && conditions.queuedSinceMs(each) > startMs),
      )
      .find(
        (each) => (startMs === firstMs ? each.atMs : conditions.earliestFlushMs(each)) > startMs,
      );
    const [acknowledgedMs] =
      acknowledged.certainly.find(([fromMs]) => fromMs - REPLICATION_MS > startMs) ?? [];
    const knownMs = [announced?.atMs, acknowledgedMs].map((atMs) =>
      atMs === undefined ? Infinity : conditions.knownToAllMs(atMs),
    );
    return without([startMs, endMs], [[Math.min(...knownMs), Infinity]]);
  });
}
