import { mergedList, map, optional, text, transform } from '../base/schema/schema.ts';
import type { Report, Schema } from '../base/schema/schema.ts';
import { goQuote } from '../base/encoding/go-quote.ts';
import { isClassicLabelName } from './label-name.ts';
import type { MatcherParser } from './matchers/matcher-parser.ts';
import { compareMatchers, createMatcher } from './matchers/matcher.ts';
import type { Matcher } from './matchers/matcher.ts';

/** Values by label name, as in `match` and `match_re`. */
export type LabelTexts = Readonly<Record<string, string>>;

/**
 * Schema of `matchers`, `source_matchers` and `target_matchers`. Each string may hold several
 * matchers.
 */
export function matcherList(parser: MatcherParser): Schema<readonly Matcher[] | undefined> {
  const line = transform(text(), (given) => parser.parseMatchers(given, 'config'));
  // `toSorted` also drops the spare capacity of the array, which would be most of its size.
  return transform(mergedList(line), (given) => given?.flat().toSorted(compareMatchers));
}

/**
 * Schema of `match`, `source_match` and `target_match`. Label names must be classic in every mode.
 */
export function labelValues(): Schema<LabelTexts | undefined> {
  return transform(map(text()), (given, report) => {
    checkClassicNames(given, report);
    return given;
  });
}

/** Reads `match_re`, `source_match_re`, `target_match_re`: as `labelValues`, but the values are regular expressions. */
export function labelRegexps(): Schema<LabelTexts | undefined> {
  const regexp = transform(optional(text()), (given) => {
    if (given !== undefined) createMatcher('=~', 'name', given);
    return given;
  });
  return transform(map(regexp), (given, report) => {
    if (given === undefined) return undefined;
    checkClassicNames(given, report);
    return Object.fromEntries(
      Object.entries(given).map(([name, value]) => {
        if (value === undefined) report(`invalid regexp value for ${goQuote(name)}`);
        return [name, value ?? ''];
      }),
    );
  });
}

/** The matcher settings of a route, or of one side of an inhibition rule. */
export interface GivenMatchers {
  readonly match: LabelTexts | undefined;
  readonly matchRe: LabelTexts | undefined;
  readonly matchers: readonly Matcher[] | undefined;
}

/**
 * Merges the three settings into one list, in Alertmanager's order. `matchRe` values include the
 * anchors `^(?:…)$`, as in Alertmanager, because they appear in group keys.
 */
export function allMatchers({ match = {}, matchRe = {}, matchers = [] }: GivenMatchers): Matcher[] {
  return [
    ...Object.entries(match).map(([name, value]) => createMatcher('=', name, value)),
    ...Object.entries(matchRe).map(([name, value]) => createMatcher('=~', name, `^(?:${value})$`)),
    ...matchers,
  ].toSorted(compareMatchers);
}

function checkClassicNames(given: object | undefined, report: Report): void {
  for (const name of Object.keys(given ?? {})) {
    if (isClassicLabelName(name)) continue;
    report(`invalid label name ${goQuote(name)}`, { code: 'bad_label_name', path: [name] });
  }
}
