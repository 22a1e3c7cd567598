import { straightenQuotes } from './matchers.ts';

const PHRASE_OR_URL = /"[^"]*"?|\b[a-z]+:\/\/\S*/gi;

/** Whether the input is a text search, that is, has no matcher syntax outside quotes and URLs. */
export function isPlainText(text: string): boolean {
  return text.trim() !== '' && !/[=~{}]/.test(straightenQuotes(text).replace(PHRASE_OR_URL, ''));
}

/** Splits a search into terms. A quoted phrase is one term. */
export function wordsOf(text: string): readonly string[] {
  const words = straightenQuotes(text).matchAll(/"([^"]*)"?|[^\s"]+/g);
  return Array.from(words, ([word, quoted]) => (quoted ?? word).trim()).filter(
    (word) => word !== '',
  );
}

/** The input that `wordsOf` reads as this one term. */
export function quoteTerm(term: string): string {
  return /[\s=~{}]/.test(term) ? `"${term}"` : term;
}
