import type { Issue } from '../base/schema/schema.ts';
import type { Lines, Position } from '../base/yaml/source.ts';

/** A key, with the indentation and the list dashes before it. */
const KEY = /^( *(?:- +)*)[\w-]+:(?: |$)/;
const BLANK_OR_COMMENT = /^\s*(?:#|$)/;
/** Limits the search at the end of a file, where all further lines are empty. */
const MAX_SKIPPED_LINES = 100;

/**
 * Locates a key that is indented more than the previous one. YAML reads it as a continuation of the previous value, so the
 * parser reports the error there, at `position`.
 */
export function overindentedKey(lines: Lines, { line, column }: Position): Position | undefined {
  const previous = lines.textOf(line);
  const [, indent] = KEY.exec(previous) ?? [];
  // A colon in the value is an error of its own.
  if (indent === undefined || /:(?: |$)/.test(previous.slice(column - 1).replace(/ #.*/, '')))
    return undefined;
  let next = line + 1;
  while (next < line + MAX_SKIPPED_LINES && BLANK_OR_COMMENT.test(lines.textOf(next))) next++;
  const [, own = ''] = KEY.exec(lines.textOf(next)) ?? [];
  return own.length > indent.length ? { line: next, column: own.length + 1 } : undefined;
}

/** By the end of the error message. */
const WRONG_KIND_HINTS = [
  ['into a list', 'start each list item on its own line with "- "'],
  ['!!seq into string', 'expected one value, not a list; put text that starts with "[" in quotes'],
  ['!!map into string', 'expected text; put it in quotes if it starts with "{" or contains ": "'],
  ['!!seq into a mapping', 'expected "key: value" lines, without "- " before them'],
] as const;

/** The remedy for confusing a list, a mapping and a single value; otherwise empty. */
export function wrongKindHint({ code, message }: Issue): string {
  if (code !== 'wrong_kind') return '';
  const [, hint] = WRONG_KIND_HINTS.find(([end]) => message.endsWith(end)) ?? [];
  return hint === undefined ? '' : ` (${hint})`;
}
