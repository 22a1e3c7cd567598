// Lost and late resolved notifications.
import {
  escalationIntegrations,
  integrationsOf,
  resolvesWhenMuted,
  sendsResolved,
} from '../configuration.ts';
import { MAX_COMMIT_MS } from '../engine/disk.ts';
import { containing, type Interval, overlapsAny, union, without } from '../intervals.ts';
import type { Delivery } from '../observations.ts';
import { isReplacedKey } from '../plan/incidents.ts';
import type { AlertHistory } from './alert-history.ts';
import { missedDeadlineMs, overdue, unnoticed } from './deadlines.ts';
import {
  deliveriesOf,
  type Evidence,
  groupMembers,
  shownFiring,
  mutedExpiries,
} from './evidence.ts';
import type { Finding } from './finding.ts';

/** The simulated disk's longest commit, after one that is in progress. */
const RECORD_MS = 2 * MAX_COMMIT_MS;

export function checkResolutions(evidence: Evidence): Finding[] {
  const { plan, alerts } = evidence;
  return integrationsOf(plan)
    .filter((integration) => sendsResolved(plan, integration))
    .flatMap((integration) =>
      alerts.flatMap((alert) => missingResolved(evidence, alert, integration)),
    );
}

function missingResolved(evidence: Evidence, alert: AlertHistory, integration: string): Finding[] {
  const deliveries = deliveriesOf(evidence, integration, alert.id);
  const shown = shownFiring(evidence, integration, alert.id);
  const falselyFiring = deliveries.filter(
    ({ firing, atMs }) => firing.includes(alert.id) && !containing(alert.firing.possibly, atMs),
  );
  const firing = alert.firing.possibly.map(([fromMs, toMs]): Interval => [
    fromMs,
    resolutionKnownMs(evidence, alert, toMs),
  ]);
  const wrong = shown
    .filter((period) => !isUnrecorded(evidence, deliveries, period))
    .flatMap((period) =>
      without(period, [
        ...firing,
        ...alert.held,
        ...alert.interrupted,
        ...unnoticed(evidence, alert.id, falselyFiring),
        ...followerWaits(evidence, alert, falselyFiring),
        ...startOvers(evidence, alert, integration),
      ]),
    )
    .filter((period) => !wasRegrouped(evidence, alert, integration, deliveries, period))
    .filter(([fromMs]) => !wasClosedWhileMuted(evidence, alert, integration, fromMs))
    .flatMap((period) =>
      wasMuted(evidence, alert, integration, period)
        ? resolvedWhenMuted(evidence, alert, integration, period)
        : [period],
    );
  return overdue(evidence, { integration, alert, status: 'resolved' }, wrong, (atMs) =>
    shown.some(([, toMs]) => toMs === atMs && toMs < Infinity),
  );
}

/** As in Alertmanager, if only a follower's flush saw a firing, only that follower may be left to resolve it, after another peer wait. */
function followerWaits(
  { contract, conditions }: Evidence,
  { firing }: AlertHistory,
  pages: readonly Delivery[],
): Interval[] {
  return pages
    .filter(({ atMs }) => contract.isHealthy([atMs, atMs]))
    .filter((each) => !overlapsAny([conditions.earliestFlushMs(each), each.atMs], firing.possibly))
    .map(({ atMs }) => [atMs, atMs + contract.peerWaitMs]);
}

/**
 * When a later step shows another alert as firing that has fired again, and has yet to reach it. A resolution would close the
 * incident although that alert fires, and must not list it before its turn.
 */
function startOvers(evidence: Evidence, alert: AlertHistory, integration: string): Interval[] {
  if (!escalationIntegrations(evidence.plan).includes(integration)) return [];
  return groupMembers(evidence, alert)
    .filter((each) => each !== alert)
    .flatMap(({ id, firing, refiringsMs }) => {
      const deliveries = deliveriesOf(evidence, integration, id);
      return refiringsMs.flatMap((firedMs): Interval[] => {
        const last = deliveries.findLast(({ atMs }) => atMs < firedMs);
        if (last?.firing.includes(id) !== true) return [];
        const [, endMs = firedMs] = containing(firing.possibly, firedMs) ?? [];
        const { atMs: nextMs = Infinity } = deliveries.find(({ atMs }) => atMs > firedMs) ?? {};
        return [[firedMs, Math.min(endMs, nextMs)]];
      });
    });
}

/** A partition delays a resolution only until its sender has reached every replica. */
function resolutionKnownMs(
  { plan, posts, conditions }: Evidence,
  { id }: AlertHistory,
  endMs: number,
): number {
  const resolutions = posts.filter(
    (each) => each.id === id && !each.firing && (each.acceptedMs ?? 0) >= endMs,
  );
  const toldMs = Array.from(
    { length: plan.replicas },
    (_, i) => resolutions.find(({ replica }) => replica === i)?.acceptedMs ?? Infinity,
  );
  return Math.min(conditions.replicatedMs(endMs), Math.max(...toldMs));
}

/** An exception of the contract: no replica knows of a page whose sender crashed between the request and its record. */
function isUnrecorded(
  { conditions }: Evidence,
  deliveries: readonly Delivery[],
  shown: Interval,
): boolean {
  return deliveries
    .filter(({ atMs }) => containing([shown], atMs))
    .every(({ replica, atMs, beganMs = atMs }) =>
      conditions.crashOf(replica, [beganMs, beganMs + RECORD_MS]),
    );
}

/**
 * As in Alertmanager, a route edit replaces the group before it has sent the resolution. A step's new group takes over only
 * the firings that had reached it.
 */
function wasRegrouped(
  { plan, conditions }: Evidence,
  { refiringsMs }: AlertHistory,
  integration: string,
  deliveries: readonly Delivery[],
  [fromMs, toMs]: Interval,
): boolean {
  const { groupKey = '', atMs: lastMs = 0 } =
    deliveries.findLast(({ atMs }) => atMs <= fromMs) ?? {};
  const [editMs = Infinity] = conditions.routeEdit ?? [];
  const isDropped =
    integration.startsWith('team/') || refiringsMs.some((atMs) => lastMs < atMs && atMs < fromMs);
  return isDropped && isReplacedKey(plan.routeEdit, groupKey) && editMs < toMs;
}

/** Whether the alert may have been muted when its resolution was flushed. A step's time interval mutes it as a route's does. */
function wasMuted(
  evidence: Evidence,
  alert: AlertHistory,
  integration: string,
  period: Interval,
): boolean {
  const [fromMs] = period;
  const endedMs = alert.firing.certainly.findLast(([startMs]) => startMs < fromMs)?.[1] ?? fromMs;
  const flushedMs = missedDeadlineMs(evidence, integration, period) ?? fromMs;
  const mutes = [...alert.muted.possibly, ...evidence.conditions.offDuty(integration)];
  return overlapsAny([Math.min(endedMs, fromMs), flushedMs], mutes);
}

/** A message that closed the group has also ended its muted alerts. As in Alertmanager, a flap after that is not reported. */
function wasClosedWhileMuted(
  evidence: Evidence,
  alert: AlertHistory,
  integration: string,
  atMs: number,
): boolean {
  if (resolvesWhenMuted(evidence.plan, integration)) return false;
  const last = deliveriesOf(evidence, integration, alert.id).findLast((each) => each.atMs <= atMs);
  const { atMs: lastMs = Infinity } = last ?? {};
  return closingsMs(evidence, alert, integration).some(
    (closedMs) =>
      lastMs < closedMs &&
      closedMs <= atMs &&
      overlapsAny([lastMs, closedMs], alert.muted.possibly),
  );
}

/**
 * A muted resolution is due once no alert of the group fires. Only `mute_action` sends it during a time interval, and keeps
 * the alerts that ended before the last one. Otherwise, any message that closes the group will do.
 */
function resolvedWhenMuted(
  evidence: Evidence,
  alert: AlertHistory,
  integration: string,
  period: Interval,
): Interval[] {
  const problems = union(
    groupMembers(evidence, alert).flatMap(({ firing, held, interrupted }) => [
      ...knownFiring(evidence, firing.possibly),
      ...held,
      ...interrupted,
    ]),
  );
  if (resolvesWhenMuted(evidence.plan, integration)) return without(period, problems);
  const closesMs = closingsMs(evidence, alert, integration).filter((atMs) => atMs > period[0]);
  return without(period, [
    ...problems,
    ...alert.offHours,
    ...mutedExpiries(evidence, alert),
    [Math.min(...closesMs), Infinity],
  ]);
}

function closingsMs(evidence: Evidence, alert: AlertHistory, integration: string): number[] {
  return groupMembers(evidence, alert)
    .flatMap(({ id }) => deliveriesOf(evidence, integration, id))
    .filter(({ firing }) => firing.length === 0)
    .map(({ atMs }) => atMs);
}

function knownFiring({ conditions }: Evidence, periods: readonly Interval[]): Interval[] {
  return periods.map(([fromMs, toMs]) => [fromMs, conditions.replicatedMs(toMs)]);
}
