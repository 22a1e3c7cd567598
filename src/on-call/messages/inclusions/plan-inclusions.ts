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
  /** The labels that an included alert shares. With the group labels, a route edit that merges incidents widens nothing. */
  readonly equal: readonly string[];
  /** The groups that hold all such alerts: those of the incidents, and of other routes that group no finer. */
  readonly enclosingGroupKeys: readonly string[];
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
  const matched = routes.tree.match(labels);
  const groupBy = incidents.flatMap(({ route }) => [...route.options.groupBy]);
  const equal = new Set([...NAME_AND_SEVERITY, ...groupBy]);
  return {
    incidents,
    key: JSON.stringify([matched.map(({ id }) => id), incidents.map(({ groupKey }) => groupKey)]),
    equal: [...equal],
    enclosingGroupKeys: matched
      .filter(
        ({ options }) =>
          !options.groupByAll && [...options.groupBy].every((name) => equal.has(name)),
      )
      .map((route) => route.groupKey(route.groupLabels(labels))),
  };
}

/** A link or a call must not include alerts that its own groups would not show. */
export function isLinked({ enclosingGroupKeys }: Routing, groups: ReadonlySet<string>): boolean {
  return enclosingGroupKeys.some((groupKey) => groups.has(linkedGroup(groupKey)));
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
    const equal = [...new Set([...routing.equal, ...(scopeLabels?.(labels) ?? [])])];
    const key = routing.key + JSON.stringify(equal.map((name) => [name, labels.get(name)]));
    if (planned.has(key)) continue;
    const joinedAfterMs = Math.min(seenAtMs, nowMs);
    const inclusion = { sample: labels.toRecord(), equal, joinedAfterMs, alerts: {} };
    planned.set(key, groups === undefined || isLinked(routing, groups) ? inclusion : undefined);
  }
  return [...planned.values()].filter((each) => each !== undefined);
}
