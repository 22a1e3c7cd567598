import { isUtf8 } from 'node:buffer';
import { isGoPrintable } from './go-printable.ts';

const NEEDS_NO_ESCAPE = /^[ !#-[\]-~]*$/;

/** Control characters and their escape letters. */
const ESCAPE_LETTERS: Readonly<Record<string, string>> = {
  '\x07': 'a',
  '\b': 'b',
  '\f': 'f',
  '\n': 'n',
  '\r': 'r',
  '\t': 't',
  '\v': 'v',
};

const BY_LETTER: ReadonlyMap<string, string> = new Map(
  Object.entries(ESCAPE_LETTERS).map(([character, letter]) => [letter, character]),
);

/** Go's `strconv.Quote`. A lone surrogate counts as U+FFFD, as it would in UTF-8. */
export function goQuote(text: string): string {
  if (NEEDS_NO_ESCAPE.test(text)) return `"${text}"`;
  let out = '"';
  for (const character of text.toWellFormed()) out += goEscaped(character, '"');
  return out + '"';
}

/**
 * Escapes one character for a Go literal delimited by `quote`. With `ascii`, non-ASCII characters
 * are escaped too.
 */
export function goEscaped(character: string, quote: string, ascii = false): string {
  if (character === quote || character === '\\') return '\\' + character;
  const code = character.codePointAt(0) ?? 0;
  if (code < 0x7f ? code >= 0x20 : !ascii && isGoPrintable(character)) return character;
  const letter = ESCAPE_LETTERS[character];
  if (letter !== undefined) return '\\' + letter;
  if (code < 0x20 || code === 0x7f) return '\\x' + hex(code, 2);
  return code < 0x10000 ? '\\u' + hex(code, 4) : '\\U' + hex(code, 8);
}

/** Zero-padded hexadecimal. */
export function hex(code: number, digits: number): string {
  return code.toString(16).padStart(digits, '0');
}

/**
 * Quotes as Go's `time` package does: control and non-ASCII characters become UTF-8 byte escapes.
 */
export function goTimeQuote(text: string): string {
  const inner = text.replace(/["\\]|[^ -\u007f]+/g, (found) =>
    found === '"' || found === '\\'
      ? `\\${found}`
      : Array.from(Buffer.from(found), (byte) => `\\x${hex(byte, 2)}`).join(''),
  );
  return `"${inner}"`;
}

/** Go's `regexp.QuoteMeta`: escapes all regular expression metacharacters. */
export function quoteMeta(text: string): string {
  return text.replace(/[\\.+*?()|[\]{}^$]/g, '\\$&');
}

const ESCAPE = /^\\(?:[abfnrtv\\'"]|x[\da-fA-F]{2}|[0-3][0-7]{2}|u[\da-fA-F]{4}|U[\da-fA-F]{8})/;

/** A backslash escape sequence. */
interface Escape {
  readonly code: number;
  /** `\x` and octal escapes denote a byte, the others a code point. */
  readonly isByte: boolean;
  /** Length in the source text. */
  readonly length: number;
}

/**
 * Parses the escape at the start of `text`, in a literal delimited by `quote`. Undefined if
 * malformed.
 */
export function readEscape(text: string, quote: '"' | "'"): Escape | undefined {
  const source = ESCAPE.exec(text)?.[0];
  if (source === undefined) return undefined;
  const { length } = source;
  const letter = source.charAt(1);
  if (length === 2) {
    if (`"'`.includes(letter) && letter !== quote) return undefined;
    return { code: (BY_LETTER.get(letter) ?? letter).charCodeAt(0), isByte: false, length };
  }
  if (!'xuU'.includes(letter)) return { code: parseInt(source.slice(1), 8), isByte: true, length };
  const code = parseInt(source.slice(2), 16);
  if (code > 0x10ffff || (code >= 0xd800 && code <= 0xdfff)) return undefined;
  return { code, isByte: letter === 'x', length };
}

/**
 * Decodes the body of a double-quoted literal, using `encode` for unescaped text. Undefined if
 * malformed.
 */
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
 * Go's `strconv.Unquote` for a double-quoted literal. Undefined if the literal is malformed or its
 * value is not UTF-8 (`\xff` is one byte).
 */
export function goUnquote(literal: string): string | undefined {
  if (literal.length < 2 || !literal.startsWith('"') || !literal.endsWith('"')) return undefined;
  const body = literal.slice(1, -1);
  if (!/["\\\n]/.test(body)) return body.isWellFormed() ? body : undefined;
  const bytes = unescapedBytes(body, (text) => Buffer.from(text));
  return bytes !== undefined && isUtf8(bytes) ? bytes.toString() : undefined;
}
