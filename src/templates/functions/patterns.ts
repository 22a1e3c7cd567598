import { messageOf } from '../../base/errors.ts';
import { compileRe2 } from '../../go/regexp/regexp.ts';
import type { TextTest } from '../../go/regexp/regexp.ts';
import { regexpCost } from '../../go/regexp/regexp-cost.ts';
import { exceededPatternLimit } from '../../go/regexp/regexp-limits.ts';
import { compileReplacer } from '../../go/regexp/regexp-replace.ts';
import type { TextReplacer } from '../../go/regexp/regexp-replace.ts';
import { TemplateError } from '../../go/text-template/errors.ts';
import { DEFAULT_LIMITS } from '../../go/text-template/limits.ts';
import type { Charge } from '../../go/text-template/limits.ts';
import { canBackquote, goQuoted } from '../../go/text-template/text/quote.ts';
import { functionError } from './function-error.ts';

/** Templates contain few patterns, but patterns built from labels must not accumulate. */
const MAX_CACHED_PATTERNS = 256;
const MAX_CACHED_INSTRUCTIONS = 100_000;

/** Finding a match takes about as long as executing this many nodes. Its groups take another step per two characters. */
const STEPS_PER_MATCH = 4;

/** The regular expressions that templates use. Alerts can supply them, so they have the limits of a request. */
export class Patterns {
  readonly #tests = new PatternCache<TextTest>(compileRe2);
  readonly #replacers = new PatternCache<TextReplacer>(compileOrPanic);

  /** Go's `regexp.MatchString`. Throws `regexp.syntax` or `template.limit`. */
  match(charge: Charge, pattern: string, text: string): boolean {
    return this.#tests.get(pattern, charge).test(text);
  }

  /**
   * Go's `regexp.MustCompile(pattern).ReplaceAllString`; throws Go's panic message for an invalid
   * pattern, `template.limit`, and a `RangeError` if the result grows too long.
   */
  replaceAll(charge: Charge, pattern: string, template: string, text: string): string {
    return this.#replacers
      .get(pattern, charge)
      .replaceAll(text, template, DEFAULT_LIMITS.maxOutput, (length, parts) =>
        charge(STEPS_PER_MATCH + parts + (length >>> 1)),
      );
  }
}

class PatternCache<T> {
  readonly #compile: (pattern: string) => T;
  readonly #compiled = new Map<string, T>();
  #instructions = 0;

  constructor(compile: (pattern: string) => T) {
    this.#compile = compile;
  }

  get(pattern: string, charge: Charge): T {
    const found = this.#compiled.get(pattern);
    if (found !== undefined) return found;
    const exceeded = exceededPatternLimit([pattern]);
    if (exceeded !== undefined) throw new TemplateError('template.limit', exceeded);
    const { size, foldedCodePoints } = regexpCost(pattern);
    charge(size + (foldedCodePoints >>> 4));
    if (
      this.#compiled.size === MAX_CACHED_PATTERNS ||
      this.#instructions + size > MAX_CACHED_INSTRUCTIONS
    ) {
      this.#compiled.clear();
      this.#instructions = 0;
    }
    const compiled = this.#compile(pattern);
    this.#compiled.set(pattern, compiled);
    this.#instructions += size;
    return compiled;
  }
}

function compileOrPanic(pattern: string): TextReplacer {
  try {
    return compileReplacer(pattern);
  } catch (error) {
    throw functionError(`regexp: Compile(${quoted(pattern)}): ${messageOf(error)}`);
  }
}

/** In backquotes where Go allows it. */
function quoted(pattern: string): string {
  return canBackquote(pattern) ? `\`${pattern}\`` : goQuoted(pattern);
}
