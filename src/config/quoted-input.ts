import { goQuote } from '../base/encoding/go-quote.ts';

/** Messages quote input in double quotes, as JSON and Go do, or once in backticks without any escaping. */
const QUOTED = /"(?:[^"\\]|\\.)*"|`.*`/gs;

/** Cannot be told from a message's own wording, unless it is quoted. */
const WORD = /^(?:[a-z_-]*|\d*)$/i;

/** Rewrites the text between each pair of quotes, and leaves the message's own wording alone. */
export function replaceQuoted(message: string, rewrite: (quoted: string) => string): string {
  return message.replace(QUOTED, (match) => {
    const quote = match.charAt(0);
    return quote + rewrite(match.slice(1, -1)) + quote;
  });
}

/** Replaces `input` wherever it is not a part of a longer word or URL. */
export function replaceWhole(message: string, input: string, replacement: string): string {
  return spellingsOf(input).reduce(
    (text, spelling) =>
      text.replaceAll(spelling, (match, at: number) => {
        const neighbours = text.charAt(at - 1) + text.charAt(at + match.length);
        return /[\w/]/.test(neighbours) ? match : replacement;
      }),
    message,
  );
}

export function isWord(input: string): boolean {
  return WORD.test(input);
}

/** `input` as written, and as it appears between double quotes. */
export function spellingsOf(input: string): readonly string[] {
  const escaped = [JSON.stringify(input), goQuote(input)].map((quoted) => quoted.slice(1, -1));
  return [...new Set([...escaped, input])];
}
