import { literalsOf } from '../../go/regexp/literals.ts';
import { equalMatchers, type Matcher } from './matcher.ts';

/** Narrowing a longer list would block the event loop. Skipping it is sound: it only removes values. */
const MAX_COMPARISONS = 10_000;

/**
 * Whether every label set that matches all of `matchers` also matches `required`.
 *
 * Sound but incomplete: false means "not proven". Access control depends on the soundness.
 */
export function implies(matchers: readonly Matcher[], required: Matcher): boolean {
  if (matchers.some((matcher) => equalMatchers(matcher, required))) return true;
  const values = pinnedValues(matchers, required.name);
  return values?.every((value) => required.matchesValue(value)) ?? false;
}

/** `implies` for each of `required`; true if `required` is empty. */
export function impliesAll(matchers: readonly Matcher[], required: readonly Matcher[]): boolean {
  return required.every((matcher) => implies(matchers, matcher));
}

/**
 * A list that includes every value that label `name` can have in a label set that matches all of `matchers`,
 * or undefined if they are not provably finite. The empty string stands for an absent label. An empty list means a
 * contradiction.
 */
export function pinnedValues(matchers: readonly Matcher[], name: string): string[] | undefined {
  const onLabel = matchers.filter((matcher) => matcher.name === name);
  for (const candidate of onLabel) {
    const values = acceptedValues(candidate);
    if (values === undefined) continue;
    const others = onLabel.filter((matcher) => matcher !== candidate);
    if (values.length * others.length > MAX_COMPARISONS) return values;
    return values.filter((value) => others.every((matcher) => matcher.matchesValue(value)));
  }
  return undefined;
}

function acceptedValues({ operator, value }: Matcher): string[] | undefined {
  if (operator === '=') return [value];
  if (operator !== '=~') return undefined;
  const literals = literalsOf(value);
  return literals?.every(({ exact }) => exact) ? literals.map(({ text }) => text) : undefined;
}
