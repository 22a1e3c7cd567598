const BACKSLASH_ESCAPE = /\\(?:u[\da-f]{4}|x[\da-f]{2}|["'/\\nrt])/;
/** One UTF-8 character. */
const PERCENT_ESCAPE = /%[\da-f]{2}(?:%[89ab][\da-f]){0,3}/;
const HTML_ESCAPE = /&(?:#\d{1,7}|#x[\da-f]{1,6}|[a-z]{2,6});/;
const ESCAPE = new RegExp(
  [BACKSLASH_ESCAPE, PERCENT_ESCAPE, HTML_ESCAPE].map(({ source }) => source).join('|'),
  'gi',
);

const NAMED_ESCAPES: ReadonlyMap<string, string> = new Map(
  Object.entries({
    '\\n': '\n',
    '\\r': '\r',
    '\\t': '\t',
    '&amp;': '&',
    '&apos;': "'",
    '&colon;': ':',
    '&commat;': '@',
    '&equals;': '=',
    '&gt;': '>',
    '&lowbar;': '_',
    '&lt;': '<',
    '&percnt;': '%',
    '&period;': '.',
    '&plus;': '+',
    '&quest;': '?',
    '&quot;': '"',
    '&sol;': '/',
  }),
);

const MAX_CODE_POINT = 0x10ffff;

/** Removes one level of JSON, percent, form and HTML escaping. For searching only: it guesses what is an escape. */
export function unescapeOnce(text: string): string {
  return text.replace(ESCAPE, decode).replaceAll('+', ' ');
}

/** For each offset in `unescapeOnce(text)`, the corresponding offset in `text`. */
export function sourceOffsets(text: string): readonly number[] {
  const offsets: number[] = [];
  let position = 0;
  for (const { index, 0: escape } of text.matchAll(ESCAPE)) {
    while (position < index) offsets.push(position++);
    for (let left = decode(escape).length; left > 0; left--) offsets.push(index);
    position += escape.length;
  }
  while (position <= text.length) offsets.push(position++);
  return offsets;
}

function decode(escape: string): string {
  const named = NAMED_ESCAPES.get(escape);
  if (named !== undefined) return named;
  if (escape.startsWith('%')) return decodePercent(escape);
  if (escape.startsWith('\\'))
    return escape.length === 2
      ? escape.charAt(1)
      : String.fromCharCode(parseInt(escape.slice(2), 16));
  // The leading zero turns `x2f` into a hexadecimal literal.
  const codePoint = escape.startsWith('&#') ? Number(`0${escape.slice(2, -1)}`) : NaN;
  return codePoint <= MAX_CODE_POINT ? String.fromCodePoint(codePoint) : escape;
}

function decodePercent(escape: string): string {
  // Most escapes are single bytes, and a response may have 300,000: a buffer for each is slow.
  if (escape.length === '%2f'.length) return String.fromCharCode(parseInt(escape.slice(1), 16));
  return Buffer.from(escape.replaceAll('%', ''), 'hex').toString();
}
