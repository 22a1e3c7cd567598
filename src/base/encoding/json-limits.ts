/** Limits on the shape of a JSON document. Parsed JSON can take 20 times its size in memory, so size alone is not enough. */
export interface JsonLimits {
  /** Nesting levels of arrays and objects. */
  readonly maxDepth: number;
  /** Arrays and objects in the whole document. */
  readonly maxContainers: number;
  /** Array elements and object members in the whole document. */
  readonly maxItems: number;
  /** Characters of one string or key as written, escapes included. */
  readonly maxStringLength: number;
}

/** Keys of one object, in any document: an object with a million keys takes seconds to build. */
const MAX_KEYS = 10_000;

const QUOTE = 0x22;
const COMMA = 0x2c;
const COLON = 0x3a;
const BACKSLASH = 0x5c;
const OPEN_BRACKET = 0x5b;
const CLOSE_BRACKET = 0x5d;
const OPEN_BRACE = 0x7b;
const CLOSE_BRACE = 0x7d;

/**
 * Describes the first limit that the first JSON value in `text` exceeds, or returns undefined. Runs in linear time
 * without building any value, so call it before `JSON.parse`. Syntax errors are left to the parser.
 */
export function exceededJsonLimit(text: string, limits: JsonLimits): string | undefined {
  const { maxDepth, maxContainers, maxItems, maxStringLength } = limits;
  // Keys of the innermost open container, and of each one around it.
  let keys = 0;
  const outerKeys: number[] = [];
  let containers = 0;
  // Each comma adds one item to the first.
  let items = 1;
  for (let at = 0; at < text.length; at++) {
    switch (text.charCodeAt(at)) {
      case QUOTE: {
        const end = endOfJsonString(text, at);
        if (end - at - 1 > maxStringLength)
          return `string at position ${at} is longer than ${maxStringLength} characters`;
        at = end;
        break;
      }
      case OPEN_BRACKET:
      case OPEN_BRACE:
        outerKeys.push(keys);
        keys = 0;
        if (outerKeys.length > maxDepth)
          return `nested more than ${maxDepth} levels deep at position ${at}`;
        if (++containers > maxContainers) return `more than ${maxContainers} arrays and objects`;
        break;
      case CLOSE_BRACKET:
      case CLOSE_BRACE:
        keys = outerKeys.pop() ?? 0;
        if (outerKeys.length === 0) return undefined;
        break;
      case COLON:
        if (++keys > MAX_KEYS) return `object at position ${at} has more than ${MAX_KEYS} keys`;
        break;
      case COMMA:
        if (++items > maxItems) return `more than ${maxItems} items`;
        break;
    }
  }
  return undefined;
}

/** Index of the quote that closes the string opened at `open`; `text.length` if the string is unterminated. */
export function endOfJsonString(text: string, open: number): number {
  for (let at = text.indexOf('"', open + 1); at >= 0; at = text.indexOf('"', at + 1)) {
    let first = at;
    while (text.charCodeAt(first - 1) === BACKSLASH) first--;
    if ((at - first) % 2 === 0) return at;
  }
  return text.length;
}
