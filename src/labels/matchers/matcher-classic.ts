import { CodedError } from '../../base/errors.ts';
import { WHITE_SPACE } from '../label-name.ts';
import { createMatcher, type Matcher, type MatcherFactory, type MatchOperator } from './matcher.ts';

const HEAD = /^[\t\n\f\r ]*([a-zA-Z_:][a-zA-Z0-9_:]*)[\t\n\f\r ]*(=~|=|!=|!~)/;
const IS_WHITE_SPACE = new RegExp(`^[${WHITE_SPACE}]$`);

/**
 * Parses one matcher with the classic (pre-UTF-8) grammar: a name, an operator, and the remaining
 * text as an optionally quoted value. Throws `matcher.syntax` or `regexp.syntax` with
 * Alertmanager's message.
 */
export function parseMatcherClassic(
  input: string,
  create: MatcherFactory = createMatcher,
): Matcher {
  const head = HEAD.exec(input);
  if (head === null) throw syntaxError(`bad matcher format: ${input}`);
  const [all, name = '', operator = ''] = head;
  return create(operator as MatchOperator, name, readValue(trimBlanks(input.slice(all.length))));
}

/** The value without its quotes and escapes: only `\"`, `\n` and `\\` are escapes, other backslashes are literal. */
function readValue(source: string): string {
  let quoted = source.startsWith('"');
  const raw = quoted ? source.slice(1) : source;
  if (!raw.isWellFormed())
    throw syntaxError(`matcher value not valid UTF-8: ${source.toWellFormed()}`);
  let value = '';
  for (let at = 0; at < raw.length; at++) {
    const character = raw.charAt(at);
    if (character === '\\') {
      at++;
      value += unescape(raw.charAt(at));
    } else if (character === '"') {
      if (!quoted || at < raw.length - 1) throw strayQuote(source);
      quoted = false;
    } else {
      value += character;
    }
  }
  if (quoted) throw strayQuote(source);
  return value;
}

function unescape(character: string): string {
  if (character === 'n') return '\n';
  return character === '"' || character === '\\' ? character : `\\${character}`;
}

function strayQuote(source: string): CodedError {
  return syntaxError(`matcher value contains unescaped double quote: ${source}`);
}

function syntaxError(message: string): CodedError {
  return new CodedError('matcher.syntax', message);
}

/**
 * Trims RE2's `\s`, a subset of Unicode whitespace. Uses loops because a regular expression would
 * be quadratic.
 */
function trimBlanks(text: string): string {
  let start = 0;
  let end = text.length;
  while (start < end && isBlank(text.charCodeAt(start))) start++;
  while (end > start && isBlank(text.charCodeAt(end - 1))) end--;
  return text.slice(start, end);
}

function isBlank(unit: number): boolean {
  return unit === 0x20 || unit === 0x09 || unit === 0x0a || unit === 0x0c || unit === 0x0d;
}

/**
 * Parses comma-separated matchers with the classic grammar. A leading `{`, a trailing `}` and a
 * trailing comma are each optional. Throws like `parseMatcherClassic`.
 */
export function parseMatchersClassic(
  input: string,
  create: MatcherFactory = createMatcher,
): Matcher[] {
  const start = input.startsWith('{') ? 1 : 0;
  const end = input.endsWith('}') ? Math.max(start, input.length - 1) : input.length;
  return splitAtCommas(input.slice(start, end).toWellFormed()).map((part) =>
    parseMatcherClassic(part, create),
  );
}

function splitAtCommas(text: string): readonly string[] {
  const parts: string[] = [];
  let insideQuotes = false;
  let escaped = false;
  let start = 0;
  for (let at = 0; at < text.length; at++) {
    switch (text.charAt(at)) {
      case ',':
        // A comma never resets the escape state, quoted or not: `\,"` still escapes the quote.
        if (!insideQuotes) {
          parts.push(text.slice(start, at));
          start = at + 1;
        }
        break;
      case '"':
        if (!escaped) insideQuotes = !insideQuotes;
        escaped = false;
        break;
      case '\\':
        escaped = !escaped;
        break;
      default:
        escaped = false;
    }
  }
  const last = trimWhiteSpace(text.slice(start));
  return last === '' ? parts : [...parts, last];
}

/** Go's `strings.TrimSpace`. JavaScript's `trim` differs: it removes U+FEFF and keeps U+0085. */
function trimWhiteSpace(text: string): string {
  let start = 0;
  let end = text.length;
  while (start < end && IS_WHITE_SPACE.test(text.charAt(start))) start++;
  while (end > start && IS_WHITE_SPACE.test(text.charAt(end - 1))) end--;
  return text.slice(start, end);
}
