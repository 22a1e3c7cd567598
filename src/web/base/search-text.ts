import { straightenQuotes } from './matchers.ts';

/** Whether the input is a text search, that is, has no matcher syntax. */
export function isPlainText(text: string): boolean {
  return text.trim() !== '' && !/[=~{}]/.test(text);
}

/** Splits a search into terms. A quoted phrase is one term. */
export function wordsOf(text: string): readonly string[] {
  const words = straightenQuotes(text).matchAll(/"([^"]*)"?|[^\s"]+/g);
  return Array.from(words, ([word, quoted]) => (quoted ?? word).trim()).filter(
    (word) => word !== '',
  );
}
