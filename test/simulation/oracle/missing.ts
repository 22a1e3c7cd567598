// Lost and late notifications of firing alerts. Several faults only postpone their deadlines.
import {
  ADDED_INTEGRATION,
  escalationIntegrations,
  isPhone,
  minIntervalMs,
  reportsMissed,
  routedIntegrations,
  sendsResolved,
  stepOptionsOf,
} from '../configuration.ts';
import {
  containing,
  covers,
  type Interval,
  overlaps,
  overlapsAny,
  within,
  without,
} from '../intervals.ts';
import type { Delivery } from '../observations.ts';
import { clockTime } from '../timeline.ts';
import type { AlertHistory } from './alert-history.ts';
import { MAX_BACKOFF_MS, SLACK_MS } from './contract.ts';
import { flushWaitMs, missedDeadlineMs, overdue, unnoticed } from './deadlines.ts';
import {
  deliveriesOf,
  type Evidence,
  groupMembers,
  notifiedPeriods,
  reportsOthers,
  shownFiring,
} from './evidence.ts';
import { REPLICATION_MS } from './fault-periods.ts';
import type { Finding } from './finding.ts';

export function checkMissing(evidence: Evidence): Finding[] {
  const { plan, alerts } = evidence;
  return alerts.flatMap((alert) => [
    ...routedIntegrations(plan, alert.id).flatMap((integration) => [
      ...missingFiring(evidence, alert, integration, unmuted(alert)),
      ...missingEpisodes(evidence, alert, integration),
      ...missingContested(evidence, alert, integration),
      ...missingRepeats(evidence, alert, integration),
    ]),
    ...missingAtAdded(evidence, alert),
    ...missingEscalations(evidence, alert),
    ...escalationIntegrations(plan).flatMap((each) => missingStepRepeats(evidence, alert, each)),
  ]);
}

/** When an alert is certainly firing, unmuted and known to a replica that can send it. */
export function unmuted({ notifiable, muted }: AlertHistory): Interval[] {
  return notifiable.flatMap((period) => without(period, muted.possibly));
}

/** An integration that an edit adds is notified of the alerts that are firing already. */
function missingAtAdded(evidence: Evidence, alert: AlertHistory): Finding[] {
  const { plan, conditions } = evidence;
  if (plan.receiverEdit?.kind !== 'prepend') return [];
  const [, addedMs = Infinity] = conditions.receiverEdit ?? [];
  const due = within(certainlyOpen(alert), [addedMs, Infinity]);
  return missingFiring(evidence, alert, ADDED_INTEGRATION, due);
}

function missingFiring(
  evidence: Evidence,
  alert: AlertHistory,
  integration: string,
  due: readonly Interval[],
): Finding[] {
  const { id, acknowledged } = alert;
  const notified = notifiedPeriods(evidence, integration, alert);
  // Escalation starts over only for an unacknowledged alert. Alertmanager sends nothing for one that is already listed.
  const answered = (alert.escalates ? acknowledged.possibly : []).flatMap((period) =>
    within(shownFiring(evidence, integration, id), period),
  );
  const excluded = [
    ...notified,
    ...answered,
    ...unknownResolutions(evidence, alert, integration),
    ...noLongerReported(evidence, alert),
  ];
  const wrong = due.flatMap((period) => without(period, excluded));
  return overdue(evidence, { integration, alert, status: 'firing' }, wrong, (atMs) =>
    notified.some(([fromMs]) => fromMs === atMs),
  );
}

/** The contract's exception for a restarted sender: once its alert is reported as resolved, the next page needs a resend. */
function noLongerReported(evidence: Evidence, { id, forgotten }: AlertHistory): Interval[] {
  return deliveriesOf(evidence, 'team/0', id)
    .filter(({ resolved }) => resolved.includes(id))
    .flatMap(({ atMs }): Interval[] => {
      const [, resentMs] = containing(forgotten, atMs) ?? [];
      return resentMs === undefined ? [] : [[atMs - SLACK_MS, resentMs]];
    });
}

/**
 * When a partition keeps every replica from knowing that a page is due: one side has sent a resolution, and the side that
 * has the alert firing knows only of the earlier page.
 */
function unknownResolutions(
  evidence: Evidence,
  { id, firing }: AlertHistory,
  integration: string,
): Interval[] {
  const { conditions } = evidence;
  const deliveries = deliveriesOf(evidence, integration, id);
  const posts = evidence.posts.filter((each) => each.id === id && each.acceptedMs !== undefined);
  const isMissedByNext = ({ atMs }: Delivery): boolean => {
    const next = posts.find((each) => each.firing && each.sentMs > atMs);
    if (next === undefined) return false;
    const isKnown = (replica: number, sinceMs: number): boolean =>
      !conditions.areSeparated(replica, next.replica, [sinceMs, sinceMs]);
    const last = posts.findLastIndex((each) => each.firing && each.sentMs <= atMs);
    const resolutions = posts.slice(last + 1, posts.indexOf(next));
    const known = deliveries.findLast(
      (each) => each.atMs < next.sentMs && isKnown(each.replica, each.atMs),
    );
    return (
      known?.firing.includes(id) === true &&
      !resolutions.some(({ replica, sentMs }) => isKnown(replica, sentMs))
    );
  };
  const wrong = deliveries.filter(
    (each) =>
      each.resolved.includes(id) &&
      (containing(firing.certainly, each.atMs) !== undefined || isMissedByNext(each)),
  );
  return unnoticed(evidence, id, wrong);
}

/**
 * An alert that was firing at a flush must be notified as firing, however soon it resolves after that. The contract's
 * exception: if the receiver was failing for every replica, or has `min_interval`, the alert may be sent as resolved instead.
 */
function missingEpisodes(evidence: Evidence, alert: AlertHistory, integration: string): Finding[] {
  const { contract, conditions, plan } = evidence;
  const deliveries = deliveriesOf(evidence, integration, alert.id);
  const shown = shownFiring(evidence, integration, alert.id);
  const rejected = evidence.rejections.filter(
    (each) =>
      each.errorStatus === 400 &&
      each.integration === integration &&
      [...each.firing, ...each.resolved].includes(alert.id),
  );
  const failing = [
    ...conditions.receiverOutages(integration),
    ...conditions.periodsOf('receiver is rate limited'),
  ];
  return unmuted(alert).flatMap(([fromMs, toMs]): Finding[] => {
    const waitMs = flushWaitMs(evidence, alert, fromMs);
    const flushedMs = fromMs + waitMs + REPLICATION_MS + contract.lagMs([fromMs, toMs]);
    const deadlineMs = missedDeadlineMs(evidence, integration, [fromMs, Infinity], waitMs);
    // `missingFiring` judges an alert that outlasts its deadline.
    if (deadlineMs === undefined || toMs <= flushedMs || toMs > deadlineMs) return [];
    // As in Alertmanager, no flush sees it if the only server is paused from before that flush until after its end.
    const pauses = plan.replicas === 1 ? conditions.periodsOf('freeze') : [];
    if (pauses.some(([startMs, endMs]) => startMs < fromMs + waitMs && toMs < endMs)) return [];
    const pending: Interval = [fromMs, deadlineMs];
    const failures = within(failing, pending);
    const mayBeResolved = failures.length > 0 || minIntervalMs(plan, integration) > 0;
    // As on one server, a replica whose own attempt has failed reports the resolution, if that is before its peers' turn.
    const precedesPeers = ({ replica, atMs }: Delivery): boolean =>
      atMs < fromMs + waitMs + plan.settings.peerTimeoutMs &&
      evidence.rejections.some(
        (each) =>
          each.replica === replica &&
          each.integration === integration &&
          each.firing.includes(alert.id) &&
          containing([[fromMs, atMs]], each.atMs),
      );
    const isReported =
      overlapsAny(pending, shown) ||
      deliveries.some(
        (each) => containing([pending], each.atMs) && (mayBeResolved || precedesPeers(each)),
      );
    // As in Alertmanager, the retries end with a permanent error or with their flush. The next flush has only the resolution.
    const isRejected = rejected.some(({ atMs }) => containing([pending], atMs));
    const mayHaveTimedOut = failures.some(
      ([, endMs]) => endMs + MAX_BACKOFF_MS > fromMs + plan.settings.groupIntervalMs,
    );
    const isExcused =
      isRejected ||
      covers(unknownResolutions(evidence, alert, integration), [fromMs, toMs]) ||
      (mayHaveTimedOut && !sendsResolved(plan, integration) && !reportsMissed(plan, integration)) ||
      overlapsAny([toMs, deadlineMs], alert.muted.possibly) ||
      overlapsAny(pending, contract.combined);
    if (isReported || isExcused) return [];
    const message = `${integration} was never notified that ${alert.id} fired from ${clockTime(fromMs)} to ${clockTime(toMs)}`;
    return [{ kind: 'lost', atMs: deadlineMs, id: alert.id, message }];
  });
}

/** The first replica in the sending order may be the one with the old resolution, so a peer wait is allowed. */
function missingContested(evidence: Evidence, alert: AlertHistory, integration: string): Finding[] {
  const { contract, conditions, plan } = evidence;
  const shown = shownFiring(evidence, integration, alert.id);
  const excluded = [...alert.muted.possibly, ...conditions.receiverOutages(integration)];
  return alert.contested
    .flatMap((period) => without(period, excluded))
    .flatMap(([fromMs, toMs]): Finding[] => {
      const deadlineMs =
        contract.deadlineMs(fromMs, { isContested: true }) + minIntervalMs(plan, integration);
      if (deadlineMs > Math.min(toMs, plan.endMs) || overlapsAny([fromMs, deadlineMs], shown))
        return [];
      const message = `${integration} was not notified of firing ${alert.id}, contested since ${clockTime(fromMs)}`;
      return [
        {
          kind: overlapsAny([fromMs, toMs], shown) ? 'late' : 'lost',
          atMs: deadlineMs,
          id: alert.id,
          message,
        },
      ];
    });
}

function missingRepeats(evidence: Evidence, alert: AlertHistory, integration: string): Finding[] {
  const { contract, conditions, plan } = evidence;
  const recent = deliveriesOf(evidence, integration, alert.id).map(
    ({ atMs, closedMs = atMs }): Interval => [
      atMs,
      // A repeat waits for the first flush that begins after its interval.
      conditions.endWithDowntimeMs([
        closedMs,
        closedMs + plan.settings.repeatIntervalMs + contract.peerSkewMs,
      ]),
    ],
  );
  const [firstMs = Infinity] = recent[0] ?? [];
  return certainlyOpen(alert)
    .flatMap((period) =>
      without(period, [[0, firstMs], ...recent, ...noLongerReported(evidence, alert)]),
    )
    .filter(([fromMs]) => containing(shownFiring(evidence, integration, alert.id), fromMs))
    .flatMap((period): Finding[] => {
      const atMs = missedDeadlineMs(evidence, integration, period);
      const message = `${integration} got no repeat of ${alert.id}, due since ${clockTime(period[0])}`;
      return atMs === undefined ? [] : [{ kind: 'missing repeat', atMs, id: alert.id, message }];
    });
}

/** From `guides/escalation.md`: a step repeats at its own interval, at most a quarter late, until it is acknowledged. */
function missingStepRepeats(
  evidence: Evidence,
  alert: AlertHistory,
  integration: string,
): Finding[] {
  const { contract, conditions, plan } = evidence;
  const { stepRepeatMs } = stepOptionsOf(plan, integration);
  if (stepRepeatMs === undefined) return [];
  const deliveries = deliveriesOf(evidence, integration, alert.id);
  return deliveries.flatMap((delivery, i): Finding[] => {
    const { atMs: lastMs, closedMs = lastMs, firing } = delivery;
    const [, openMs = 0] =
      containing(certainlyOpen(alert), conditions.earliestFlushMs(delivery)) ?? [];
    if (!firing.includes(alert.id) || reportsOthers(evidence, alert, delivery)) return [];
    const dueMs = conditions.endWithDowntimeMs([
      closedMs,
      closedMs + stepRepeatMs + contract.skewMs,
    ]);
    // A call waits for the phone, and a fault or a reload moves the flushes.
    const since: Interval = [lastMs, dueMs + contract.boundMs];
    const isSteady =
      !isPhone(plan, integration) &&
      contract.isHealthy(since) &&
      !conditions.hasRouteEdit(since) &&
      !mayAwaitResolution(evidence, alert, [conditions.earliestFlushMs(delivery), since[1]]);
    const overdueMs = Math.min(openMs, deliveries[i + 1]?.atMs ?? Infinity);
    const waitMs = isSteady ? stepRepeatMs / 4 : contract.flushMs;
    const atMs = missedDeadlineMs(evidence, integration, [dueMs, overdueMs], waitMs);
    const message = `${integration} got no repeat of ${alert.id}, due since ${clockTime(dueMs)}`;
    return atMs === undefined ? [] : [{ kind: 'missing repeat', atMs, id: alert.id, message }];
  });
}

/** From `guides/escalation.md`: a repeat waits for `group_interval` if another alert of its group has resolved. */
function mayAwaitResolution(evidence: Evidence, alert: AlertHistory, during: Interval): boolean {
  return groupMembers(evidence, alert).some(
    (each) =>
      each !== alert &&
      overlapsAny([0, during[1]], each.firing.possibly) &&
      !covers(each.firing.certainly, during),
  );
}

/** When an alert is certainly firing, unmuted and unacknowledged. */
export function certainlyOpen(alert: AlertHistory): Interval[] {
  return unmuted(alert).flatMap((period) => without(period, alert.acknowledged.possibly));
}

/** An alert that joins an incident may reach a step early, but never later than it would on its own. */
function missingEscalations(evidence: Evidence, alert: AlertHistory): Finding[] {
  const { contract, conditions, plan } = evidence;
  const { afterMs = Infinity } = plan.settings.escalation ?? {};
  if (!alert.escalates) return [];
  const pauses = plan.replicas === 1 ? conditions.periodsOf('freeze') : [];
  const downtimes = plan.replicas === 1 ? conditions.downtimesOf(0) : [];
  return escalationIntegrations(plan).flatMap((integration, level) => {
    // Each step gets its full time, so a downtime or pause that delays one notification delays the next one too.
    const dueMs = (fromMs: number): number => {
      const [, runningMs = fromMs] = containing(downtimes, fromMs) ?? [];
      let atMs = contract.deadlineMs(runningMs, { waitMs: flushWaitMs(evidence, alert, fromMs) });
      for (let step = 0; step <= level; step++) {
        const [, resumedMs = 0] = pauses.findLast((each) => overlaps(each, [fromMs, atMs])) ?? [];
        atMs = Math.max(atMs, resumedMs) + afterMs;
      }
      return conditions.endWithDowntimeMs([fromMs, atMs + contract.skewMs]);
    };
    // "Start over": a partitioned replica that has reported a false resolution takes the next resend for a new firing.
    const falselyResolved = deliveriesOf(evidence, integration, alert.id).filter(
      ({ resolved, atMs }) => resolved.includes(alert.id) && conditions.isPartitioned([atMs, atMs]),
    );
    const due = certainlyOpen(alert)
      .flatMap((period) => without(period, unnoticed(evidence, alert.id, falselyResolved)))
      .map(([fromMs, toMs]): Interval => [dueMs(fromMs), toMs])
      .filter(([fromMs, toMs]) => fromMs < toMs);
    return missingFiring(evidence, alert, integration, due);
  });
}
