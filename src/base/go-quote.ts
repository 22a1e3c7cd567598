import { isUtf8 } from 'node:buffer';
import { isGoPrintable } from './go-printable.ts';

const PRINTS_AS_IT_IS = /^[ !#-[\]-~]*$/;

/** The letters by which Go escapes characters that do not print. */
const LETTERS: Readonly<Record<string, string>> = {
  '\x07': 'a',
  '\b': 'b',
  '\f': 'f',
  '\n': 'n',
  '\r': 'r',
  '\t': 't',
  '\v': 'v',
};

/** The characters that those letters stand for behind a backslash. */
const BY_LETTER: ReadonlyMap<string, string> = new Map(
  Object.entries(LETTERS).map(([character, letter]) => [letter, character]),
);

/**
 * Go's `strconv.Quote`: `text` as a double-quoted Go string literal. Half a surrogate pair counts as U+FFFD,
 * which is what it becomes in UTF-8.
 */
export function goQuote(text: string): string {
  if (PRINTS_AS_IT_IS.test(text)) return `"${text}"`;
  let out = '"';
  for (const character of text.toWellFormed()) out += goEscaped(character, '"');
  return out + '"';
}

/** One character as Go writes it between such quotes: itself where it prints, with `ascii` where it is ASCII too. */
export function goEscaped(character: string, quote: string, ascii: boolean = false): string {
  if (character === quote || character === '\\') return '\\' + character;
  const code = character.codePointAt(0) ?? 0;
  if (code < 0x7f ? code >= 0x20 : !ascii && isGoPrintable(character)) return character;
  const letter = LETTERS[character];
  if (letter !== undefined) return '\\' + letter;
  if (code < 0x20 || code === 0x7f) return '\\x' + hex(code, 2);
  return code < 0x10000 ? '\\u' + hex(code, 4) : '\\U' + hex(code, 8);
}

/** A code in hexadecimal, filled up with zeros. */
export function hex(code: number, digits: number): string {
  return code.toString(16).padStart(digits, '0');
}

/** Quotes as Go's `time` package does: controls and what is not ASCII as the bytes of their UTF-8. */
export function goTimeQuote(text: string): string {
  const inner = text.replace(/["\\]|[^ -\u007f]+/g, (found) =>
    found === '"' || found === '\\'
      ? `\\${found}`
      : Array.from(Buffer.from(found), (byte) => `\\x${hex(byte, 2)}`).join(''),
  );
  return `"${inner}"`;
}

/** Go's `regexp.QuoteMeta`: a regular expression that matches the text itself. */
export function quoteMeta(text: string): string {
  return text.replace(/[\\.+*?()|[\]{}^$]/g, '\\$&');
}

const ESCAPE = /^\\(?:[abfnrtv\\'"]|x[\da-fA-F]{2}|[0-3][0-7]{2}|u[\da-fA-F]{4}|U[\da-fA-F]{8})/;

/** What a backslash begins in a literal. */
interface Escape {
  readonly code: number;
  /** `\x` and octal escapes are one byte, the others a character. */
  readonly isByte: boolean;
  /** As written. */
  readonly length: number;
}

/** The escape that `text` begins with, between such quotes. Undefined: malformed. */
export function readEscape(text: string, quote: '"' | "'"): Escape | undefined {
  const written = ESCAPE.exec(text)?.[0];
  if (written === undefined) return undefined;
  const { length } = written;
  const letter = written.charAt(1);
  if (length === 2) {
    if (`"'`.includes(letter) && letter !== quote) return undefined;
    return { code: (BY_LETTER.get(letter) ?? letter).charCodeAt(0), isByte: false, length };
  }
  if (!'xuU'.includes(letter)) return { code: parseInt(written.slice(1), 8), isByte: true, length };
  const code = parseInt(written.slice(2), 16);
  if (code > 0x10ffff || (code >= 0xd800 && code <= 0xdfff)) return undefined;
  return { code, isByte: letter === 'x', length };
}

/** The bytes that what is between double quotes stands for; `encode` makes those of a text. Undefined: malformed. */
export function unescapedBytes(
  body: string,
  encode: (text: string) => Uint8Array,
): Buffer | undefined {
  const parts: Uint8Array[] = [];
  for (let rest = body; ;) {
    const at = rest.search(/["\\\n]/);
    if (at < 0) return Buffer.concat([...parts, encode(rest)]);
    const escape = readEscape(rest.slice(at), '"');
    if (escape === undefined) return undefined;
    const { code, isByte, length } = escape;
    parts.push(
      encode(rest.slice(0, at)),
      isByte ? Uint8Array.of(code) : encode(String.fromCodePoint(code)),
    );
    rest = rest.slice(at + length);
  }
}

/**
 * Go's `strconv.Unquote` for a double-quoted literal. Undefined where the literal is malformed, or where what it
 * stands for (`\xff` is one byte) is not UTF-8.
 */
export function goUnquote(literal: string): string | undefined {
  if (literal.length < 2 || !literal.startsWith('"') || !literal.endsWith('"')) return undefined;
  const body = literal.slice(1, -1);
  if (!/["\\\n]/.test(body)) return body.isWellFormed() ? body : undefined;
  const bytes = unescapedBytes(body, (text) => Buffer.from(text));
  return bytes !== undefined && isUtf8(bytes) ? bytes.toString() : undefined;
}
