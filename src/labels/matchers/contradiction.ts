import { quoteMeta } from '../../base/encoding/go-quote.ts';
import { isContradiction, normalizeMatchers } from './equivalence.ts';
import { pinnedValues } from './implication.ts';
import { formatMatcher, type Matcher } from './matcher.ts';

/** A label whose matchers no value satisfies. */
export interface Contradiction {
  readonly label: string;
  /** One matcher that accepts each of the listed values, such as `instance=~"a|b"`. Absent if a matcher is negative. */
  readonly suggestion?: string;
}

/** Returns the first contradiction that the matchers prove. Sound but incomplete, like `implies`. */
export function findContradiction(matchers: readonly Matcher[]): Contradiction | undefined {
  for (const [label, onLabel] of Map.groupBy(normalizeMatchers(matchers), ({ name }) => name)) {
    if (!isContradiction(onLabel, pinnedValues(onLabel, label))) continue;
    if (onLabel.some(({ operator }) => operator.startsWith('!'))) return { label };
    const patterns = onLabel.map(({ operator, value }) =>
      operator === '=' ? quoteMeta(value) : value,
    );
    const value = [...new Set(patterns)].join('|');
    return { label, suggestion: formatMatcher({ name: label, operator: '=~', value }) };
  }
  return undefined;
}
