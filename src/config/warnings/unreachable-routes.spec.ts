import { expect, it } from '@jest/globals';
import * as fc from 'fast-check';
import { finish } from '../../base/time-slices.ts';
import { LabelSet } from '../../labels/label-set.ts';
import { createMatcher, type Matcher } from '../../labels/matchers/matcher.ts';
import { allMatchers } from '../../labels/schema.ts';
import { type Route, RouteTree } from '../../routing/tree/route.ts';
import type { GivenRoute } from '../../routing/tree/schema.ts';
import { aRoute } from '../../routing/tree/testing/builders.ts';
import type { Path } from '../problem.ts';
import { unreachableRoutes } from './unreachable-routes.ts';

/** One value for each way to match the patterns below; the empty value is an absent label. */
const VALUES = ['', 'x', 'y', 'xy', 'X', 'z', '库'];
const PATTERNS = [
  '',
  'x',
  'x|y',
  'x|',
  '(x|库)',
  '^x$',
  'x.*',
  '.*',
  '^.*$',
  '.+',
  'xy?',
  '(?i)x',
  '[^x]',
];
const LABEL_SETS = VALUES.flatMap((a) => VALUES.map((b) => LabelSet.of({ a, b })));

const name = fc.constantFrom('a', 'b');
const pattern = fc.constantFrom(...PATTERNS);
const matcher: fc.Arbitrary<Matcher> = fc
  .oneof(
    fc.tuple(fc.constantFrom('=', '!='), name, fc.constantFrom(...VALUES)),
    fc.tuple(fc.constantFrom('=~', '!~'), name, pattern),
  )
  .map(([operator, label, value]) => createMatcher(operator, label, value));

function route(depth: number): fc.Arbitrary<GivenRoute> {
  return fc
    .record({
      matchers: fc.array(matcher, { maxLength: 2 }),
      matchRe: fc.dictionary(name, pattern, { maxKeys: 1 }),
      continues: fc.boolean(),
      routes: depth === 0 ? fc.constant([]) : fc.array(route(depth - 1), { maxLength: 3 }),
    })
    .map(({ continues, routes, ...matchers }) => routeOf(routes, matchers, continues));
}

function routeOf(
  routes: readonly GivenRoute[],
  matchers: Partial<GivenRoute['given']> = {},
  continues = false,
): GivenRoute {
  const given = { match: {}, matchRe: {}, matchers: [], groupBy: undefined, ...matchers };
  const options = aRoute({ receiver: 'team', continue: continues });
  return { ...options, matchers: allMatchers(given), routes, given };
}

function subtreeAt(root: Route, path: Path): readonly Route[] {
  const descendants = (top: Route): Route[] => [top, ...top.routes.flatMap(descendants)];
  const indices = path.filter((part) => typeof part === 'number');
  return descendants(indices.reduce((parent, index) => parent.routes[index] ?? parent, root));
}

it('reports no route that any label set reaches', async () => {
  const reported = { contradiction: 0, shadowed: 0 };
  await fc.assert(
    fc.property(fc.array(route(2), { maxLength: 4 }), (routes) => {
      const root = routeOf(routes);
      const tree = new RouteTree(root);
      const reached = new Set(LABEL_SETS.flatMap((labels) => tree.match(labels)));
      return finish(unreachableRoutes(root)).every(({ kind, path }) => {
        reported[kind]++;
        return !subtreeAt(tree.root, path).some((each) => reached.has(each));
      });
    }),
    { seed: 37, numRuns: 400 },
  );
  expect(Math.min(reported.contradiction, reported.shadowed)).toBeGreaterThan(100);
});

it('finds a shadowed route after a thousand siblings', () => {
  const team = (index: number): GivenRoute => routeOf([], { match: { team: `t${index}` } });
  const routes = [...Array.from({ length: 1000 }, (_, index) => team(index)), team(7)];
  expect(finish(unreachableRoutes(routeOf(routes)))).toEqual([
    { kind: 'shadowed', path: ['route', 'routes', 1000], by: ['route', 'routes', 7] },
  ]);
});
