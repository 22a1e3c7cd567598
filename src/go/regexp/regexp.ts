import { RE2JS, RE2JSSyntaxException, RE2Set } from 're2js';
import { CodedError, messageOf } from '../../base/errors.ts';
import { type Literal, literalsOf } from './literals.ts';
import { ProgramCache } from './program-cache.ts';
import { regexpCost } from './regexp-cost.ts';
import { PROGRAM_CAPACITY } from './regexp-limits.ts';

/** A compiled regular expression, reduced to match testing. */
export interface TextTest {
  test(text: string): boolean;
}

/**
 * Compiles an RE2 pattern anchored as in matchers: `^(?:pattern)$`. Literals, optionally with a
 * leading or trailing `.*` or `.+`, and alternations of them bypass the engine. Throws
 * `regexp.syntax` with Go's message. Unlike Go, rejects duplicate group names.
 */
export function compileAnchored(pattern: string): TextTest {
  const cached = compiledPatterns.get(pattern)?.deref();
  if (cached !== undefined) return cached;
  const test = simpleTest(pattern) ?? new EngineTest(pattern);
  compiledPatterns.set(pattern, new WeakRef(test));
  cacheCleanup.register(test, pattern);
  return test;
}

/** Routes often share patterns, and a reloaded configuration reuses most of the previous ones. */
const compiledPatterns = new Map<string, WeakRef<TextTest>>();
const cacheCleanup = new FinalizationRegistry<string>((pattern) => {
  if (compiledPatterns.get(pattern)?.deref() === undefined) compiledPatterns.delete(pattern);
});

const programs = new ProgramCache<RE2Set>(PROGRAM_CAPACITY);

/** The fixed memory of a program, in instructions. */
const PROGRAM_OVERHEAD = 32;
/** Limit of a program's DFA cache. A full cache makes matching slower, never wrong. */
const DFA_BYTES_PER_INSTRUCTION = 64;
const MIN_DFA_BYTES = 16 * 1024;
/** Near re2js's limit of 1.4 million instructions, a pattern may parse and still not compile. */
const MAX_LAZY_SIZE = 1_000_000;

/**
 * Compiles its pattern on first use. The length of the text and the required literals are checked first, which rejects
 * most inputs without the engine.
 */
class EngineTest implements TextTest {
  readonly size: number;
  readonly #source: string;
  readonly #minLength: number;
  readonly #literals: readonly Literal[] | undefined;

  constructor(pattern: string) {
    this.#source = `^(?:${pattern})$`;
    const { size, minLength } = regexpCost(this.#source);
    this.size = size + PROGRAM_OVERHEAD;
    this.#minLength = minLength;
    if (size > MAX_LAZY_SIZE) this.compile();
    else parse(this.#source, size);
    this.#literals = literalsOf(pattern);
  }

  test(text: string): boolean {
    if (text.length < this.#minLength) return false;
    if (this.#literals?.some((literal) => text.includes(literal.text)) === false) return false;
    return programs.get(this).match(text).length > 0;
  }

  compile(): RE2Set {
    const set = parse(this.#source, this.size);
    withGoErrors(this.#source, () => set.compile());
    // Matching does not need the syntax tree, which is several times as large as the program.
    set.regexps = [];
    return set;
  }
}

/**
 * Returns a set of one pattern. Unlike `RE2JS`, a set can limit its DFA cache, and it skips the one-pass analysis, whose
 * cost is cubic in the size of the pattern.
 */
function parse(pattern: string, size: number): RE2Set {
  if (size > PROGRAM_CAPACITY)
    throw new CodedError(
      'regexp.syntax',
      `regular expression compiles to more than the ${PROGRAM_CAPACITY} instructions that fit the heap: simplify it or raise --max-old-space-size`,
    );
  const set = new RE2Set(RE2Set.UNANCHORED, 0, MIN_DFA_BYTES + size * DFA_BYTES_PER_INSTRUCTION);
  withGoErrors(pattern, () => set.add(pattern));
  return set;
}

/** The instructions that a compiled pattern takes of `PROGRAM_CAPACITY`. Zero if it bypasses the engine. */
export function programSize(test: TextTest): number {
  return test instanceof EngineTest ? test.size : 0;
}

/** Frees the pattern's program, if it has one. The next match compiles it again. */
export function releaseProgram(pattern: string): void {
  const test = compiledPatterns.get(pattern)?.deref();
  if (test instanceof EngineTest) programs.delete(test);
}

/** Measured heap space of a pattern, and of each alternative with its entry in a `MatcherIndex`. */
const PATTERN_BYTES = 500;
const EXACT_BRANCH_BYTES = 190;
const BRANCH_BYTES = 400;

/** The estimated heap space of an indexed pattern, without its text and its program. */
export function uncompiledBytes(pattern: string): number {
  const branchBytes = parseBranches(pattern)?.every(isExact) ? EXACT_BRANCH_BYTES : BRANCH_BYTES;
  return PATTERN_BYTES + pattern.split('|').length * branchBytes;
}

/** Throws like `compileRe2`, but only parses the pattern. */
export function assertPattern(pattern: string): void {
  if (parseBranches(pattern) === undefined) parse(pattern, regexpCost(pattern).size);
}

/** Compiles an RE2 pattern that may match anywhere in the text. Throws as `compileAnchored` does. */
export function compileRe2(pattern: string): RE2JS {
  return withGoErrors(pattern, () => RE2JS.compile(pattern));
}

function withGoErrors<T>(pattern: string, compile: () => T): T {
  if (!pattern.isWellFormed()) throw syntaxError('invalid UTF-8', pattern.toWellFormed());
  try {
    return compile();
  } catch (error) {
    if (!(error instanceof RE2JSSyntaxException))
      throw syntaxError(messageOf(error), pattern, error);
    // Go always quotes the offending fragment; re2js omits it if it is empty or the whole pattern.
    const atEnd = error.error.startsWith('trailing backslash');
    throw syntaxError(error.error, error.input ?? (atEnd ? '' : pattern), error);
  }
}

function syntaxError(problem: string, fragment: string, cause?: unknown): CodedError {
  const message = `error parsing regexp: ${problem}: \`${fragment}\``;
  return new CodedError('regexp.syntax', message, { cause });
}

/** `.*` and `.+` do not match newlines. */
type Wildcard = '' | '.*' | '.+';

/** An alternative that is a literal with an optional wildcard at either end. */
interface Branch {
  readonly head: Wildcard;
  readonly literal: string;
  readonly tail: Wildcard;
}

function isExact({ head, tail }: Branch): boolean {
  return head === '' && tail === '';
}

/** The fast path for patterns made of simple branches; undefined for others. Exported for tests. */
export function simpleTest(pattern: string): TextTest | undefined {
  const branches = parseBranches(pattern);
  if (branches === undefined) return undefined;
  const exact = new Set(branches.filter(isExact).map(({ literal }) => literal));
  const others = branches.filter((branch) => !isExact(branch));
  return {
    test: (text) => exact.has(text) || others.some((branch) => matchesBranch(branch, text)),
  };
}

/** If the literal occurs several times, the first occurrence leaves the most text for the tail. */
function matchesBranch({ head, literal, tail }: Branch, text: string): boolean {
  let at = 0;
  if (tail === '') at = text.length - literal.length;
  else if (head !== '') at = text.indexOf(literal, head === '.+' ? 1 : 0);
  if (at < 0 || !text.startsWith(literal, at)) return false;
  return (
    matchesWildcard(head, text.slice(0, at)) &&
    matchesWildcard(tail, text.slice(at + literal.length))
  );
}

function matchesWildcard(wildcard: Wildcard, text: string): boolean {
  return (wildcard !== '.+' || text !== '') && !text.includes('\n');
}

/** A literal with escaped punctuation, and optional wildcards and anchors around it. */
const BRANCH = /^\^?(\.[*+])?((?:[^\\.+*?()|[\]{}^$]|\\[!-/:-@[-`{-~])*)(\.[*+])?\$?$/u;

/**
 * Parses an alternation, optionally wrapped in one group. Undefined unless every branch is simple.
 */
function parseBranches(pattern: string): readonly Branch[] | undefined {
  if (!pattern.isWellFormed()) return undefined;
  const source = /^\((?:\?:)?([^]*)\)$/.exec(pattern)?.[1] ?? pattern;
  const branches: Branch[] = [];
  // Splitting at an escaped `|` leaves a trailing backslash, which `BRANCH` rejects.
  for (const branch of source.split('|')) {
    const found = BRANCH.exec(branch);
    if (found === null) return undefined;
    const [, head = '', text = '', tail = ''] = found;
    const literal = text.replace(/\\(.)/gu, '$1');
    if (head !== '' && tail !== '' && (literal === '' || literal.includes('\n'))) return undefined;
    branches.push({ head: head as Wildcard, literal, tail: tail as Wildcard });
  }
  return branches;
}
