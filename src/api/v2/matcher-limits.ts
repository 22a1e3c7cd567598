import { patternsByGrammar } from '../../labels/matchers/matcher-parser.ts';
import { exceededPatternLimit } from '../../go/regexp/regexp-limits.ts';

/** Per silence. Storing and indexing tens of thousands blocks the event loop for seconds. */
export const MAX_MATCHERS = 1000;

/** Describes the limit that the matchers of one silence exceed, or returns undefined. */
export function exceededMatcherLimit(
  matchers: readonly { readonly operator: string; readonly value: string }[],
): string | undefined {
  if (matchers.length > MAX_MATCHERS) return `more than ${MAX_MATCHERS} matchers`;
  const regexps = matchers.filter(({ operator }) => operator.endsWith('~'));
  return exceededPatternLimit(regexps.map(({ value }) => value));
}

/** For matchers as text. Call it before parsing them, because the parser compiles their regular expressions. */
export function exceededFilterLimit(texts: readonly string[]): string | undefined {
  return patternsByGrammar(texts.filter((text) => text.includes('~')))
    .map(exceededPatternLimit)
    .find((exceeded) => exceeded !== undefined);
}
