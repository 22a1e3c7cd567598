import { Buffer, isUtf8 } from 'node:buffer';
import { CodedError } from '../errors.ts';

const ADVICE = 'save the file as UTF-8';

/**
 * Decodes a file as UTF-8, or as UTF-16 if it has that byte order mark. Other encodings are
 * rejected, because a wrong guess would silently change names and passwords. PEM files are exempt,
 * since their comments are ignored. Errors name `path` but never show file contents. @throws
 * CodedError `text_encoding`
 */
export function decodeText(bytes: Uint8Array, path: string): string {
  const [first, second] = bytes;
  if (first === 0xff && second === 0xfe) return decodeUtf16(bytes, 'utf-16le', path);
  if (first === 0xfe && second === 0xff) return decodeUtf16(bytes, 'utf-16be', path);
  if (bytes.length > 1 && (first === 0 || second === 0)) {
    throw encodingError(
      path,
      `invalid encoding: looks like UTF-16 without a byte order mark; ${ADVICE}`,
    );
  }
  const text = new TextDecoder().decode(bytes);
  if (isUtf8(bytes) || /^-----BEGIN /m.test(text)) return text;
  const before = text.slice(0, firstInvalidIndex(text, bytes)).split(/\r\n?|\n/);
  const location = `${before.length}:${(before.at(-1) ?? '').length + 1}`;
  const guess = 'invalid UTF-8 (possibly Windows-1252 or a similar encoding)';
  throw encodingError(`${path}:${location}`, `${guess}; ${ADVICE}`);
}

function decodeUtf16(bytes: Uint8Array, encoding: string, path: string): string {
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    throw encodingError(path, `invalid UTF-16 after the byte order mark; ${ADVICE}`);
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

function encodingError(location: string, reason: string): CodedError {
  return new CodedError('text_encoding', `${location}: ${reason}`);
}
