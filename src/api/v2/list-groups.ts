import { type Alert, isShown } from '../../alerts/alert.ts';
import { compareForNotification } from '../../alerts/order.ts';
import { compareBytewise } from '../../base/compare.ts';
import { sortedInSteps } from '../../base/sort-in-steps.ts';
import { forEachInSteps, type Steps } from '../../base/time-slices.ts';
import type { AggregationGroup } from '../../routing/dispatch/aggregation-group.ts';
import { flushRouteOf } from '../../routing/dispatch/flush-of.ts';
import type { Route } from '../../routing/tree/route.ts';
import type { LabelSet } from '../../labels/label-set.ts';
import { matchesAll } from '../../labels/matchers/matcher.ts';
import { comparePairs, type Pairs } from '../../labels/pairs.ts';
import type { ResponseChunks } from '../http/stream-response.ts';
import { AlertJson } from './alert-json.ts';
import { type AlertStatus, alertStatus, wantsStatus } from './alert-status.ts';
import type { Listing } from './list-alerts.ts';

interface GroupSnapshot {
  readonly group: AggregationGroup;
  readonly alerts: readonly Alert[];
  readonly mutedBy: readonly string[];
}

interface ShownGroup {
  readonly labels: Pairs;
  readonly routeLabels: Pairs;
  readonly receiver: string;
  readonly mutedBy: readonly string[];
  readonly alerts: readonly ShownAlert[];
}

interface ShownAlert {
  readonly alert: Alert;
  readonly status: AlertStatus;
}

/**
 * The response of `GET /alerts/groups`, sorted by labels and receiver, without empty groups. Groups are collected
 * before streaming, as in `listAlerts`.
 */
export function* listGroups(listing: Listing): ResponseChunks {
  const { query, routes } = listing;
  const receivers = new Map<LabelSet, readonly string[]>();
  const shown: ShownGroup[] = [];
  for (const { group, alerts: members, mutedBy } of snapshotGroups(listing)) {
    const receiver = routes.tree.teamOf(group.route.options.receiver);
    const alerts = yield* alertsOf(members, listing);
    yield* forEachInSteps(alerts, ({ alert: { labels } }) => {
      const others = receivers.get(labels) ?? [];
      receivers.set(labels, [...others, receiver].sort(compareBytewise));
    });
    if (alerts.length === 0 || (!query.muted && mutedBy.length > 0)) continue;
    const routeLabels = routes.routeLabels(group);
    shown.push({ labels: group.labels, routeLabels, receiver, mutedBy, alerts });
  }
  const sorted = yield* sortedInSteps(
    shown,
    (a, b) => comparePairs(a.labels, b.labels) || compareBytewise(a.receiver, b.receiver),
  );

  const json = new AlertJson();
  let separator = '[';
  for (const { labels, routeLabels, receiver, mutedBy, alerts } of sorted) {
    json.raw(separator);
    separator = ',';
    for (const [i, { alert, status }] of alerts.entries()) {
      json.raw(i === 0 ? '{"alerts":[' : ',');
      json.alert(alert, status, receivers.get(alert.labels) ?? [], mutedBy);
      if (json.hasFullChunk) yield json.part();
    }
    json.raw('],"labels":');
    json.pairs(labels);
    json.raw(',"receiver":');
    json.receiver(receiver);
    json.raw(',"routeLabels":');
    json.pairs(routeLabels);
    json.raw('}');
  }
  json.raw(separator === '[' ? '[]\n' : ']\n');
  return json.part();
}

/** Does not yield, so that the snapshot is consistent. */
function snapshotGroups(listing: Listing): readonly GroupSnapshot[] {
  const { query, routes } = listing;
  const snapshots: GroupSnapshot[] = [];
  const intervals = new Map<Route, readonly string[]>();
  for (const { group } of routes.groups()) {
    if (!query.wantsReceiver(routes.tree.teamOf(group.route.options.receiver))) continue;
    const mutedBy = intervals.get(group.route) ?? mutingIntervals(group.route, listing);
    intervals.set(group.route, mutedBy);
    snapshots.push({ group, alerts: [...group.alerts()], mutedBy });
  }
  return snapshots;
}

/** Evaluates the intervals now, because the last flush may be stale or still to come. */
function mutingIntervals(route: Route, { routes, nowMs }: Listing): readonly string[] {
  const decision = routes.muters.timeIntervals?.decide(flushRouteOf(route), nowMs);
  return decision?.kind === 'muted' ? decision.ids : [];
}

function* alertsOf(
  members: readonly Alert[],
  { query, routes, nowMs }: Listing,
): Steps<readonly ShownAlert[]> {
  const found: ShownAlert[] = [];
  yield* forEachInSteps(members, (alert) => {
    if (!isShown(alert, nowMs) || !matchesAll(query.matchers, alert.labels)) return;
    const status = alertStatus(alert.labels, routes.muters, nowMs);
    if (wantsStatus(query, status)) found.push({ alert, status });
  });
  return yield* sortedInSteps(found, (a, b) =>
    compareForNotification(a.alert.labels, b.alert.labels),
  );
}
