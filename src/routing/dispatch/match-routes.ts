import { compareBytewise } from '../../base/compare.ts';
import type { Route } from '../tree/route.ts';

/**
 * Maps each previous route to the new route that inherits its groups: the one with the same name,
 * provided that its receiver, grouping and timing are unchanged.
 */
export function matchRoutes(previous: readonly Route[], next: readonly Route[]): Map<Route, Route> {
  const candidates = routesByName(next);
  const matched = new Map<Route, Route>();
  for (const [name, route] of routesByName(previous)) {
    const candidate = candidates.get(name);
    if (candidate !== undefined && groupingOf(route) === groupingOf(candidate))
      matched.set(route, candidate);
  }
  return matched;
}

/**
 * Names that are stable across reloads: the route key and the position among routes with that key.
 * Each escalation step counts separately, so that inserting one renames no other route. The teams' routes count last for the
 * same reason: the main file may have a route with a team's matchers.
 */
export function routesByName(routes: readonly Route[]): Map<string, Route> {
  const counts = new Map<string, number>();
  const sharedFirst = [
    ...routes.filter(({ teamFile }) => teamFile === undefined),
    ...routes.filter(({ teamFile }) => teamFile !== undefined),
  ];
  return new Map(
    sharedFirst.map((route) => {
      const key = route.stepId === undefined ? route.key : `${route.key} > ${route.stepId}`;
      const position = counts.get(key) ?? 0;
      counts.set(key, position + 1);
      return [`${position} ${key}`, route];
    }),
  );
}

/** The inverse of `routesByName`. */
export function namesOfRoutes(routes: readonly Route[]): Map<Route, string> {
  return new Map(Array.from(routesByName(routes), ([name, route]) => [route, name]));
}

/** Cached, because `groupingOf` runs for every saved group. */
const groupings = new WeakMap<Route, string>();

/** Serializes the options that must be unchanged for a group to survive a reload or restart. */
export function groupingOf(route: Route): string {
  let grouping = groupings.get(route);
  if (grouping === undefined) {
    grouping = printGrouping(route);
    groupings.set(route, grouping);
  }
  return grouping;
}

function printGrouping({ options, stepId }: Route): string {
  const { receiver, groupByAll, groupBy, groupWaitMs, groupIntervalMs } = options;
  return JSON.stringify([
    stepId ?? receiver,
    groupByAll ? '...' : [...groupBy].sort(compareBytewise),
    groupWaitMs,
    groupIntervalMs,
  ]);
}
