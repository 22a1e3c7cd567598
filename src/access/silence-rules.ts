import { formatPromDuration } from '../base/duration.ts';
import { promDuration } from '../base/schema/formats.ts';
import { list, nonEmptyText, object, optional, text, transform } from '../base/schema/schema.ts';
import type { Schema } from '../base/schema/schema.ts';
import type { ExtensionSection } from '../config/extension-section.ts';
import { pinnedValues } from '../labels/matchers/implication.ts';
import type { Matcher } from '../labels/matchers/matcher.ts';
import { compileRe2, type TextTest } from '../go/regexp/regexp.ts';

/** How far past its planned end a maintenance window stays exempt from the rules for comments and matchers. */
const MAX_OVERRUN_MS = 24 * 3_600_000;

/** The `silence_rules` section of the extensions file. Each rule is off by default. */
export interface SilenceRules {
  readonly maxDurationMs: number | undefined;
  readonly commentPattern: (TextTest & { readonly source: string }) | undefined;
  /** Label names. */
  readonly requireOneOf: readonly string[];
}

/** A silence that a client wants to store. Times are wall-clock milliseconds. */
export interface SilenceDraft {
  readonly matcherSets: readonly (readonly Matcher[])[];
  readonly comment: string;
  /** Undefined means now. */
  readonly startsAtMs: number | undefined;
  /** Undefined for an open-ended or recurring silence. */
  readonly endsAtMs: number | undefined;
  /** Set if the client changes only the end of a running maintenance window. */
  readonly plannedEndMs?: number | undefined;
}

interface Violation {
  readonly type: 'silenceTooLong' | 'silenceComment' | 'silenceMatchers';
  readonly message: string;
}

export const silenceRulesSection: ExtensionSection<SilenceRules> = {
  key: 'silence_rules',
  schema: silenceRulesSchema,
  resolve: (rules) => rules,
};

function silenceRulesSchema(): Schema<SilenceRules | undefined> {
  const shape = {
    max_duration: optional(promDuration()),
    comment_pattern: transform(nonEmptyText(), (source) => {
      if (source === undefined) return undefined;
      const pattern = compileRe2(source);
      return { source, test: (comment: string) => pattern.test(comment) };
    }),
    require_one_of: list(text()),
  };
  return transform(object(shape), (given, report) => {
    if (given === undefined) return undefined;
    const { max_duration: maxDurationMs, require_one_of: requireOneOf = [] } = given;
    if (maxDurationMs === 0)
      report('invalid max_duration: expected more than 0', { path: ['max_duration'] });
    if (requireOneOf.includes(''))
      report('invalid require_one_of: expected label names', { path: ['require_one_of'] });
    return { maxDurationMs, commentPattern: given.comment_pattern, requireOneOf };
  });
}

/** The first rule that a silence violates, if any. */
export function violatedRule(
  rules: SilenceRules,
  draft: SilenceDraft,
  nowMs: number,
): Violation | undefined {
  const { maxDurationMs } = rules;
  const { startsAtMs, endsAtMs, plannedEndMs } = draft;
  if (maxDurationMs !== undefined) {
    const expected = `expected at most ${formatPromDuration(maxDurationMs)} (silence_rules.max_duration)`;
    if (endsAtMs === undefined)
      return {
        type: 'silenceTooLong',
        message: `invalid silence duration: ${expected}; only admins can create open-ended or recurring silences`,
      };
    if (endsAtMs - Math.max(nowMs, startsAtMs ?? nowMs) > maxDurationMs)
      return { type: 'silenceTooLong', message: `invalid silence duration: ${expected}` };
  }
  const violation = violatedContentRule(rules, draft);
  if (violation === undefined || plannedEndMs === undefined) return violation;
  if ((endsAtMs ?? Infinity) <= plannedEndMs + MAX_OVERRUN_MS) return undefined;
  return {
    type: 'silenceTooLong',
    message: `invalid silence end: expected at most ${formatPromDuration(MAX_OVERRUN_MS)} after the planned end of the maintenance window; ask an admin, or create a silence that follows silence_rules`,
  };
}

function violatedContentRule(
  rules: SilenceRules,
  { matcherSets, comment }: SilenceDraft,
): Violation | undefined {
  const { commentPattern, requireOneOf } = rules;
  if (commentPattern?.test(comment) === false)
    return {
      type: 'silenceComment',
      message: `invalid silence comment: expected a match for ${commentPattern.source} (silence_rules.comment_pattern)`,
    };
  if (!matcherSets.every((matchers) => hasRequiredLabel(rules, matchers)))
    return {
      type: 'silenceMatchers',
      message: `invalid silence matchers: expected an exact value for ${requireOneOf.join(' or ')} (silence_rules.require_one_of)`,
    };
  return undefined;
}

export function hasRequiredLabel(
  { requireOneOf }: SilenceRules,
  matchers: readonly Matcher[],
): boolean {
  return (
    requireOneOf.length === 0 ||
    requireOneOf.some((name) => pinnedValues(matchers, name)?.includes('') === false)
  );
}
