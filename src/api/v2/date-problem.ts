import { goTimeQuote as quote } from '../../base/encoding/go-quote.ts';

const LAYOUT = '2006-01-02';
/** Far above any timestamp. Quoting takes up to 12 characters for each one, so longer text is not echoed. */
const MAX_QUOTED_LENGTH = 1024;

/**
 * Go's error for text that matches none of the accepted time layouts. It refers to the date layout, which is tried
 * last.
 */
export function dateProblem(text: string): string {
  if (text.length > MAX_QUOTED_LENGTH)
    return `parsing time: expected an RFC 3339 timestamp, got ${text.length} characters`;
  const bad = (rest: string, part: string): string =>
    `parsing time ${quote(text)} as "${LAYOUT}": cannot parse ${quote(rest)} as "${part}"`;
  if (!/^\d{4}/.test(text)) return bad(text, '2006');
  if (text[4] !== '-') return bad(text.slice(4), '-');
  if (!/^\d\d/.test(text.slice(5))) return bad(text.slice(5), '01');
  const month = Number(text.slice(5, 7));
  if (month < 1 || month > 12) return `parsing time ${quote(text)}: month out of range`;
  if (text[7] !== '-') return bad(text.slice(7), '-');
  if (!/^\d\d/.test(text.slice(8))) return bad(text.slice(8), '02');
  if (text.length > 10) return `parsing time ${quote(text)}: extra text: ${quote(text.slice(10))}`;
  return `parsing time ${quote(text)}: day out of range`;
}
