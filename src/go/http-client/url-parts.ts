import { compareBytewise } from '../../base/compare.ts';

/** Characters that Go escapes but `encodeURIComponent` does not. */
const EXTRA_ESCAPED = /[!'()*]/g;
/** Characters that Go leaves unescaped in a path. */
const ALLOWED_IN_PATH = /%(24|26|2B|2C|2F|3A|3B|3D|40)/g;

/** Like Go's `url.QueryEscape`, but with %20 for a space. */
export function percentEncoded(text: string): string {
  return encodeURIComponent(text.toWellFormed()).replace(
    EXTRA_ESCAPED,
    (character) => `%${character.charCodeAt(0).toString(16).toUpperCase()}`,
  );
}

/** Encodes a query or form sorted by name, like Go's `url.Values.Encode`. */
export function goQuery(values: Readonly<Record<string, string>>): string {
  return Object.entries(values)
    .sort(([a], [b]) => compareBytewise(a, b))
    .map((pair) => pair.map((part) => percentEncoded(part).replaceAll('%20', '+')).join('='))
    .join('&');
}

/** Appends the unescaped `path` to `url`, and sets the parameters in `query`. */
export function extendUrl(
  url: string,
  path: string,
  query: Readonly<Record<string, string>> = {},
): string {
  const whole = new URL(url);
  whole.hash = '';
  const given = Object.fromEntries(whole.searchParams);
  const all = goQuery({ ...given, ...query });
  const own = whole.pathname + percentEncoded(path).replace(ALLOWED_IN_PATH, unescaped);
  const before = whole.href.slice(
    0,
    whole.href.length - whole.pathname.length - whole.search.length,
  );
  return `${before}${own}${all === '' ? '' : `?${all}`}`;
}

function unescaped(escape: string): string {
  return decodeURIComponent(escape);
}

/** Ensures that the path ends with a slash. */
export function withSlash(url: string): string {
  const [, path = '', rest = ''] = /^([^?#]*)(.*)$/s.exec(url) ?? [];
  return path.endsWith('/') ? url : `${path}/${rest}`;
}

/** Sets the parameters in `query` and leaves the rest of `url` unchanged. */
export function withQuery(url: string, query: Readonly<Record<string, string>>): string {
  const whole = new URL(url);
  for (const [name, value] of Object.entries(query)) whole.searchParams.set(name, value);
  return whole.href;
}
