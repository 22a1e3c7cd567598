import { messageOf, CodedError } from '../../base/errors.ts';
import { goUnquote } from '../../base/encoding/go-quote.ts';
import {
  MatcherLexer,
  matcherSyntaxError,
  formatColumns,
  type Token,
  type TokenKind,
} from './matcher-lexer.ts';
import { createMatcher, type Matcher, type MatcherFactory, type MatchOperator } from './matcher.ts';

/**
 * Parses comma-separated matchers, optionally in braces, with the UTF-8 grammar. Throws
 * `matcher.syntax` or `regexp.syntax` with Alertmanager's message, which starts with the columns.
 */
export function parseMatchersUtf8(
  input: string,
  create: MatcherFactory = createMatcher,
): Matcher[] {
  return new Parser(input, create).parse();
}

/** Parses exactly one matcher (in braces or not) by the UTF-8 grammar. Throws as `parseMatchersUtf8` does. */
export function parseMatcherUtf8(input: string): Matcher {
  const matchers = parseMatchersUtf8(input);
  const [matcher] = matchers;
  if (matcher === undefined) throw matcherSyntaxError('no matchers');
  if (matchers.length > 1) throw matcherSyntaxError(`expected 1 matcher, found ${matchers.length}`);
  return matcher;
}

class Parser {
  readonly #lexer: MatcherLexer;
  readonly #create: MatcherFactory;

  constructor(input: string, create: MatcherFactory) {
    this.#lexer = new MatcherLexer(input);
    this.#create = create;
  }

  parse(): Matcher[] {
    const matchers: Matcher[] = [];
    const first = this.#lexer.peek().kind;
    if (first === 'end') return matchers;
    const braced = first === '{';
    if (braced) this.#lexer.consume();
    const second = this.#lexer.peek().kind;
    if (second !== '}' && second !== 'end') {
      do matchers.push(this.#parseMatcher());
      while (this.#hasNextMatcher());
    }
    this.#parseClosingBrace(braced);
    return matchers;
  }

  #parseMatcher(): Matcher {
    const name = tokenValue(this.#expect(['quoted', 'unquoted'], 'expected label name'));
    const operator = this.#expect(
      ['=', '!=', '=~', '!~'],
      "expected an operator such as '=', '!=', '=~' or '!~'",
    ).kind;
    const value = tokenValue(this.#expect(['quoted', 'unquoted'], 'expected label value'));
    try {
      return this.#create(operator as MatchOperator, name, value);
    } catch (error) {
      if (!(error instanceof CodedError)) throw error;
      throw new CodedError(error.code, `failed to create matcher: ${error.message}`, {
        cause: error,
      });
    }
  }

  /** Consumes the comma after a matcher, if any, and returns whether another matcher follows. */
  #hasNextMatcher(): boolean {
    const next = this.#expectNext([',', '}', 'end'], 'expected a comma or close brace');
    if (next.kind !== ',') return false;
    this.#lexer.consume();
    const kinds = ['}', 'unquoted', 'quoted', 'end'] as const;
    const { kind } = this.#expectNext(kinds, 'expected a matcher or close brace after comma');
    return kind === 'quoted' || kind === 'unquoted';
  }

  /** The next token must be a closing brace or the end of input. */
  #parseClosingBrace(braced: boolean): void {
    const closed = this.#lexer.peek().kind === '}';
    if (closed) this.#lexer.consume();
    const { column } = this.#lexer;
    if (closed && !braced) throw matcherSyntaxError(`0:${column}: }: expected opening brace`);
    if (braced && !closed)
      throw matcherSyntaxError(`0:${column}: end of input: expected close brace`);
    const next = this.#peek('expected end of input');
    if (next.kind !== 'end')
      throw matcherSyntaxError(`${formatColumns(next)}: ${next.text}: expected end of input`);
  }

  #expect(kinds: readonly TokenKind[], expectation: string): Token {
    const token = this.#expectNext(kinds, expectation);
    this.#lexer.consume();
    return token;
  }

  /** Peeks at the next token. Any other kind throws an error that ends with `expectation`. */
  #expectNext(kinds: readonly TokenKind[], expectation: string): Token {
    const token = this.#peek(expectation);
    if (kinds.includes(token.kind)) return token;
    const found =
      token.kind === 'end' ? 'end of input' : `${formatColumns(token)}: unexpected ${token.text}`;
    throw matcherSyntaxError(`${found}: ${expectation}`);
  }

  #peek(expectation: string): Token {
    try {
      return this.#lexer.peek();
    } catch (error) {
      throw matcherSyntaxError(`${messageOf(error)}: ${expectation}`);
    }
  }
}

function tokenValue(token: Token): string {
  if (token.kind !== 'quoted') return token.text;
  const text = goUnquote(token.text);
  if (text === undefined)
    throw matcherSyntaxError(`${formatColumns(token)}: ${token.text}: invalid input`);
  return text;
}
