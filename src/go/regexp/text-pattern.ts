import { quoteMeta } from '../../base/encoding/go-quote.ts';

/** A case-insensitive substring pattern. */
export function textPattern(text: string): RegExp {
  return new RegExp(quoteMeta(text), 'iu');
}
