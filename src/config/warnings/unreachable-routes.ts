import type { Steps } from '../../base/time-slices.ts';
import { isContradiction, normalizeMatchers } from '../../labels/matchers/equivalence.ts';
import { impliesAll, pinnedValues } from '../../labels/matchers/implication.ts';
import { equalMatchers, type Matcher } from '../../labels/matchers/matcher.ts';
import type { GivenRoute } from '../../routing/tree/schema.ts';
import type { Path } from '../problem.ts';

/** The search is quadratic in the number of siblings. This covers 1,400 of them. */
const MAX_COMPARISONS = 1_000_000;

/** The top of a subtree that no alert can reach. */
export type UnreachableRoute = { readonly path: Path } & (
  | { readonly kind: 'contradiction'; readonly label: string }
  | { readonly kind: 'shadowed'; readonly by: Path }
);

/** An earlier route without `continue`, which takes every alert that it matches. */
interface Shadow {
  readonly matchers: readonly Matcher[];
  readonly path: Path;
}

/**
 * Finds the routes that provably match no alert, assuming that `.` matches any character of a label value. Time intervals
 * are irrelevant, because a muted route still takes the alert.
 */
export function* unreachableRoutes(root: GivenRoute): Steps<readonly UnreachableRoute[]> {
  const found: UnreachableRoute[] = [];
  /** The earlier siblings of the current route and of its ancestors. */
  const shadows: Shadow[] = [];
  let comparisons = 0;

  function reasonFor(matchers: readonly Matcher[], path: Path): UnreachableRoute | undefined {
    const constraints = constraintsByLabel(matchers);
    for (const [label, { matchers: onLabel, values }] of constraints)
      if (isContradiction(onLabel, values)) return { kind: 'contradiction', label, path };
    comparisons += shadows.length;
    if (comparisons > MAX_COMPARISONS) return undefined;
    const shadow = shadows.find(
      (earlier) =>
        earlier.matchers.every((required) => mayImply(constraints.get(required.name), required)) &&
        impliesAll(matchers, earlier.matchers),
    );
    return shadow && { kind: 'shadowed', by: shadow.path, path };
  }

  function* visit(
    parent: GivenRoute,
    parentPath: Path,
    inherited: readonly Matcher[],
  ): Steps<void> {
    const outerShadows = shadows.length;
    for (const [index, route] of parent.routes.entries()) {
      const path = [...parentPath, 'routes', index];
      const own = normalizeMatchers(route.matchers);
      const matchers = [...inherited, ...own];
      const reason = reasonFor(matchers, path);
      if (reason === undefined) yield* visit(route, path, matchers);
      else found.push(reason);
      if (reason === undefined && !route.continue) shadows.push({ matchers: own, path });
      yield;
    }
    shadows.length = outerShadows;
  }

  yield* visit(root, ['route'], []);
  return found;
}

/** The matchers on one label, and the values that satisfy them if those are finite. */
interface Constraint {
  readonly matchers: readonly Matcher[];
  readonly values: readonly string[] | undefined;
}

function constraintsByLabel(matchers: readonly Matcher[]): ReadonlyMap<string, Constraint> {
  return new Map(
    Array.from(
      Map.groupBy(matchers, ({ name }) => name),
      ([name, onLabel]) => [name, { matchers: onLabel, values: pinnedValues(onLabel, name) }],
    ),
  );
}

/** Tests one possible value, which rules out most routes far faster than `impliesAll`. */
function mayImply(constraint: Constraint | undefined, required: Matcher): boolean {
  const sample = constraint?.values?.[0];
  if (sample !== undefined) return required.matchesValue(sample);
  return constraint?.matchers.some((matcher) => equalMatchers(matcher, required)) ?? false;
}
