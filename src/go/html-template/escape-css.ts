import { FAILSAFE, type Content } from './content.ts';
import { decodeCss } from './css.ts';

const CSS_SPECIALS = /[\0\t\n\f\r"&'()+/:;<>\\{}]/g;

/** Escapes a CSS string as `\hex`, adding a space if the next character could extend the escape. */
export function escapeCss({ text }: Content): string {
  return text.replace(CSS_SPECIALS, (c, offset: number) => {
    if (c === '\\') return '\\\\';
    const next = text.charAt(offset + 1);
    const needsSpace = next === '' || /[0-9a-fA-F\t\n\f\r ]/.test(next);
    return `\\${c.charCodeAt(0).toString(16)}${needsSpace ? ' ' : ''}`;
  });
}

/**
 * Filters a CSS value (quantity, color, name). Replaces the whole value if it could end the
 * declaration, start a comment or run a script.
 */
export function filterCssValue({ text, type }: Content): string {
  if (type === 'CSS') return text;
  const decoded = decodeCss(text);
  if (/[\0"'()/;@[\\\]`{}<>]|--/.test(decoded)) return FAILSAFE;
  const name = decoded.replace(/\W/g, '').toLowerCase();
  return name.includes('expression') || name.includes('mozbinding') ? FAILSAFE : decoded;
}
