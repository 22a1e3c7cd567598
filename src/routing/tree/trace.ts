import type { MatchOperator } from '../../labels/matchers/matcher.ts';
import type { Pairs } from '../../labels/pairs.ts';
import type { Route, RouteTree, RouteVisitor } from './route.ts';

/** A matcher and its result for one label set. */
export interface TracedMatcher {
  readonly name: string;
  readonly operator: MatchOperator;
  readonly value: string;
  /** The matcher in configuration syntax. */
  readonly text: string;
  /** Empty if the label is absent. */
  readonly labelValue: string;
  readonly matched: boolean;
}

/** A visited route. */
export interface TracedRoute {
  readonly routeId: string;
  /** 0 is the root. */
  readonly depth: number;
  readonly receiver: string;
  /** Set for a route of a team's file. */
  readonly file?: string;
  /** In order, up to and including the first that fails. */
  readonly matchers: readonly TracedMatcher[];
  /** `refused`: no match. `passed on`: a child matched too. `taken`: the route is selected. */
  readonly result: 'refused' | 'passed on' | 'taken';
  /** Whether the next sibling is visited; `because` gives the reason. */
  readonly goesOn: boolean;
  readonly because: 'refused' | 'continue' | 'no continue' | 'root';
}

/** Returns the routes visited for a label set, in order, and those selected. */
export function traceRoutes(
  tree: RouteTree,
  labels: Pairs,
): { readonly steps: readonly TracedRoute[]; readonly routes: readonly Route[] } {
  const steps: TracedRoute[] = [];
  /** Stack of indexes into `steps`, for the routes being visited. */
  const open: number[] = [];
  const visitor: RouteVisitor = {
    rejected: (route, matcher) => {
      const matchers = traced(route, matcher + 1, labels, matcher);
      const depth = open.length;
      steps.push({
        ...step(route, depth),
        matchers,
        result: 'refused',
        ...continuation(route, false),
      });
    },
    entered: (route) => {
      const matchers = traced(route, route.matchers.length, labels, -1);
      open.push(steps.length);
      const depth = open.length - 1;
      steps.push({
        ...step(route, depth),
        matchers,
        result: 'taken',
        ...continuation(route, true),
      });
    },
    left: (_route, isSelected) => {
      const at = open.pop() ?? -1;
      const entered = steps[at];
      if (!isSelected && entered !== undefined) steps[at] = { ...entered, result: 'passed on' };
    },
  };
  const routes = tree.explain(labels, visitor);
  return { steps, routes };
}

function step(
  route: Route,
  depth: number,
): Pick<TracedRoute, 'routeId' | 'depth' | 'receiver' | 'file'> {
  const { id, options, teamFile } = route;
  return { routeId: id, depth, receiver: options.receiver, ...(teamFile && { file: teamFile }) };
}

function continuation(route: Route, matches: boolean): Pick<TracedRoute, 'goesOn' | 'because'> {
  if (route.isRoot) return { goesOn: false, because: 'root' };
  if (!matches) return { goesOn: true, because: 'refused' };
  return { goesOn: route.continue, because: route.continue ? 'continue' : 'no continue' };
}

function traced(
  { matchers }: Route,
  count: number,
  labels: Pairs,
  failed: number,
): readonly TracedMatcher[] {
  return matchers.slice(0, count).map((matcher, i) => ({
    name: matcher.name,
    operator: matcher.operator,
    value: matcher.value,
    text: matcher.toString(),
    labelValue: labels.get(matcher.name),
    matched: i !== failed,
  }));
}
