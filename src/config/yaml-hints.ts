import type { Lines, Position } from '../go/yaml/source.ts';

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
