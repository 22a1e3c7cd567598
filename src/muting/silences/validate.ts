import { messageOf } from '../../base/errors.ts';
import { goQuote } from '../../base/encoding/go-quote.ts';
import { literalsOf } from '../../go/regexp/literals.ts';
import { assertPattern, compileAnchored } from '../../go/regexp/regexp.ts';
import type { MatcherRecord, SilenceRecord } from '../../state/records/records.ts';
import { PLAN_ANNOTATION } from './query.ts';

/** A silence as submitted by a client. */
export interface SilenceInput {
  /** Empty to create a silence. */
  readonly id: string;
  /** The ID to use if a silence is created. It must be unused, and defaults to a random one. */
  readonly newId?: string;
  readonly matcherSets: SilenceRecord['matcherSets'];
  /** `GO_ZERO_TIME_NS` means now. */
  readonly startsAtNs: bigint;
  readonly endsAtNs: bigint;
  readonly createdBy: string;
  readonly comment: string;
  readonly annotations: Readonly<Record<string, string>>;
}

/** Validates a label name under the current matcher mode. */
export type LabelNameTest = (name: string) => boolean;

/** Go's zero time, 0001-01-01T00:00:00Z, which means "not set". */
export const GO_ZERO_TIME_NS = -62_135_596_800_000_000_000n;

/** The first validation error, with the messages and order of Alertmanager's `validateSilence`. */
export function silenceProblem(
  input: SilenceInput,
  isLabelName: LabelNameTest,
): string | undefined {
  if (input.matcherSets.length === 0) return 'at least one matcher set required';
  for (const [index, matchers] of input.matcherSets.entries()) {
    const problem = matcherSetProblem(matchers, index, isLabelName);
    if (problem !== undefined) return problem;
  }
  if (input.startsAtNs === GO_ZERO_TIME_NS) return 'invalid zero start timestamp';
  if (input.endsAtNs === GO_ZERO_TIME_NS) return 'invalid zero end timestamp';
  if (input.endsAtNs < input.startsAtNs) return 'end time must not be before start time';
  if (PLAN_ANNOTATION in input.annotations)
    return `annotation ${goQuote(PLAN_ANNOTATION)} is reserved: remove or rename it`;
  return undefined;
}

function matcherSetProblem(
  matchers: readonly MatcherRecord[],
  index: number,
  isLabelName: LabelNameTest,
): string | undefined {
  if (matchers.length === 0) return `matcher set ${index} is empty`;
  for (const [i, matcher] of matchers.entries()) {
    const problem = matcherProblem(matcher, isLabelName);
    if (problem !== undefined) return `invalid label matcher ${i} in set ${index}: ${problem}`;
  }
  if (matchers.every(matchesEmpty))
    return `matcher set ${index}: at least one matcher must not match the empty string`;
  return undefined;
}

function matcherProblem(
  { operator, name, value }: MatcherRecord,
  isLabelName: LabelNameTest,
): string | undefined {
  if (!isLabelName(name)) return `invalid label name ${goQuote(name)}`;
  if (operator === '=' || operator === '!=')
    return value.isWellFormed() ? undefined : `invalid label value ${goQuote(value)}`;
  try {
    assertPattern(value);
    return undefined;
  } catch (error) {
    return `invalid regular expression ${goQuote(value)}: ${messageOf(error)}`;
  }
}

/** As in Alertmanager, `!=` and `!~` never count as matching the empty string. */
function matchesEmpty({ operator, value }: MatcherRecord): boolean {
  if (operator === '=') return value === '';
  // A pattern that requires a literal cannot match, which avoids compiling a long pattern again.
  return operator === '=~' && literalsOf(value) === undefined && compileAnchored(value).test('');
}
