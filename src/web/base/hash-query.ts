/**
 * Parses the query of a hash URL. Such URLs come from the web UI, from `urlquery` in templates
 * (where `+` is a space), and from templates that insert labels unescaped, where `c++` and `R&D`
 * are literal.
 */
export function readHashQuery(text: string): URLSearchParams {
  const params = new URLSearchParams();
  for (const pair of pairsOf(text)) {
    const cut = pair.indexOf('=');
    const name = decode(cut < 0 ? pair : pair.slice(0, cut));
    params.append(name, cut < 0 ? '' : decode(pair.slice(cut + 1)));
  }
  return params;
}

/** A part without `=` continues the previous value, which contained a raw `&`. */
function pairsOf(text: string): readonly string[] {
  const pairs: string[] = [];
  for (const part of text.split('&')) {
    if (part === '' || part.includes('=') || pairs.length === 0) pairs.push(part);
    else pairs.push(`${pairs.pop() ?? ''}%26${part}`);
  }
  return pairs.filter((pair) => pair !== '');
}

/** Literal plus signs: values are assumed not to end in a space or contain two in a row. */
const PLUS = /\++(?=%22|"|$)|\+{2,}/g;

function decode(text: string): string {
  const spaced = text.replace(PLUS, (all) => '%2B'.repeat(all.length)).replaceAll('+', ' ');
  try {
    return decodeURIComponent(spaced);
  } catch {
    // A stray percent sign: keep it, and decode the valid escapes.
    return spaced.replace(/(?:%[0-9a-f]{2})+/gi, (escaped) => {
      try {
        return decodeURIComponent(escaped);
      } catch {
        return escaped;
      }
    });
  }
}

/** A quoted value of a `filter` parameter. Browsers escape the quotes of a link, so those prove nothing. */
const QUOTED = /(%22|")(?:(?:%5C|\\)(?:%22|"|%5C|\\)|(?!%22)[^"])*(%22|")/gi;

/**
 * The hash with the plus signs in the quoted values of its filter escaped. Alertmanager keeps them, as in `v1.30.4+k3s1`,
 * whereas `urlquery` writes a space as a plus.
 */
export function withLiteralPlus(hash: string): string {
  return hash.replace(/(?<=[?&]filter=).*?(?=&\w+=|$)/g, (filter) =>
    filter.replace(QUOTED, (value) => value.replaceAll('+', '%2B')),
  );
}
