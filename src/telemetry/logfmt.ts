import { goQuote } from '../base/encoding/go-quote.ts';

/** Characters that Go quotes: space, `=`, `"`, and anything but letters, marks, numbers, punctuation and symbols. */
const NEEDS_QUOTES = /[="]|[^\p{L}\p{M}\p{N}\p{P}\p{S}]/u;

/** Formats a value as Go's log/slog text handler does, quoting it only if necessary. */
export function logfmtText(text: string): string {
  return text === '' || NEEDS_QUOTES.test(text) ? goQuote(text) : text;
}
