import { domainToASCII } from 'node:url';
import { CodedError } from '../../../base/errors.ts';

/** An atom: no whitespace or special characters (RFC 5322 3.2.3). */
const ATOM = String.raw`[^\s\p{Cc}()<>[\]:;@\\,."]+`;
const DOT_ATOM = String.raw`${ATOM}(?:\.${ATOM})*`;
const QUOTED_TEXT = String.raw`\t|[^\p{Cc}\p{Zl}\p{Zp}]`;
const QUOTED = String.raw`"((?:(?!["\\])(?:${QUOTED_TEXT})|\\(?:${QUOTED_TEXT}))*)"`;
const DOMAIN = String.raw`${DOT_ATOM}|\[[\w.:-]+\]`;

const ADDRESS = new RegExp(`(?:(${DOT_ATOM})|${QUOTED})@[ \t]*(${DOMAIN})`, 'uy');
/** A word in a display name, which may contain dots anywhere. */
const WORD = new RegExp(String.raw`[^\s\p{Cc}()<>[\]:;@\\,"]+|${QUOTED}`, 'uy');
const SPACE = /\s+/uy;
/** Comment text, excluding parentheses. */
const COMMENT_TEXT = /(?:[^()\\]|\\.)+/suy;

const PLAIN_USER = new RegExp(`^${DOT_ATOM}$`, 'u');
/** Characters of the list quoted in an error. */
const EXCERPT_LENGTH = 80;

export interface Mailbox {
  /** The display name without quotes; may be empty. */
  readonly name: string;
  /** `user@host`, as sent in the envelope. */
  readonly address: string;
}

export interface AddressList {
  /** Never empty. Includes the members of groups. */
  readonly mailboxes: readonly Mailbox[];
  /** Whether a semicolon stands for a comma, which is invalid in a header. */
  readonly usesSemicolons: boolean;
}

/**
 * Parses an address list, like Go's `mail.ParseAddressList`. Supports display names, comments and groups, and accepts
 * semicolons as separators.
 * @throws CodedError `bad_address`, with the position, if the list is empty or invalid
 */
export function parseAddressList(list: string): AddressList {
  return new AddressParser(list).read();
}

/** The envelope addresses of a list; see `parseAddressList`. */
export function parseAddresses(list: string): readonly string[] {
  return parseAddressList(list).mailboxes.map(({ address }) => address);
}

/** A recursive descent parser for address lists. */
class AddressParser {
  readonly #text: string;
  #at = 0;
  #usesSemicolons = false;

  constructor(text: string) {
    this.#text = text;
  }

  read(): AddressList {
    const mailboxes: Mailbox[] = [];
    while (!this.#isAtEnd()) {
      if (this.#takeSeparator()) continue;
      mailboxes.push(...this.#entry());
      if (!this.#isAtEnd() && !this.#takeSeparator()) this.#fail('expected a comma');
    }
    if (mailboxes.length === 0) throw addressError('no address');
    return { mailboxes, usesSemicolons: this.#usesSemicolons };
  }

  #takeSeparator(): boolean {
    const separator = this.#take(/[,;]/y)?.[0];
    this.#usesSemicolons ||= separator === ';';
    return separator !== undefined;
  }

  /** A bare address, a named address or a group. */
  #entry(): readonly Mailbox[] {
    const begin = this.#at;
    const alone = this.#address();
    if (alone !== undefined) return [{ name: '', address: alone }];
    const words: string[] = [];
    for (let word = this.#take(WORD); word !== undefined; word = this.#take(WORD))
      words.push(word[1] === undefined ? word[0] : unescaped(word[1]));
    if (words.length > 0 && this.#take(/:/y) !== undefined) return this.#members();
    if (this.#take(/</y) === undefined) this.#fail('invalid address', begin);
    const address = this.#address() ?? this.#fail('invalid address');
    if (this.#take(/>/y) === undefined) this.#fail('expected ">"');
    return [{ name: words.join(' '), address }];
  }

  #members(): readonly Mailbox[] {
    const found: Mailbox[] = [];
    while (this.#take(/;/y) === undefined) {
      if (this.#isAtEnd()) this.#fail('expected ";"');
      if (this.#take(/,/y) === undefined) found.push(...this.#entry());
    }
    return found;
  }

  #address(): string | undefined {
    const match = this.#take(ADDRESS);
    if (match === undefined) return undefined;
    const [whole, atom, quoted = '', domain = ''] = match;
    const user = atom ?? unescaped(quoted);
    if (user === '' || /[<>\t]/.test(user)) {
      throw addressError(`invalid address ${JSON.stringify(whole)}: not allowed in SMTP`);
    }
    const local = PLAIN_USER.test(user) ? user : `"${user.replace(/["\\]/g, '\\$&')}"`;
    return `${local}@${hostOf(domain, local)}`;
  }

  /** Skips whitespace and comments, then consumes `pattern` if it matches. */
  #take(pattern: RegExp): RegExpExecArray | undefined {
    this.#skip();
    return this.#match(pattern);
  }

  #match(pattern: RegExp): RegExpExecArray | undefined {
    pattern.lastIndex = this.#at;
    const match = pattern.exec(this.#text) ?? undefined;
    if (match !== undefined) this.#at = pattern.lastIndex;
    return match;
  }

  #isAtEnd(): boolean {
    this.#skip();
    return this.#at === this.#text.length;
  }

  #skip(): void {
    this.#match(SPACE);
    while (this.#text[this.#at] === '(') {
      this.#comment();
      this.#match(SPACE);
    }
  }

  /** Comments can be nested. */
  #comment(): void {
    const begin = this.#at;
    let depth = 0;
    do {
      if (this.#match(/\(/y) !== undefined) depth++;
      else if (this.#match(/\)/y) !== undefined) depth--;
      else if (this.#match(COMMENT_TEXT) === undefined) this.#fail('unterminated comment', begin);
    } while (depth > 0);
  }

  #fail(what: string, at = this.#at): never {
    const rest = this.#text.slice(at).trimStart();
    if (rest === '') throw addressError(`${what} at the end`);
    const shown = rest.length > EXCERPT_LENGTH ? `${rest.slice(0, EXCERPT_LENGTH)}…` : rest;
    const position = this.#text.length - rest.length + 1;
    throw addressError(`${what} at character ${position}: ${JSON.stringify(shown)}`);
  }
}

function unescaped(quoted: string): string {
  return quoted.replace(/\\(.)/gsu, '$1');
}

/** Converts an internationalized domain to Punycode, unless the local part requires SMTPUTF8 anyway. */
function hostOf(domain: string, user: string): string {
  if (/[^\0-\x7f]/.test(user) || /^[\0-\x7f]*$/.test(domain)) return domain;
  const ascii = domainToASCII(domain);
  if (ascii === '') throw addressError(`invalid domain ${JSON.stringify(domain)}`);
  return ascii;
}

function addressError(message: string): CodedError {
  return new CodedError('bad_address', message);
}
