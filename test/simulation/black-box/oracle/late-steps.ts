// An unanswered incident reaches each step on time, whichever alerts it has. These checks tolerate nothing.
import {
  containing,
  covers,
  type Interval,
  overlapsAny,
  union,
  within,
  without,
} from '../../checks/intervals.ts';
import { clockTime } from '../../timeline.ts';
import { escalationIntegrations } from '../configuration.ts';
import type { Delivery } from '../observations.ts';
import type { AlertHistory } from './alert-history.ts';
import { REPLICATION_MS, SEND_MS } from './conditions.ts';
import {
  announcementsOf,
  deliveriesOf,
  describeDelivery,
  type Evidence,
  shownFiring,
} from './evidence.ts';
import type { Finding } from './finding.ts';
import { type Incident, incidentsOf } from './incidents.ts';
import { certainlyOpen, slowRejections } from './missing.ts';

interface Step {
  readonly integration: string;
  readonly previous: string;
  readonly afterMs: number;
}

export function checkLateSteps(evidence: Evidence): Finding[] {
  const { escalateAfterMs: afterMs } = evidence.plan.settings;
  if (afterMs === undefined) return [];
  const steps = escalationIntegrations(evidence.plan).map((integration, i, all) => ({
    integration,
    previous: all[i - 1] ?? 'team/0',
    afterMs,
  }));
  return incidentsOf(evidence).flatMap((incident) =>
    steps.flatMap((step) => [
      ...overdueTimers(evidence, incident, step),
      ...omissions(evidence, incident, step),
    ]),
  );
}

/** The timer runs at the latest from when the previous step is notified of an alert that waits for this one. */
function overdueTimers(evidence: Evidence, incident: Incident, step: Step): Finding[] {
  const { conditions, plan } = evidence;
  const { integration, previous, afterMs } = step;
  const members = incident.members.map(({ alert, belongs }) => ({
    id: alert.id,
    waiting: within(certainlyWaiting(evidence, alert, integration), belongs.certainly),
  }));
  const startsMs = members.flatMap(({ id, waiting }) =>
    announcementsOf(evidence, previous, id)
      .map(({ atMs }) => atMs)
      .filter((atMs) => containing(waiting, atMs) !== undefined),
  );
  const announcedMs = incident.members.flatMap(({ alert, belongs }) =>
    announcementsOf(evidence, integration, alert.id)
      .map(({ atMs }) => atMs)
      .filter((atMs) => containing([belongs.possibly], atMs) !== undefined),
  );
  const outages = union([
    ...conditions.receiverOutages(integration),
    ...members.flatMap(({ id }) => slowRejections(evidence, { integration, id, status: 'firing' })),
  ]);
  // Reaching the step clears its timer, also for an alert that joins just too late to be listed.
  const reached = announcedMs.map((atMs): Interval => [atMs, atMs + 1]);
  const periods = union(members.flatMap(({ waiting }) => waiting)).flatMap((period) =>
    without(period, reached),
  );
  return periods.flatMap(([fromMs, toMs]): Finding[] => {
    const dueMs = Math.min(...startsMs.filter((atMs) => fromMs <= atMs && atMs < toMs)) + afterMs;
    const missed = without([dueMs, toMs], outages).find(
      ([pendingMs, untilMs]) =>
        conditions.stepDeadlineMs(pendingMs) < Math.min(untilMs, plan.endMs),
    );
    if (missed === undefined) return [];
    return [
      {
        kind: announcedMs.includes(toMs) ? 'late step' : 'lost step',
        atMs: conditions.stepDeadlineMs(missed[0]),
        message: `${incident.name} did not reach ${integration}, due at ${clockTime(dueMs)}`,
      },
    ];
  });
}

/** A step announces all open alerts, so that one answer stops the incident. */
function omissions(evidence: Evidence, { members }: Incident, { integration }: Step): Finding[] {
  const { conditions } = evidence;
  const announcements = new Set(
    members.flatMap(({ alert, belongs }) =>
      announcementsOf(evidence, integration, alert.id).filter(
        ({ atMs }) => containing([belongs.certainly], atMs) !== undefined,
      ),
    ),
  );
  return [...announcements].flatMap((delivery) => {
    const { atMs, firing } = delivery;
    // A retry lists the alerts of its first attempt.
    if (conditions.isDegraded([atMs - conditions.failoverMs, atMs])) return [];
    const flush: Interval = [conditions.earliestFlushMs(delivery), atMs];
    return members
      .filter(({ alert, belongs }) => {
        const waiting = within(certainlyWaiting(evidence, alert, integration), belongs.certainly);
        const notified = shownFiring(deliveriesOf(evidence, 'team/0', alert.id), alert.id);
        return (
          !firing.includes(alert.id) &&
          covers(waiting, flush) &&
          covers(notified, flush) &&
          covers(certainlyOpen(evidence, alert), flush)
        );
      })
      .map(({ alert }): Finding => {
        const message = `${describeDelivery(delivery)} omits open ${alert.id}`;
        return { kind: 'incomplete step', atMs, message };
      });
  });
}

/** When an alert is certainly open, and the step does not show it as firing. */
function certainlyWaiting(
  evidence: Evidence,
  alert: AlertHistory,
  integration: string,
): Interval[] {
  const shown = shownFiring(deliveriesOf(evidence, integration, alert.id), alert.id);
  return certainlyOpen(evidence, alert)
    .map(([fromMs, toMs]): Interval => [fromMs, flushedMs(evidence, alert, toMs)])
    .flatMap((period) => without(period, shown));
}

/** An incident continues until the flush that reports a resolution. With faults, the time of that flush is unknown. */
function flushedMs(evidence: Evidence, alert: AlertHistory, endMs: number): number {
  const { conditions, acknowledgements } = evidence;
  const next: Delivery | undefined = deliveriesOf(evidence, 'team/0', alert.id).find(
    ({ atMs }) => atMs > endMs,
  );
  if (next?.resolved.includes(alert.id) !== true) return endMs;
  const during: Interval = [endMs, next.atMs];
  const isUncertain =
    conditions.isDegraded([0, next.atMs], { ignoresFirstStart: true }) ||
    overlapsAny(during, alert.silenced.possibly) ||
    acknowledgements.some(({ ids, sentMs }) => ids.includes(alert.id) && sentMs < next.atMs);
  return isUncertain ? endMs : Math.max(endMs, next.atMs - REPLICATION_MS - SEND_MS);
}
