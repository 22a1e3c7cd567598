import { quoteMeta } from '../base/go-quote.ts';

/** Finds a text wherever it stands, whatever the case. */
export function textPattern(text: string): RegExp {
  return new RegExp(quoteMeta(text), 'iu');
}
