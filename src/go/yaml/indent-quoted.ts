import { Lexer } from 'yaml';

/** Each repair lexes the file again. Beyond this limit, the parser's error is reported. */
const MAX_REPAIRS = 50;

/** The lexer's markers: before a plain or block scalar, before a document, and after an error. */
const CONTENT_MARK = '\x1f';
const MARKS: readonly string[] = [CONTENT_MARK, '\x02', '\x18'];

/**
 * Indents the continuation lines of quoted strings. libyaml ignores their indentation, but the `yaml` package requires
 * it. Line numbers are preserved. Returns undefined if there is nothing to indent.
 */
export function indentQuoted(text: string): string | undefined {
  let repaired = text;
  for (let i = 0; i < MAX_REPAIRS; i++) {
    const start = firstUnterminatedString(repaired);
    if (start === undefined) break;
    const end = closingQuote(repaired, start);
    if (end === undefined) break;
    const column = start - (repaired.lastIndexOf('\n', start) + 1);
    const indented = repaired.slice(start, end).replaceAll('\n', `\n${' '.repeat(column)}`);
    repaired = repaired.slice(0, start) + indented + repaired.slice(end);
  }
  return repaired === text ? undefined : repaired;
}

/** The offset of the first quoted string that the lexer cut off at a line break. */
function firstUnterminatedString(text: string): number | undefined {
  let offset = 0;
  let isContent = false;
  for (const lexeme of new Lexer().lex(text)) {
    if (MARKS.includes(lexeme)) {
      isContent = lexeme === CONTENT_MARK;
      continue;
    }
    const isQuoted = !isContent && /^["']/.test(lexeme);
    if (isQuoted && closingQuote(lexeme, 0) === undefined) return offset;
    offset += lexeme.length;
    isContent = false;
  }
  return undefined;
}

/** The offset of the quote that closes the one at `start`. */
function closingQuote(text: string, start: number): number | undefined {
  const isDouble = text[start] === '"';
  for (let i = start + 1; i < text.length; i++) {
    if (isDouble && text[i] === '\\') i++;
    else if (text[i] === text[start]) {
      if (isDouble || text[i + 1] !== "'") return i;
      i++;
    }
  }
  return undefined;
}
