// A route's ID includes its position, so each reload can rename all routes. Its key has the matchers of its path, and
// stays. A timeline uses the key to skip the routes that cannot have had the alert, whatever their IDs.
import type { LabelSet } from '../labels/label-set.ts';
import { formatMatcher } from '../labels/matchers/matcher.ts';
import type { Route } from '../routing/tree/route.ts';
import type { RouteFilter } from './history-store.ts';

/** Precedes the part of a route marker's detail that the stores index: everything but the ID. */
export const INDEXED_PART = ',"key":';

const QUOTED = String.raw`"(?:[^"\\]|\\[^])*"`;
const MATCHER = new RegExp(`(?:${QUOTED}|[^{},=!~"]+)(=~|!~|!=|=)(${QUOTED})`, 'g');

export function routeFilterOf(labels: LabelSet, current: readonly Route[]): RouteFilter {
  const matchers = new Set(current.flatMap((route) => route.matchers));
  return {
    equalities: Array.from(labels.entries(), ([name, value]) =>
      formatMatcher({ name, operator: '=', value }),
    ),
    unmatched: [...matchers].filter((each) => !each.matches(labels)).map(String),
  };
}

/**
 * Returns a test for the text after `INDEXED_PART`. It compiles no regular expression of a route: one that is no longer
 * configured counts as matching.
 */
export function routeTest(filter: RouteFilter): (indexed: string) => boolean {
  const [equalities, unmatched] = [new Set(filter.equalities), new Set(filter.unmatched)];
  return (indexed) => {
    const { key } = JSON.parse(`{"key":${indexed}`) as { readonly key: string };
    for (const [text, operator, value] of key.matchAll(MATCHER))
      if (unmatched.has(text) || (operator === '=' && value !== '""' && !equalities.has(text)))
        return false;
    return true;
  };
}
