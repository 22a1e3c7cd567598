import { truncateRunes } from '../payload/truncate.ts';
import type { Phrases } from './phrases.ts';

/** In characters. */
const NAME_LENGTH = 64;
/** Speech engines read markup characters aloud. */
const SEPARATORS = /[\s\p{Cc}\ufffe\uffff_*`]+/gu;
/** Includes the Chinese 。！？ */
const SENTENCE_END = /[.!?\u3002\uff01\uff1f]$/;

/** Follows the author of an acknowledgement by key press, who is only known by their phone. */
export const CALL_AUTHOR_SUFFIX = ' (call)';

/** The sentences of a call, in spoken order. */
export interface Script {
  readonly heading: string;
  /** Alert text, which is shortened first. */
  readonly detail?: string;
  readonly facts?: readonly string[];
}

export function shortName(name: string): string {
  return truncateRunes(name, NAME_LENGTH, '');
}

export function spokenAuthor(by: string): string {
  return shortName(by.replace(CALL_AUTHOR_SUFFIX, ''));
}

/** At most `maxLength` characters, which always end with the whole prompt. */
export function speechOf(
  { heading, detail = '', facts = [] }: Script,
  prompt: string,
  maxLength: number,
  { fullStop }: Phrases,
): string {
  const join = (...parts: readonly string[]): string =>
    parts.join(' ').replace(SEPARATORS, ' ').trim();
  const fit = (text: string, rest: string): string => {
    // Leaves space for a full stop and a separator.
    const cut = truncateWords(text, Math.max(0, maxLength - rest.length - 2));
    return cut === '' || SENTENCE_END.test(cut) ? cut : cut + fullStop;
  };
  const start = fit(join(heading), prompt);
  // A fact is spoken in full or not at all.
  const end = facts.reduce(
    (kept, fact) => (join(start, kept, fact, prompt).length > maxLength ? kept : join(kept, fact)),
    '',
  );
  return join(start, fit(join(detail), join(start, end, prompt)), end, prompt);
}

/** Drops a partial word or number, which would be heard as another one. */
function truncateWords(text: string, limit: number): string {
  const cut = truncateRunes(text, limit, '');
  return cut === text ? text : cut.replace(/[!-~]*$/, '').trimEnd();
}
