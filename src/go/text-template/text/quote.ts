import { isGoPrintable } from '../../../base/encoding/go-printable.ts';
import { goEscaped, hex, readEscape, unescapedBytes } from '../../../base/encoding/go-quote.ts';
import { fromBytes, isEscapedByte, toBytes } from './bytes.ts';

const PLAIN = /^[ !#-[\]-~]*$/;

/** Go's `strconv.Quote`; with `ascii` its `QuoteToASCII`. */
export function goQuoted(text: string, ascii = false): string {
  if (PLAIN.test(text)) return `"${text}"`;
  let out = '"';
  for (const character of text) out += escapedIn('"', character, ascii);
  return out + '"';
}

/** Go's `strconv.QuoteRune`. Invalid code points become U+FFFD. */
export function goQuotedRune(code: number, ascii = false): string {
  const valid = code >= 0 && code <= 0x10ffff && !(code >= 0xd800 && code <= 0xdfff);
  return `'${escapedIn("'", String.fromCodePoint(valid ? code : 0xfffd), ascii)}'`;
}

/** Go's `strconv.CanBackquote`. */
export function canBackquote(text: string): boolean {
  if (!text.isWellFormed() || text.includes('\ufeff')) return false;
  return !Array.from(text).some((c) => c === '`' || c === '\x7f' || (c < ' ' && c !== '\t'));
}

/** Invalid bytes are stored as lone surrogates (see bytes.ts). */
function escapedIn(quote: string, character: string, ascii: boolean): string {
  const code = character.charCodeAt(0);
  const isByte = character.length === 1 && isEscapedByte(code);
  return isByte ? '\\x' + hex(code - 0xdc00, 2) : goEscaped(character, quote, ascii);
}

/** Go's `strconv.Unquote` for a quoted or raw string literal. Undefined if malformed. */
export function goUnquoted(literal: string): string | undefined {
  const quote = literal.charAt(0);
  if (literal.length < 2 || !literal.endsWith(quote)) return undefined;
  const body = literal.slice(1, -1);
  if (quote === '`') return body.includes('`') ? undefined : body.replaceAll('\r', '');
  if (quote !== '"') return undefined;
  if (!/[\\"\n]/.test(body)) return body;
  const bytes = unescapedBytes(body, toBytes);
  return bytes && fromBytes(bytes);
}

/** Parses a quoted character constant into a code point. Undefined if malformed. */
export function runeOf(literal: string): number | undefined | 'more than one' {
  const body = literal.slice(1, -1);
  if (!body.startsWith('\\')) {
    const [first] = body;
    if (first === undefined || first === "'") return undefined;
    return body === first ? first.codePointAt(0) : 'more than one';
  }
  const escape = readEscape(body, "'");
  if (escape === undefined) return undefined;
  return escape.length === body.length ? escape.code : 'more than one';
}

/** Go's `%#U`: `U+002B '+'`. Non-printable characters show only the code. */
export function unicodePoint(character: string): string {
  const code = character.codePointAt(0) ?? 0;
  const number = `U+${hex(code, 4).toUpperCase()}`;
  return isGoPrintable(character) ? `${number} '${character}'` : number;
}
