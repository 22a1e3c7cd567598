import { decodeHTML, replaceCodePoint } from 'entities/decode';

const REFERENCE = /&(?:#[xX]([0-9a-fA-F]*);?|#([0-9]*);?|[a-zA-Z0-9]+;?)/g;

/** Decodes HTML character references as Go's `html.UnescapeString` does. Unknown references are kept. */
export function unescapeHtml(text: string): string {
  if (!text.includes('&')) return text;
  return text.replace(REFERENCE, (reference: string, hex?: string, decimal?: string) => {
    const digits = hex ?? decimal;
    if (digits === undefined) return decodeHTML(reference);
    // Go requires four characters, so a single digit without a semicolon is not a reference.
    if (reference.length < 4) return reference;
    return decodeNumeric(digits, hex === undefined ? 10 : 16);
  });
}

/** Unlike the HTML standard, Go wraps around at 32 bits and reads missing digits as zero. */
function decodeNumeric(digits: string, base: number): string {
  const code = Array.from(digits).reduce(
    (sum, digit) => (Math.imul(sum, base) + Number.parseInt(digit, base)) | 0,
    0,
  );
  return String.fromCodePoint(replaceCodePoint(code >>> 0));
}
