import { DAY_MS, formatPromDuration } from '../../base/duration.ts';
import { promDuration } from '../../base/schema/formats.ts';
import { object, optional, type Schema, transform } from '../../base/schema/schema.ts';
import { itemList, type ListSection } from '../../config/extension-section.ts';
import type { MatcherParser } from '../../labels/matchers/matcher-parser.ts';
import { type Matcher, matchesAll } from '../../labels/matchers/matcher.ts';
import type { Pairs } from '../../labels/pairs.ts';
import { matcherList } from '../../labels/schema.ts';

/** An item of `keep_firing` in the extensions file. */
export interface KeepFiringRule {
  readonly matchers: readonly Matcher[];
  readonly forMs: number;
}

/** A recovered alert keeps escalating, so a mistaken unit must not page for weeks. */
export const MAX_KEEP_FIRING_MS = DAY_MS;

export const keepFiringSection: ListSection<KeepFiringRule> = {
  key: 'keep_firing',
  schema: (parser) => itemList(ruleSchema(parser)),
  resolve: (rules = []) => rules,
};

/** The longest duration of the matching rules, so that the order of files does not matter. 0 if none matches. */
export function keepFiringMs(rules: readonly KeepFiringRule[], labels: Pairs): number {
  let longestMs = 0;
  for (const { matchers, forMs } of rules)
    if (forMs > longestMs && matchesAll(matchers, labels)) longestMs = forMs;
  return longestMs;
}

function ruleSchema(parser: MatcherParser): Schema<KeepFiringRule | undefined> {
  const shape = { matchers: matcherList(parser), for: optional(promDuration()) };
  return transform(object(shape), (given, report) => {
    if (given === undefined) return undefined;
    const { matchers = [], for: forMs = 0 } = given;
    if (matchers.length === 0) report('missing matchers in keep_firing', { path: ['matchers'] });
    if (given.for === undefined) report('missing "for" duration in keep_firing');
    else if (forMs === 0 || forMs > MAX_KEEP_FIRING_MS)
      report(
        `invalid "for" duration: expected more than 0s and at most ${formatPromDuration(MAX_KEEP_FIRING_MS)}`,
        { path: ['for'] },
      );
    return { matchers, forMs };
  });
}
