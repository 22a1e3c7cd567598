import { expect, it } from '@jest/globals';
import { AlertBuilder } from '../alerts/testing/builders.ts';
import { stub } from '../base/testing/stub.ts';
import { createMatcher, type Matcher, matchersToString } from '../labels/matchers/matcher.ts';
import type { Route } from '../routing/tree/route.ts';
import { routeMarker } from './markers.ts';
import { INDEXED_PART, routeFilterOf, routeTest } from './route-filter.ts';

const TRICKY = 'x"}/{team="web",\\\n磁盘';
const { labels } = new AlertBuilder(0).alert({
  labels: { team: 'db', 'a/b': 'c', 'a="b"': TRICKY, text: TRICKY },
});

const MATCHING = [
  createMatcher('=', 'team', 'db'),
  createMatcher('=', 'absent', ''),
  createMatcher('=', 'a/b', 'c'),
  createMatcher('=', 'a="b"', TRICKY),
  createMatcher('=', 'text', TRICKY),
  createMatcher('!=', 'team', 'web'),
  createMatcher('=~', 'team', 'db|web'),
  createMatcher('!~', 'team', 'web'),
];
const OTHER_VALUES = [createMatcher('=', 'team', 'web'), createMatcher('=', 'a="b"', 'c')];
const OTHER_PATTERNS = [createMatcher('=~', 'team', 'web.*'), createMatcher('!=', 'team', 'db')];

/** `path` has the matchers of each level of the tree. */
function mayMatch(path: readonly (readonly Matcher[])[], configured: readonly Matcher[]): boolean {
  const key = [[], ...path].map(matchersToString).join('/');
  const { detail } = routeMarker({ id: `${key}/0`, key, groupBy: '...' }, 0);
  const filter = routeFilterOf(labels, [stub<Route>({ matchers: configured })]);
  return routeTest(filter)(detail.split(INDEXED_PART)[1] ?? '');
}

it('accepts a route whose matchers all match, whether or not it is still configured', () => {
  for (const configured of [[], [...MATCHING, ...OTHER_VALUES, ...OTHER_PATTERNS]]) {
    expect(mayMatch([MATCHING], configured)).toBe(true);
    expect(
      mayMatch(
        MATCHING.map((each) => [each]),
        configured,
      ),
    ).toBe(true);
  }
});

it.each(OTHER_VALUES)('rejects a removed route with %s', (matcher) => {
  expect(mayMatch([MATCHING, [matcher]], [])).toBe(false);
});

it.each(OTHER_PATTERNS)('rejects a route with %s only while that is configured', (matcher) => {
  expect(mayMatch([[matcher], MATCHING], [matcher])).toBe(false);
  expect(mayMatch([[matcher], MATCHING], [])).toBe(true);
});
