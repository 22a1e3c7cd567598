/*
 * String search helpers. Only ASCII characters affect contexts, so UTF-16 indexes give the same
 * results as Go's byte indexes.
 */

/** Index of the first of `characters` at or after `from`, or -1. */
export function indexOfAny(text: string, characters: string, from = 0): number {
  for (let i = from; i < text.length; i++) if (characters.includes(text.charAt(i))) return i;
  return -1;
}

export const HTML_SPACE = ' \t\n\f\r';

/** The index after white space that starts at `from`. */
export function skipSpace(text: string, from: number): number {
  let i = from;
  while (i < text.length && HTML_SPACE.includes(text.charAt(i))) i++;
  return i;
}

/** Go's `strings.TrimRight`. */
export function trimRight(text: string, characters: string): string {
  let end = text.length;
  while (end > 0 && characters.includes(text.charAt(end - 1))) end--;
  return text.slice(0, end);
}

/** Go's `strings.ToLower`: rune by rune, without context-sensitive or Turkish rules. */
export function toLower(text: string): string {
  if (/^[\0-\x7f]*$/.test(text)) return text.toLowerCase();
  return Array.from(text, (rune) => (rune === '\u0130' ? 'i' : rune.toLowerCase())).join('');
}

export function isHexDigit(character: string): boolean {
  return /^[0-9a-fA-F]$/.test(character);
}
