import { compareBytewise } from '../compare.ts';

/**
 * Characters that Go's encoder escapes: quotes, backslashes, controls, `<>&`, U+2028 and U+2029.
 */
// oxlint-disable-next-line no-control-regex -- control characters are what it looks for
const NEEDS_ESCAPE = /["\\<>&\u0000-\u001f\u2028\u2029]/;
const HTML_ESCAPED = /[<>&\u2028\u2029]/g;

/**
 * Encodes a JSON string, quotes included, byte for byte as Go's `encoding/json` does with its
 * default HTML escaping. A lone surrogate becomes U+FFFD, as it would in a Go string.
 */
export function goJsonString(text: string): string {
  if (!NEEDS_ESCAPE.test(text)) return `"${text.toWellFormed()}"`;
  return JSON.stringify(text.toWellFormed()).replace(HTML_ESCAPED, unicodeEscape);
}

function unicodeEscape(character: string): string {
  return `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
}

/** Pre-encoded JSON. Whitespace between tokens is removed, as for Go's `json.RawMessage`. */
export class RawJson {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }

  /** `JSON.stringify` accepts only a raw scalar, and throws for an object or a list. */
  toJSON(): unknown {
    return (JSON as JSON & { rawJSON(text: string): unknown }).rawJSON(this.text);
  }
}

/**
 * Input of `goJson`. An object is encoded like a Go struct: in key order, omitting undefined
 * values. A Map is encoded like a Go map: sorted bytewise by key.
 */
export type GoJson =
  | string
  | number
  | bigint
  | boolean
  | null
  | RawJson
  | readonly GoJson[]
  | ReadonlyMap<string, GoJson>
  | { readonly [key: string]: GoJson | undefined };

/**
 * Encodes a value as Go's `encoding/json` does. @throws RangeError for NaN and infinities, which Go
 * also rejects
 */
export function goJson(value: GoJson): string {
  if (typeof value === 'string') return goJsonString(value);
  if (typeof value === 'number' && !Number.isFinite(value)) {
    throw new RangeError(`json: unsupported value: ${value}`);
  }
  if (value === null || typeof value !== 'object') return String(value);
  if (value instanceof RawJson) return compactJson(value.text);
  if (isList(value)) return `[${value.map(goJson).join(',')}]`;
  if (!(value instanceof Map)) return encodeObject(Object.entries(value));
  const entries: readonly (readonly [string, GoJson])[] = [...value];
  return encodeObject(entries.toSorted(([a], [b]) => compareBytewise(a, b)));
}

function isList(value: object): value is readonly GoJson[] {
  return Array.isArray(value);
}

function encodeObject(entries: readonly (readonly [string, GoJson | undefined])[]): string {
  const parts = entries.flatMap(([key, value]) =>
    value === undefined ? [] : [`${goJsonString(key)}:${goJson(value)}`],
  );
  return `{${parts.join(',')}}`;
}

function compactJson(json: string): string {
  return json.replace(/"(?:[^"\\]|\\.)*"|\s+/gs, (part) =>
    part.startsWith('"') ? part.replace(HTML_ESCAPED, unicodeEscape) : '',
  );
}
