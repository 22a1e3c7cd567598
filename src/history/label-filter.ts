import { parseTexts } from '../labels/pairs-json.ts';
import { createMatcher } from '../labels/matchers/matcher.ts';
import type { LabelCondition } from './history-store.ts';

/**
 * Substrings that the JSON of matching labels must contain, so that a store can skip rows without parsing them. Quotes
 * inside values are escaped, so a name-value pair cannot match elsewhere.
 */
export function labelSubstrings(conditions: readonly LabelCondition[]): readonly string[] {
  return conditions
    .filter(({ operator, value }) => operator === '=' && value !== '')
    .map(({ name, value }) => `${JSON.stringify(name)}:${JSON.stringify(value)}`);
}

/** Builds a filter for labels in JSON form. @throws CodedError if a regular expression is invalid */
export function labelFilter(conditions: readonly LabelCondition[]): (labels: string) => boolean {
  if (conditions.length === 0) return () => true;
  const matchers = conditions.map(({ operator, name, value }) =>
    createMatcher(operator, name, value),
  );
  return (text) => {
    const labels = parseTexts(text);
    return matchers.every((matcher) =>
      matcher.matchesValue(Object.hasOwn(labels, matcher.name) ? (labels[matcher.name] ?? '') : ''),
    );
  };
}
