// What an acknowledgement includes, if the user chooses to include new alerts.
import type { Alert } from '../../../alerts/alert.ts';
import { isManualPage } from '../../../alerts/sources/manual-page.ts';
import type { RouteReader } from '../../../generation/route-reader.ts';
import type { LabelSet } from '../../../labels/label-set.ts';
import type { Pairs } from '../../../labels/pairs.ts';
import type { Route } from '../../../routing/tree/route.ts';
import type { Inclusion } from '../../acknowledgements/inclusion.ts';
import { linkedGroup } from '../../acknowledgements/links.ts';

/** `priority` is the severity of alerts without a `severity` label. */
const NAME_AND_SEVERITY = ['alertname', 'severity', 'priority'];

/** An aggregation group of a receiver with escalation. The group need not exist. */
export interface Incident {
  readonly route: Route;
  readonly labels: Pairs;
  readonly groupKey: string;
}

export interface Routing {
  readonly incidents: readonly Incident[];
  /**
   * Equal for alerts with the same routes and incidents. An acknowledgement applies to all receivers, so it must not
   * include an alert that also notifies another team.
   */
  readonly key: string;
}

/** What the user is authorized for, and has seen. */
export interface InclusionScope {
  /** The names of the labels that put an alert in the user's scope. */
  readonly scopeLabels?: (labels: Pairs) => readonly string[];
  /** The groups of a link or call, from `linkedGroup`. */
  readonly groups?: ReadonlySet<string>;
  /** When the user last saw the alerts. Defaults to now. */
  readonly seenAtMs?: number;
}

export function routingOf(labels: LabelSet, routes: RouteReader): Routing {
  const incidents = routes.incidentRoutes(labels).map((route) => {
    const groupLabels = route.groupLabels(labels);
    return { route, labels: groupLabels, groupKey: route.groupKey(groupLabels) };
  });
  const ids = routes.tree.match(labels).map(({ id }) => id);
  return { incidents, key: JSON.stringify([ids, incidents.map(({ groupKey }) => groupKey)]) };
}

export function isLinked({ incidents }: Routing, groups: ReadonlySet<string>): boolean {
  return incidents.some(({ groupKey }) => groups.has(linkedGroup(groupKey)));
}

/** A manual page is one person's request for another, so it always pages. */
export function canInclude(alert: Alert, routes: RouteReader): boolean {
  return routes.incidentRoutes(alert.labels).length > 0 && !isManualPage(alert);
}

/** Empty if none of the alerts belongs to an incident. */
export function planInclusions(
  alerts: readonly Alert[],
  routes: RouteReader,
  { scopeLabels, groups, seenAtMs = Infinity }: InclusionScope,
  nowMs: number,
): readonly Inclusion[] {
  const planned = new Map<string, Inclusion | undefined>();
  for (const { labels } of alerts.filter((alert) => canInclude(alert, routes))) {
    const routing = routingOf(labels, routes);
    // The group labels are kept, so that merging incidents by a route edit does not widen what the user chose.
    const groupBy = routing.incidents.flatMap(({ route }) => [...route.options.groupBy]);
    const equal = [
      ...new Set([...NAME_AND_SEVERITY, ...groupBy, ...(scopeLabels?.(labels) ?? [])]),
    ];
    const key = routing.key + JSON.stringify(equal.map((name) => [name, labels.get(name)]));
    if (planned.has(key)) continue;
    const joinedAfterMs = Math.min(seenAtMs, nowMs);
    const inclusion = { sample: labels.toRecord(), equal, joinedAfterMs, alerts: {} };
    planned.set(key, groups === undefined || isLinked(routing, groups) ? inclusion : undefined);
  }
  return [...planned.values()].filter((each) => each !== undefined);
}
