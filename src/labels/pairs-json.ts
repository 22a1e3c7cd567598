import type { JsonBytes } from '../base/encoding/json-bytes.ts';
import type { Pairs } from './pairs.ts';

/** Writes a JSON object, names in bytewise order, as Go prints a `map[string]string`. */
export function writeJsonMap(out: JsonBytes, { names, values }: Pairs): void {
  out.raw('{');
  for (let i = 0; i < values.length; i++) {
    if (i > 0) out.raw(',');
    out.string(names[i] ?? '');
    out.raw(':');
    out.string(values[i] ?? '');
  }
  out.raw('}');
}

/** Parses a JSON object with string values. @throws SyntaxError */
export function parseTexts(text: string): Readonly<Record<string, string>> {
  return text.includes('\\')
    ? parseEscaped(text)
    : (JSON.parse(text) as Readonly<Record<string, string>>);
}

/** A JSON string, with the following colon if it is a key. */
const TEXTS = /"(?:[^"\\]|\\.)*":?/g;

/**
 * Parses the object as a flat array to avoid a V8 14.6 bug: after parsing an object with the key
 * `\`, V8 reads the key `"` (written `\"`) in the same position as `\`.
 */
function parseEscaped(text: string): Record<string, string> {
  if (!text.startsWith('{') || !text.endsWith('}'))
    throw new SyntaxError('invalid string map: expected a JSON object');
  const list = text.slice(1, -1).replace(TEXTS, (found) => found.replace(/:$/, ','));
  const texts: unknown = JSON.parse(`[${list}]`);
  if (!Array.isArray(texts) || !texts.every((each) => typeof each === 'string'))
    throw new SyntaxError('invalid string map: expected string values');
  return Object.fromEntries(
    Array.from({ length: texts.length / 2 }, (_, i) => [texts[2 * i], texts[2 * i + 1]]),
  ) as Record<string, string>;
}
