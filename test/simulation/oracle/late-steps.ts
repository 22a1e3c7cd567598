// An unanswered incident reaches each step on time, whichever alerts it has.
import {
  containing,
  covers,
  type Interval,
  overlaps,
  overlapsAny,
  union,
  within,
  without,
} from '../intervals.ts';
import { clockTime } from '../timeline.ts';
import { escalationIntegrations, isPhone } from '../configuration.ts';
import type { Delivery } from '../observations.ts';
import { groupOf } from '../plan/plan.ts';
import type { AlertHistory } from './alert-history.ts';
import { SLACK_MS } from './contract.ts';
import {
  announcementsOf,
  deliveriesOf,
  describeDelivery,
  type Evidence,
  notifiedPeriods,
  reportsOthers,
} from './evidence.ts';
import { REPLICATION_MS, SETTLE_MS } from './fault-periods.ts';
import type { Finding } from './finding.ts';
import { type Incident, incidentsOf } from './incidents.ts';
import { certainlyOpen } from './missing.ts';

interface Step {
  readonly integration: string;
  readonly previous: string;
  readonly afterMs: number;
  /** The delay of a step after `previous` that is reached without a notification. */
  readonly skippedAfterMs?: number;
}

export function checkLateSteps(evidence: Evidence): Finding[] {
  const { afterMs } = evidence.plan.settings.escalation ?? {};
  if (afterMs === undefined) return [];
  const steps = escalationIntegrations(evidence.plan).map((integration, i, all) => ({
    integration,
    previous: all[i - 1] ?? 'team/0',
    afterMs,
  }));
  return incidentsOf(evidence).flatMap((incident) =>
    steps.flatMap((step) => [
      ...overdueTimers(evidence, incident, step),
      ...heldByStepHours(evidence, incident, step),
      ...omissions(evidence, incident, step),
    ]),
  );
}

/** A step outside its hours is not notified, so the next one is timed from the team. Faults can move the step in between. */
function heldByStepHours(evidence: Evidence, incident: Incident, step: Step): Finding[] {
  const { contract, conditions } = evidence;
  if (conditions.offDuty(step.previous).length === 0) return [];
  const fromTeam = { ...step, previous: 'team/0', skippedAfterMs: step.afterMs };
  return overdueTimers(evidence, incident, fromTeam).filter(
    ({ sinceMs = 0, atMs }) =>
      contract.isHealthy([sinceMs, atMs]) && !conditions.hasRouteEdit([sinceMs, atMs]),
  );
}

/** The timer runs at the latest from when the previous step is notified of an alert that waits for this one. */
function overdueTimers(evidence: Evidence, incident: Incident, step: Step): Finding[] {
  const { contract, conditions, plan } = evidence;
  const { integration, previous, afterMs, skippedAfterMs } = step;
  const members = incident.members.map(({ alert, belongs }) => ({
    alert,
    waiting: within(certainlyWaiting(evidence, alert, integration), belongs.certainly).map(
      (period) => withProgress(evidence, alert, afterOvertaking(evidence, incident, period)),
    ),
  }));
  const startsMs = members.flatMap(({ alert, waiting }) =>
    turnsOf(evidence, previous, alert)
      .map(({ atMs }) => atMs)
      .filter((atMs) => containing(waiting, atMs) !== undefined),
  );
  const announcedMs = incident.members.flatMap(({ alert, belongs }) =>
    announcementsOf(evidence, integration, alert)
      .map(({ atMs }) => atMs)
      .filter((atMs) => containing([belongs.possibly], atMs) !== undefined),
  );
  // An incident outlasts its alerts until the next flush. Meanwhile, it may have no open alert that is new to the step.
  const closed = without(
    [0, Infinity],
    incident.members.flatMap(({ alert, belongs }) =>
      within(certainlyOpen(alert), belongs.possibly).flatMap((period) =>
        without(period, notifiedPeriods(evidence, integration, alert)),
      ),
    ),
  );
  const nextOpenMs = (atMs: number): number => containing(closed, atMs)?.[1] ?? atMs;
  const outages = conditions.receiverOutages(integration);
  // Reaching the step clears its timer, also for an alert that joins just too late to be listed.
  const reached = announcedMs.map((atMs): Interval => [atMs, atMs + 1]);
  // "Run": the timer stops if every open alert has reached the step. It is kept until the flush only while nothing fires.
  const stopped = incident.members
    .flatMap(({ alert, belongs }) => within(certainlyOpen(alert), belongs.certainly))
    .flatMap((period) => within(closed, period));
  const periods = union(members.flatMap(({ waiting }) => waiting)).flatMap((period) =>
    without(period, [...reached, ...stopped]),
  );
  return periods.flatMap(([fromMs, toMs]): Finding[] => {
    const startMs = Math.min(...startsMs.filter((atMs) => fromMs <= atMs && atMs < toMs));
    // Like any step, a skipped one is not reached until an alert is open.
    const reachedMs = skippedAfterMs === undefined ? startMs : nextOpenMs(startMs + skippedAfterMs);
    // "Mute": a follower can notify the previous step before the flush that resumes its timer.
    const wasPaused = members.some(({ alert }) =>
      overlapsAny([startMs - contract.peerWaitMs, startMs], alert.muted.possibly),
    );
    const dueMs = reachedMs + afterMs + (wasPaused && plan.replicas > 1 ? contract.flushMs : 0);
    const deadlines = without([dueMs, toMs], closed).flatMap((open) => {
      // An alert that fires again waits for a flush, but a call starts as soon as the phone is free.
      const flushMs = open[0] === dueMs ? dueMs : contract.deadlineMs(open[0]) + contract.skewMs;
      return without(open, outages).map(([freeMs, endMs]): Interval => {
        const awaitsFlush =
          hasFailedCall(evidence, incident, integration, [fromMs, freeMs]) ||
          overlapsAny([dueMs, freeMs], conditions.offDuty(integration));
        const sentMs = awaitsFlush ? contract.deadlineMs(freeMs) : stepDeadlineMs(evidence, freeMs);
        return [Math.max(flushMs, sentMs), endMs];
      });
    });
    const missed = deadlines.find(
      ([deadlineMs, endMs]) => deadlineMs < Math.min(endMs, plan.endMs),
    );
    if (missed === undefined) return [];
    // A call that waits for the phone is dropped once its alerts are acknowledged. Later alerts have a new timer.
    const reaching = members.filter(({ waiting }) => containing(waiting, dueMs) !== undefined);
    const isAnswered = reaching.every(({ alert }) =>
      overlapsAny([dueMs, missed[0]], alert.acknowledged.possibly),
    );
    if (reaching.length > 0 && isAnswered) return [];
    // Likewise, a step that was reached outside its hours is paged only for those of its alerts that are still open.
    const timer: Interval = [dueMs - afterMs, missed[0]];
    const isDeferred = overlapsAny(timer, conditions.offDuty(integration));
    if (isDeferred && !members.some(({ waiting }) => covers(waiting, timer))) return [];
    return [
      {
        kind: announcedMs.includes(toMs) ? 'late step' : 'lost step',
        atMs: missed[0],
        sinceMs: fromMs,
        id: incident.members[0]?.alert.id,
        message: `${incident.name} did not reach ${integration}, due at ${clockTime(dueMs)}`,
      },
    ];
  });
}

/** Replicas cannot order a post and an acknowledgement that are within the replication delay, so either order is right. */
function afterOvertaking(
  { plan, acknowledgements }: Evidence,
  { members }: Incident,
  [fromMs, toMs]: Interval,
): Interval {
  const concurrent = acknowledgements.findLast(
    ({ ids, sentMs }) =>
      plan.replicas > 1 &&
      containing([[fromMs, fromMs + REPLICATION_MS]], sentMs) !== undefined &&
      members.some(({ alert }) => ids.includes(alert.id)),
  );
  return [concurrent === undefined ? fromMs : concurrent.sentMs + 1, toMs];
}

/** "Route edit": each alert keeps its own progress. One that no flush has seen has none, so a split starts its timer. */
function withProgress(evidence: Evidence, alert: AlertHistory, waiting: Interval): Interval {
  const { plan, conditions } = evidence;
  const [editMs = Infinity, editedMs = Infinity] = conditions.routeEdit ?? [];
  const isUnseen =
    plan.routeEdit?.kind === 'split' &&
    containing([waiting], editMs) !== undefined &&
    containing(notifiedPeriods(evidence, 'team/0', alert), editMs) === undefined;
  return isUnseen ? [editedMs, waiting[1]] : waiting;
}

/** From `calls.md`: a call that the provider accepted, but that did not ring, is repeated at a flush with its own alerts. */
function hasFailedCall(
  { plan, rejections }: Evidence,
  { members }: Incident,
  integration: string,
  during: Interval,
): boolean {
  return (
    isPhone(plan, integration) &&
    rejections.some(
      (each) =>
        each.integration === integration &&
        each.errorStatus === undefined &&
        containing([during], each.atMs) !== undefined &&
        members.some(({ alert }) => each.firing.includes(alert.id)),
    )
  );
}

/** Until its turn in a restarted escalation, a later step lists the alert only beside the resolutions of others. */
function turnsOf(evidence: Evidence, integration: string, alert: AlertHistory): Delivery[] {
  const announcements = announcementsOf(evidence, integration, alert);
  if (integration === 'team/0') return announcements;
  const pages = deliveriesOf(evidence, integration, alert.id).filter(
    (each) => each.firing.includes(alert.id) && !reportsOthers(evidence, alert, each),
  );
  return announcements.flatMap(({ atMs }) => pages.find((each) => each.atMs >= atMs) ?? []);
}

/** Without faults or a route edit, a step does not wait for its group's next flush. */
function stepDeadlineMs({ contract, conditions }: Evidence, dueMs: number): number {
  const deadlineMs = contract.deadlineMs(dueMs) + contract.skewMs;
  const steadyMs = dueMs + SLACK_MS + contract.skewMs;
  const isSteady =
    contract.isHealthy([dueMs, steadyMs]) &&
    !conditions.hasRouteEdit([dueMs - contract.boundMs, steadyMs]);
  return isSteady ? steadyMs : deadlineMs;
}

/** A step announces all open alerts, so that one answer stops the incident. */
function omissions(evidence: Evidence, incident: Incident, { integration }: Step): Finding[] {
  const { contract, conditions, deliveries } = evidence;
  const { members } = incident;
  const announcements = new Set(
    members.flatMap(({ alert, belongs }) =>
      announcementsOf(evidence, integration, alert).filter(
        (each) =>
          containing([belongs.certainly], each.atMs) !== undefined &&
          !reportsOthers(evidence, alert, each),
      ),
    ),
  );
  return [...announcements].flatMap((delivery) => {
    const { atMs, firing, groupKey } = delivery;
    // A retry lists the alerts for which the step was reached. So does a step that has waited for the phone or its hours,
    // and for the end of a mute after them.
    const previous = deliveries.findLast(
      (each) => each.integration === integration && each.groupKey === groupKey && each.atMs < atMs,
    );
    const isRepeated = hasFailedCall(evidence, incident, integration, [previous?.atMs ?? 0, atMs]);
    if (isRepeated || !contract.isHealthy([atMs, atMs])) return [];
    const flushMs = conditions.earliestFlushMs(delivery);
    const offDuty = conditions.offDuty(integration);
    const outages = conditions.receiverOutages(integration);
    const mutes = members
      .flatMap(({ alert }) => alert.muted.possibly)
      .filter((each) => overlapsAny(each, outages));
    const deferrals = [...offDuty, ...mutes].map(([fromMs, toMs]): Interval => [
      fromMs,
      toMs + contract.flushMs,
    ]);
    const waits = union([...outages, ...deferrals], SLACK_MS);
    const [engagedMs = flushMs] = waits.find((each) => overlaps(each, [flushMs, atMs - 1])) ?? [];
    const flush: Interval = [Math.min(engagedMs, flushMs), atMs];
    // Before a route edit merged the groups, the step was reached by another incident.
    if (
      !members.some(
        ({ alert, belongs }) => firing.includes(alert.id) && covers([belongs.certainly], flush),
      )
    )
      return [];
    return members
      .filter(({ alert, belongs }) => {
        const waiting = within(certainlyWaiting(evidence, alert, integration), belongs.certainly);
        const notified = notifiedPeriods(evidence, 'team/0', alert);
        return (
          !firing.includes(alert.id) &&
          !overlapsAny(flush, alert.forgotten) &&
          !missesResumedRetry(evidence, alert, delivery, previous) &&
          covers(waiting, flush) &&
          covers(notified, flush) &&
          covers(certainlyOpen(alert), flush)
        );
      })
      .map(({ alert }): Finding => {
        const message = `${describeDelivery(delivery)} omits open ${alert.id}`;
        return { kind: 'incomplete step', atMs, id: alert.id, message };
      });
  });
}

/**
 * Whether a delivery resumes the retries that a mute has ended, and the alert has fired since the last attempt. From
 * `guides/escalation.md`: an alert that fires again starts over at the first step.
 */
function missesResumedRetry(
  { rejections }: Evidence,
  { firing, muted }: AlertHistory,
  { integration, groupKey, atMs }: Delivery,
  previous: Delivery | undefined,
): boolean {
  const attempt = rejections.findLast(
    (each) => each.integration === integration && each.groupKey === groupKey && each.atMs < atMs,
  );
  if (attempt === undefined || attempt.atMs < (previous?.atMs ?? 0)) return false;
  const since: Interval = [attempt.atMs, atMs];
  return overlapsAny(since, muted.possibly) && !covers(firing.certainly, since);
}

/** When an alert is certainly open, and the step does not show it as firing. */
function certainlyWaiting(
  evidence: Evidence,
  alert: AlertHistory,
  integration: string,
): Interval[] {
  const shown = notifiedPeriods(evidence, integration, alert);
  return certainlyOpen(alert)
    .map(([fromMs, toMs]): Interval => [fromMs, flushedMs(evidence, alert, toMs)])
    .flatMap((period) => without(period, shown));
}

/** An incident continues until the flush that reports a resolution. With faults, the time of that flush is unknown. */
function flushedMs(evidence: Evidence, alert: AlertHistory, endMs: number): number {
  const { contract, conditions, acknowledgements } = evidence;
  const next: Delivery | undefined = deliveriesOf(evidence, 'team/0', alert.id).find(
    ({ atMs }) => atMs > endMs,
  );
  if (next?.resolved.includes(alert.id) !== true) return endMs;
  const during: Interval = [endMs, next.atMs];
  const isUncertain =
    contract.skewMs > 0 ||
    contract.isFaulty([SETTLE_MS + 1, next.atMs]) ||
    overlapsAny(during, alert.muted.possibly) ||
    // A route edit drops the resolution, and a later group may list its resend.
    conditions.hasRouteEdit(during) ||
    // The timers stop as soon as all firing alerts are acknowledged.
    acknowledgements.some(
      ({ ids, sentMs }) => sentMs < next.atMs && ids.map(groupOf).includes(groupOf(alert.id)),
    );
  return isUncertain ? endMs : Math.max(endMs, next.atMs - SLACK_MS);
}
