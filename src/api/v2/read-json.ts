import { messageOf } from '../../base/errors.ts';
import { endOfJsonString } from '../../base/encoding/json-limits.ts';

/**
 * Parses the first JSON value of a body that is within its limits (`http/body-limits.ts`). Like Go's decoder, it
 * ignores what follows that value and reports a truncated body as `unexpected EOF`.
 * @throws Error with the reason
 */
export function readJson(body: string): unknown {
  try {
    return parse(body);
  } catch (error) {
    const end = endOfValue(body);
    if (end === undefined) throw new Error('unexpected EOF', { cause: error });
    if (end === body.length) throw new Error(messageOf(error), { cause: error });
    return parse(body.slice(0, end));
  }
}

/** JSON escapes can encode unpaired surrogates, which Go decodes as U+FFFD. */
function parse(body: string): unknown {
  return /\\ud[89a-f]/i.test(body) ? wellFormed(JSON.parse(body)) : JSON.parse(body);
}

function wellFormed(value: unknown): unknown {
  if (typeof value === 'string') return value.toWellFormed();
  if (Array.isArray(value)) return value.map(wellFormed);
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, each]) => [key.toWellFormed(), wellFormed(each)]),
  );
}

/** The end offset of the first value, assuming balanced brackets and quotes. Undefined if the text is truncated. */
function endOfValue(body: string): number | undefined {
  let depth = 0;
  for (let at = body.search(/\S/); at >= 0 && at < body.length; at++) {
    switch (body.charAt(at)) {
      case '"':
        at = endOfJsonString(body, at);
        break;
      case '[':
      case '{':
        depth++;
        break;
      case ']':
      case '}':
        if (--depth <= 0) return at + 1;
        break;
      default:
        // A top-level word or number is never a valid body; leave the error to the parser.
        if (depth === 0) return body.length;
    }
  }
  return undefined;
}
