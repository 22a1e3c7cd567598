import { useEffect } from 'react';
import { withLiteralPlus } from '../base/hash-query.ts';
import { goTo, parseHash } from '../base/hash-route.ts';
import { type Matcher, parseMatchers, sameMatcher } from '../base/matchers.ts';
import { hasEverMatched } from '../queries/alerts.ts';

/**
 * Decides what a plus in a filter value means, and rewrites the URL accordingly: a space if an alert has had that value,
 * and otherwise a plus, as in Alertmanager. Returns false until then.
 */
export function useResolvedLink(hash: string): boolean {
  const literal = withLiteralPlus(hash);
  const isResolved = literal === hash || ambiguousMatchers(hash, literal).length === 0;
  useEffect(() => {
    if (isResolved) return undefined;
    let isCurrent = true;
    void hasEverMatched(ambiguousMatchers(hash, literal)).then((isSpace) => {
      const { segments, params } = parseHash(hash);
      const spaced = `#/${segments.join('/')}?${params.toString().replaceAll('+', '%20')}`;
      if (isCurrent) goTo(isSpace ? spaced : literal, 'replace');
    });
    return () => {
      isCurrent = false;
    };
  }, [hash, literal, isResolved]);
  return isResolved;
}

/** The matchers that differ between the two readings, with spaces and as positive matchers. */
function ambiguousMatchers(hash: string, literal: string): readonly Matcher[] {
  const withPlus = matchersIn(literal);
  return matchersIn(hash)
    .filter((each) => !withPlus.some((other) => sameMatcher(each, other)))
    .map((each) => ({ ...each, operator: each.operator.includes('~') ? '=~' : '=' }));
}

function matchersIn(hash: string): readonly Matcher[] {
  return parseHash(hash)
    .params.getAll('filter')
    .map(parseMatchers)
    .flatMap((parsed) => (parsed.kind === 'ok' ? parsed.matchers : []));
}
