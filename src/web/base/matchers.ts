export type MatchOperator = '=' | '!=' | '=~' | '!~';

export interface Matcher {
  readonly name: string;
  readonly operator: MatchOperator;
  readonly value: string;
}

/** The parsed matchers, or the first error and its position. */
export type ParsedMatchers =
  | { readonly kind: 'ok'; readonly matchers: readonly Matcher[] }
  | { readonly kind: 'wrong'; readonly problem: MatcherProblem; readonly at: number };

/** Matcher syntax errors; the UI translates them. */
export type MatcherProblem =
  'name' | 'operator' | 'value' | 'quote' | 'separator' | 'brace' | 'regexp';

/** An unquoted name or value. Curly single quotes cannot open one, as straight ones cannot. */
const PLAIN_WORD = /^(?![‘’‚])[^\s{}!=~,\\"'`]+/;
/** The double quotes that chat apps, word processors and input methods substitute for `"`. */
const CURLY_QUOTES = /[“”„＂]/g;
const OPERATOR = /^(=~|!=|!~|=)/;

class MatcherSyntaxError extends Error {
  readonly problem: MatcherProblem;
  readonly at: number;

  constructor(problem: MatcherProblem, at: number) {
    super(problem);
    this.problem = problem;
    this.at = at;
  }
}

/**
 * Parses `a="b", c=~d`, with or without braces, for inline validation and for splitting input into
 * chips. The server's parser is authoritative.
 */
export function parseMatchers(text: string): ParsedMatchers {
  const asWritten = read(text, false);
  if (asWritten.kind === 'ok') return asWritten;
  // Templates insert values into links without escaping.
  const raw = read(text, true);
  return raw.kind === 'ok' ? raw : asWritten;
}

function read(text: string, isRaw: boolean): ParsedMatchers {
  try {
    return { kind: 'ok', matchers: new Parser(text, isRaw).all() };
  } catch (error) {
    if (error instanceof MatcherSyntaxError)
      return { kind: 'wrong', problem: error.problem, at: error.at };
    throw error;
  }
}

export function straightenQuotes(text: string): string {
  return text.replace(CURLY_QUOTES, '"');
}

/** Formats a matcher so that both of Alertmanager's grammars accept it. */
export function formatMatcher({ name, operator, value }: Matcher): string {
  const shownName = /^[a-zA-Z_][a-zA-Z0-9_]*$/.test(name) ? name : quote(name);
  return `${shownName}${operator}${quote(value)}`;
}

/** One equality matcher per label. */
export function matchersOf(labels: Readonly<Record<string, string>>): Matcher[] {
  return Object.entries(labels).map(([name, value]) => ({ name, operator: '=', value }));
}

export function sameMatcher(a: Matcher, b: Matcher): boolean {
  return a.name === b.name && a.operator === b.operator && a.value === b.value;
}

/** Whether the matcher matches the empty value, and therefore alerts without the label. */
export function matchesEmpty({ operator, value }: Matcher): boolean {
  switch (operator) {
    case '=':
      return value === '';
    case '!=':
      return value !== '';
    case '=~':
      return tester(value)('');
    case '!~':
      return !tester(value)('');
  }
}

/** Whether the matcher is unselective: it matches a missing label or any value. */
export function isBroad(matcher: Matcher): boolean {
  const { operator, value } = matcher;
  if (matchesEmpty(matcher)) return true;
  return operator === '=~' ? ['.+', '(.+)', '.+?'].includes(value) : operator === '!=';
}

function tester(pattern: string): (value: string) => boolean {
  try {
    const regexp = new RegExp(`^(?:${pattern})$`);
    return (value) => regexp.test(value);
  } catch {
    return () => false;
  }
}

function quote(text: string): string {
  return `"${text.replaceAll('\\', '\\\\').replaceAll('"', '\\"').replaceAll('\n', '\\n')}"`;
}

class Parser {
  readonly #text: string;
  readonly #isRaw: boolean;
  #at = 0;

  /** `isRaw`: a value may end in a backslash that is not escaped, as in `disk="C:\"`. */
  constructor(text: string, isRaw: boolean) {
    this.#text = text;
    this.#isRaw = isRaw;
  }

  all(): Matcher[] {
    const matchers: Matcher[] = [];
    this.#space();
    const braced = this.#take('{');
    this.#space();
    while (!this.#done(braced)) {
      matchers.push(this.#matcher());
      this.#space();
      if (this.#done(braced)) break;
      if (!this.#take(',')) throw new MatcherSyntaxError('separator', this.#at);
      this.#space();
    }
    if (braced && !this.#take('}')) throw new MatcherSyntaxError('brace', this.#at);
    this.#space();
    if (this.#at < this.#text.length) throw new MatcherSyntaxError('brace', this.#at);
    return matchers;
  }

  #done(braced: boolean): boolean {
    return this.#at >= this.#text.length || (braced && this.#text[this.#at] === '}');
  }

  #matcher(): Matcher {
    const name = this.#word('name');
    this.#space();
    const operator = this.#match(OPERATOR);
    if (operator === undefined) throw new MatcherSyntaxError('operator', this.#at);
    this.#space();
    const from = this.#at;
    const value = this.#word('value');
    if (operator.includes('~') && !isRegexp(value)) throw new MatcherSyntaxError('regexp', from);
    return { name, operator: operator as MatchOperator, value };
  }

  #word(problem: MatcherProblem): string {
    const first = this.#text[this.#at] ?? '';
    if (straightenQuotes(first) === '"') return this.#readQuoted(first !== '"');
    const found = this.#match(PLAIN_WORD);
    if (found === undefined) throw new MatcherSyntaxError(problem, this.#at);
    return found;
  }

  /** Any double quote closes a curly one. Between straight quotes, curly ones are text. */
  #readQuoted(isCurly: boolean): string {
    const from = this.#at;
    let value = '';
    for (this.#at++; this.#at < this.#text.length; this.#at++) {
      const character = this.#text[this.#at] ?? '';
      if ((isCurly ? straightenQuotes(character) : character) === '"') {
        this.#at++;
        return value;
      }
      if (character === '\\' && !this.#isRawEnd()) value += this.#readEscaped();
      else value += character;
    }
    throw new MatcherSyntaxError('quote', from);
  }

  #isRawEnd(): boolean {
    return this.#isRaw && /^\\"\s*(?:[,}]|$)/.test(this.#text.slice(this.#at));
  }

  /** Unknown escapes keep their backslash, as in pasted regular expressions. */
  #readEscaped(): string {
    this.#at++;
    const character = this.#text[this.#at] ?? '';
    if (character === 'n') return '\n';
    return character === '"' || character === '\\' ? character : `\\${character}`;
  }

  #match(pattern: RegExp): string | undefined {
    const found = pattern.exec(this.#text.slice(this.#at))?.[0];
    this.#at += found?.length ?? 0;
    return found;
  }

  #take(character: string): boolean {
    if (this.#text[this.#at] !== character) return false;
    this.#at++;
    return true;
  }

  #space(): void {
    this.#match(/^\s+/);
  }
}

/**
 * Approximates RE2 with JavaScript's parser. RE2-only syntax, such as `(?i)`, is left to the
 * server.
 */
function isRegexp(pattern: string): boolean {
  if (/\(\?[imsU-]+[:)]|\(\?P<|\\[QEAzpPC]|\\x\{/.test(pattern)) return true;
  // Try both modes: `u` rejects `\-`, `{id}` and `[[:alpha:]]`; the other rejects emoji ranges.
  return ['u', ''].some((flags) => {
    try {
      new RegExp(pattern, flags);
      return true;
    } catch {
      return false;
    }
  });
}
