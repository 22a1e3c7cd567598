import { parseMatcherClassic } from '../../../labels/matchers/matcher-classic.ts';
import { compareMatchers } from '../../../labels/matchers/matcher.ts';
import type { RouteConfig } from '../schema.ts';

/** `match` holds matchers as text. */
export type RouteOverrides = Partial<Omit<RouteConfig, 'matchers' | 'routes'>> & {
  readonly match?: readonly string[];
  readonly routes?: readonly RouteOverrides[];
};

/** A route configuration that inherits every option not given. */
export function aRoute({ match = [], routes = [], ...rest }: RouteOverrides = {}): RouteConfig {
  return {
    receiver: undefined,
    groupBy: undefined,
    groupByAll: false,
    groupWaitMs: undefined,
    groupIntervalMs: undefined,
    repeatIntervalMs: undefined,
    labels: {},
    muteTimeIntervals: [],
    activeTimeIntervals: [],
    continue: false,
    ...rest,
    matchers: match.map((text) => parseMatcherClassic(text)).sort(compareMatchers),
    routes: routes.map(aRoute),
  };
}
