import { Buffer, isUtf8 } from 'node:buffer';
import { CodedError } from '../errors.ts';

const ADVICE = 'save the file as UTF-8';

/** Why a file is not valid text. Never includes file contents. */
export interface EncodingProblem {
  readonly message: string;
  /** The first invalid byte, 1-based. Absent if the whole file is affected. */
  readonly position?: { readonly line: number; readonly column: number };
}

export interface DecodedText {
  readonly text: string;
  readonly problem?: EncodingProblem;
}

/**
 * Decodes a file as UTF-8, or as UTF-16 if it has that byte order mark. Other encodings are
 * rejected, because a wrong guess would silently change names and passwords. Errors name `path`.
 * @throws CodedError `text_encoding`
 */
export function decodeText(bytes: Uint8Array, path: string): string {
  const { text, problem } = decodeTextLossy(bytes);
  if (problem === undefined) return text;
  const { message, position } = problem;
  const location = position === undefined ? path : `${path}:${position.line}:${position.column}`;
  throw new CodedError('text_encoding', `${location}: ${message}`);
}

/**
 * Like `decodeText`, but replaces invalid bytes with U+FFFD, and returns the problem. A PEM file has none, since its
 * comments are ignored.
 */
export function decodeTextLossy(bytes: Uint8Array): DecodedText {
  const [first, second] = bytes;
  if (first === 0xff && second === 0xfe) return decodeUtf16(bytes, 'utf-16le');
  if (first === 0xfe && second === 0xff) return decodeUtf16(bytes, 'utf-16be');
  if (bytes.length > 1 && (first === 0 || second === 0)) {
    const { text } = decodeUtf16(bytes, first === 0 ? 'utf-16be' : 'utf-16le');
    const message = `invalid encoding: looks like UTF-16 without a byte order mark; ${ADVICE}`;
    return { text, problem: { message } };
  }
  const text = new TextDecoder().decode(bytes);
  if (isUtf8(bytes) || /^-----BEGIN /m.test(text)) return { text };
  const before = text.slice(0, firstInvalidIndex(text, bytes)).split(/\r\n?|\n/);
  const position = { line: before.length, column: (before.at(-1) ?? '').length + 1 };
  const message = `invalid UTF-8 (possibly Windows-1252 or a similar encoding); ${ADVICE}`;
  return { text, problem: { message, position } };
}

function decodeUtf16(bytes: Uint8Array, encoding: string): DecodedText {
  try {
    return { text: new TextDecoder(encoding, { fatal: true }).decode(bytes) };
  } catch {
    const message = `invalid UTF-16 after the byte order mark; ${ADVICE}`;
    return { text: new TextDecoder(encoding).decode(bytes), problem: { message } };
  }
}

/** Index in `text` of the first replacement character that stands for invalid bytes. */
function firstInvalidIndex(text: string, bytes: Uint8Array): number {
  const bomLength = bytes[0] === 0xef && bytes[1] === 0xbb && bytes[2] === 0xbf ? 3 : 0;
  let at = text.indexOf('\ufffd');
  let offset = bomLength + Buffer.byteLength(text.slice(0, at));
  // Skip replacement characters that the file itself contains.
  while (bytes[offset] === 0xef && bytes[offset + 1] === 0xbf && bytes[offset + 2] === 0xbd) {
    const next = text.indexOf('\ufffd', at + 1);
    offset += Buffer.byteLength(text.slice(at, next));
    at = next;
  }
  return at;
}
