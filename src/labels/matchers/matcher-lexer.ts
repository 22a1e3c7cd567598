import { CodedError } from '../../base/errors.ts';
import { RESERVED, WHITE_SPACE } from '../label-name.ts';

/** Token types of the UTF-8 matcher grammar. */
export type TokenKind = '{' | '}' | ',' | '=' | '!=' | '=~' | '!~' | 'quoted' | 'unquoted' | 'end';

/** Columns count code points from 0; `endColumn` is exclusive. */
export interface Token {
  readonly kind: TokenKind;
  /** As written, quotes included; empty at the end of the input. */
  readonly text: string;
  readonly startColumn: number;
  readonly endColumn: number;
  /** In UTF-16 units. */
  readonly endOffset: number;
}

export function matcherSyntaxError(message: string): CodedError {
  return new CodedError('matcher.syntax', message);
}

const SPACE = new RegExp(`[${WHITE_SPACE}]*`, 'y');
const UNQUOTED = new RegExp(`[^${RESERVED}]+`, 'y');
const PUNCTUATION = /=~|=|!=|!~|[{},]/y;

/** Tokenizer with one token of lookahead. Error messages and positions match Alertmanager's. */
export class MatcherLexer {
  readonly #input: string;
  #offset = 0;
  #column = 0;
  #next: Token | undefined;

  constructor(input: string) {
    this.#input = input;
  }

  /** Where the last consumed token ended. */
  get column(): number {
    return this.#column;
  }

  /**
   * Returns the next token without consuming it. On invalid input, every call throws
   * `matcher.syntax`.
   */
  peek(): Token {
    return (this.#next ??= this.#read());
  }

  /** Advances past the token that `peek` returned. */
  consume(): void {
    const token = this.peek();
    this.#offset = token.endOffset;
    this.#column = token.endColumn;
    this.#next = undefined;
  }

  #read(): Token {
    const space = this.#match(SPACE, this.#offset);
    const start = this.#offset + space.length;
    const column = this.#column + space.length;
    const token = (kind: TokenKind, text: string): Token => {
      return {
        kind,
        text,
        startColumn: column,
        endColumn: column + countCharacters(text),
        endOffset: start + text.length,
      };
    };
    if (start === this.#input.length) return token('end', '');
    const punctuation = this.#match(PUNCTUATION, start);
    if (punctuation !== '') return token(punctuation as TokenKind, punctuation);
    const unquoted = this.#match(UNQUOTED, start);
    if (unquoted !== '') return token('unquoted', unquoted);
    if (this.#input[start] === '"') return this.#readQuoted(token, start);
    throw this.#invalidCharacter(token('unquoted', this.#input.charAt(start)));
  }

  #readQuoted(token: (kind: TokenKind, text: string) => Token, start: number): Token {
    const end = endOfQuoted(this.#input, start);
    if (end !== undefined) return token('quoted', this.#input.slice(start, end));
    const rest = token('quoted', this.#input.slice(start));
    throw matcherSyntaxError(`${formatColumns(rest)}: ${rest.text}: missing end "`);
  }

  /** The error for a character that cannot start a token. */
  #invalidCharacter(character: Token): CodedError {
    if (character.text !== '!')
      return matcherSyntaxError(`${formatColumns(character)}: ${character.text}: invalid input`);
    const atEnd = character.endOffset === this.#input.length;
    const found = atEnd ? 'unexpected end of input, expected' : '!: expected';
    return matcherSyntaxError(`${formatColumns(character)}: ${found} one of '=~'`);
  }

  #match(sticky: RegExp, at: number): string {
    sticky.lastIndex = at;
    return sticky.exec(this.#input)?.[0] ?? '';
  }
}

/** The `start:end` prefix of error messages. */
export function formatColumns(token: Token): string {
  return `${token.startColumn}:${token.endColumn}`;
}

/** The index after the closing quote of the string at `start`; undefined if it is unterminated. */
function endOfQuoted(input: string, start: number): number | undefined {
  for (let at = start + 1; at < input.length; at++) {
    if (input[at] === '\\') at++;
    else if (input[at] === '"') return at + 1;
  }
  return undefined;
}

function countCharacters(text: string): number {
  let count = 0;
  for (let at = 0; at < text.length; at++) {
    if ((text.codePointAt(at) ?? 0) > 0xffff) at++;
    count++;
  }
  return count;
}
