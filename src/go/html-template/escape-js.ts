import type { Content } from './content.ts';

// These patterns exist to match control characters.
/* oxlint-disable no-control-regex */

const NAMED: Readonly<Record<string, string>> = {
  '\t': '\\t',
  '\n': '\\n',
  '\f': '\\f',
  '\r': '\\r',
};
const ESCAPED_BY_BACKSLASH: ReadonlySet<string> = new Set('$()*-./?[\\]^{|}');

function escapeCharacter(c: string): string {
  return NAMED[c] ?? '\\u' + c.charCodeAt(0).toString(16).padStart(4, '0');
}

function escapeInString(c: string): string {
  return c === '/' || c === '\\' ? `\\${c}` : escapeCharacter(c);
}

/** For a JavaScript string. `JSStr` content keeps its backslashes. */
export function escapeJsString({ text, type }: Content): string {
  return type === 'JSStr'
    ? text.replace(/[\0-\x1f"&'`+/<>\u2028\u2029]/g, escapeInString)
    : text.replace(/[\0-\x1f"&'`+/<>\\\u2028\u2029]/g, escapeInString);
}

/** For a template literal in JavaScript. */
export function escapeJsTemplate({ text }: Content): string {
  return text.replace(/[\0-\x1f"&'`+/<>\\${}\u2028\u2029]/g, escapeInString);
}

/**
 * For a JavaScript regular expression. Empty text becomes `(?:)`, because `//` would start a
 * comment.
 */
export function escapeJsRegexp({ text }: Content): string {
  const escaped = text.replace(/[\0-\x1f"&'+<>$()*./?[\\\]^{|}\u2028\u2029-]/g, (c) =>
    ESCAPED_BY_BACKSLASH.has(c) ? `\\${c}` : escapeCharacter(c),
  );
  return escaped === '' ? '(?:)' : escaped;
}
