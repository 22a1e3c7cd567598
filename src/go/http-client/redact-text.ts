import { sourceOffsets, unescapeOnce } from './unescape.ts';

/** A gateway may quote another service's JSON, which quotes a percent-encoded URL. */
const MAX_ESCAPE_DEPTH = 4;

type Range = readonly [start: number, end: number];

/**
 * Replaces each secret in `text`, also where it is JSON-, percent- or HTML-escaped. The rest of the text keeps its
 * escapes, so JSON stays valid. A pattern needs the `g` flag.
 */
export function redactText(
  text: string,
  secrets: readonly (string | RegExp)[],
  replacement: string,
): string {
  const wanted = new Set(secrets.filter((secret) => secret !== '').flatMap(unescapedForms));
  if (wanted.size === 0) return text;
  const ranges = findEscaped(text, [...wanted], MAX_ESCAPE_DEPTH).sort(([a], [b]) => a - b);
  let redacted = '';
  let position = 0;
  for (const [start, end] of ranges) {
    if (start >= position) redacted += text.slice(position, start) + replacement;
    position = Math.max(position, end);
  }
  return redacted + text.slice(position);
}

/** Unescaping the text also changes the parts of a secret that look like escapes. */
function unescapedForms(secret: string | RegExp): readonly (string | RegExp)[] {
  if (typeof secret !== 'string') return [secret];
  const forms = [secret];
  for (let form = secret; forms.length <= MAX_ESCAPE_DEPTH; forms.push(form))
    form = unescapeOnce(form);
  return forms;
}

function findEscaped(text: string, secrets: readonly (string | RegExp)[], depth: number): Range[] {
  const literal = secrets.flatMap((secret) => find(text, secret));
  const unescaped = depth === 0 ? text : unescapeOnce(text);
  const escaped = unescaped === text ? [] : findEscaped(unescaped, secrets, depth - 1);
  if (escaped.length === 0) return literal;
  const offsets = sourceOffsets(text);
  const inText = ([start, end]: Range): Range => [offsets[start] ?? 0, offsets[end] ?? text.length];
  return [...literal, ...escaped.map(inText)];
}

function find(text: string, secret: string | RegExp): Range[] {
  if (typeof secret !== 'string')
    return Array.from(text.matchAll(secret), ({ index, 0: match }) => [
      index,
      index + match.length,
    ]);
  const ranges: Range[] = [];
  for (let at = text.indexOf(secret); at >= 0; at = text.indexOf(secret, at + secret.length))
    ranges.push([at, at + secret.length]);
  return ranges;
}
