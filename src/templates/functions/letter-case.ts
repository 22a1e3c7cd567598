/** Go's `strings.ToUpper`. It maps one character at a time, so `ß` is unchanged. */
export function toUpper(text: string): string {
  const all = text.toUpperCase();
  return all.length === text.length && !GREEK_IOTA.test(text) ? all : eachLetter(text, upperLetter);
}

/** Go's `strings.ToLower`, letter by letter. */
export function toLower(text: string): string {
  return eachLetter(text, lowerLetter);
}

/** Go's `strings.TrimSpace`, whose whitespace set differs slightly from JavaScript's. */
export function trimSpace(text: string): string {
  return text.replace(LEADING_SPACE, '').replace(TRAILING_SPACE, '');
}

const LEADING_SPACE = /^[\t-\r \u0085\u00a0\u1680\u2000-\u200a\u2028\u2029\u202f\u205f\u3000]+/;
const TRAILING_SPACE = /[\t-\r \u0085\u00a0\u1680\u2000-\u200a\u2028\u2029\u202f\u205f\u3000]+$/;

/**
 * Title casing of `golang.org/x/text/cases` for American English: uppercases the first letter of
 * each word and lowercases the rest. Words end at Unicode word boundaries, so not at `_`, digits or
 * a single `.`, `:` or `'`.
 */
export function titleCase(text: string): string {
  let out = '';
  let isInWord = false;
  let wasMiddle = false;
  for (let at = 0; at < text.length;) {
    const letter = String.fromCodePoint(text.codePointAt(at) ?? 0);
    at += letter.length;
    const isMiddle = MIDDLE.test(letter);
    if (wasMiddle && isMiddle) isInWord = false;
    wasMiddle = isMiddle;
    if (!CASED.test(letter)) {
      out += letter;
      if (!WITHIN_WORDS.test(letter)) isInWord = false;
    } else if (isInWord) {
      out += letter === 'Σ' ? lowerSigma(text, at) : letter.toLowerCase();
    } else {
      out += titleLetter(letter);
      isInWord = true;
    }
  }
  return out;
}

const CASED = /^\p{Cased}$/u;

/** Punctuation that ends a word only if it occurs twice in a row. */
const MIDDLE =
  /^['.:\u00b7\u0387\u055f\u05f4\u2018\u2019\u2024\u2027\ufe13\ufe52\ufe55\uff07\uff0e\uff1a]$/u;

/**
 * Uncased characters that do not end a word: other letters, marks, digits, connectors and format
 * characters.
 */
const WITHIN_WORDS =
  /^(?:[\p{M}\p{Nd}\p{Pc}'.:\u00b7\u0387\u055f\u05f4\u2018\u2019\u2024\u2027\ufe13\ufe52\ufe55\uff07\uff0e\uff1a\u02c2-\u02ff\u055a-\u055c\u055e\u058a\u05f3\u202f\u00ad]|(?![\u200b\p{Ideographic}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Thai}\p{sc=Lao}\p{sc=Khmer}\p{sc=Myanmar}])[\p{Alphabetic}\p{Cf}])$/u;

const NON_FINAL_SIGMA = /^\p{Case_Ignorable}*(?!\p{Case_Ignorable})\p{Cased}/u;

function lowerSigma(text: string, after: number): string {
  return NON_FINAL_SIGMA.test(text.slice(after, after + 64)) ? 'σ' : 'ς';
}

/**
 * Greek letters with an iota subscript, which title case and single-character uppercase preserve.
 */
const GREEK_IOTA = /[\u1f80-\u1fff]/;

function titleLetter(letter: string): string {
  // Georgian has no title case.
  if (/^[\u10d0-\u10ff]$/.test(letter)) return letter;
  const upper = letter.toUpperCase();
  const digraph = TITLE_DIGRAPHS.get(upper);
  if (digraph !== undefined) return digraph;
  const [first = '', ...others] = upper;
  if (others.length === 0) return upper;
  if (letter === 'ŉ') return upper;
  return GREEK_IOTA.test(letter) ? withIotaBelow(upper) : first + others.join('').toLowerCase();
}

const TITLE_DIGRAPHS: ReadonlyMap<string, string> = new Map([
  ['Ǆ', 'ǅ'],
  ['Ǉ', 'ǈ'],
  ['Ǌ', 'ǋ'],
  ['Ǳ', 'ǲ'],
]);

function withIotaBelow(upper: string): string {
  if (isOneLetter(upper) || !upper.endsWith('Ι')) return upper;
  return upper.replace(/^(.)(.*)\u0399$/u, '$1\u0345$2').normalize('NFC');
}

function upperLetter(letter: string): string {
  const upper = letter.toUpperCase();
  const single = GREEK_IOTA.test(letter) ? withIotaBelow(upper) : upper;
  return isOneLetter(single) ? single : letter;
}

function lowerLetter(letter: string): string {
  return letter === 'İ' ? 'i' : letter.toLowerCase();
}

function isOneLetter(text: string): boolean {
  return text.length === 1 || (text.length === 2 && (text.codePointAt(0) ?? 0) > 0xffff);
}

// oxlint-disable-next-line no-control-regex -- ASCII as a whole
const ASCII = /^[\u0000-\u007f]*$/;

function eachLetter(text: string, change: (letter: string) => string): string {
  if (ASCII.test(text)) return change === lowerLetter ? text.toLowerCase() : text.toUpperCase();
  let out = '';
  for (const letter of text) out += change(letter);
  return out;
}
