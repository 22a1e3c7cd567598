import type { HttpResponse, RequestBody } from './http-sender.ts';
import { requestError } from './http-error.ts';
import { withNextKey } from './idempotency-key.ts';

const REDIRECTS: ReadonlySet<number> = new Set([301, 302, 303, 307, 308]);

/** The parts of a request that change with each redirect. */
export interface Hop {
  readonly method: string;
  readonly url: string;
  readonly body: RequestBody;
  /** Whether any redirect left the original host. No credentials are sent from then on. */
  readonly leftHost: boolean;
}

/**
 * The next request in a redirect chain; undefined for a final response. 301, 302 and 303 switch to GET without a body;
 * 307 and 308 repeat the request. Source: Go's `http.Client`. Unlike in Go, the request is also repeated if its URL has
 * moved, and no `Referer` is sent, because a receiver's URL is a secret.
 */
export function nextHop(hop: Hop, first: string, response: HttpResponse): Hop | undefined {
  const { status, headers } = response;
  const location = headers['location'];
  if (!REDIRECTS.has(status) || typeof location !== 'string' || location === '') return undefined;
  const next = target(hop, first, location);
  if (status >= 307 || hasMoved(status, new URL(hop.url), new URL(next.url)))
    return { ...next, method: hop.method, body: withNextKey(hop.body) };
  return { ...next, method: hop.method === 'HEAD' ? 'HEAD' : 'GET', body: '' };
}

/**
 * Whether a redirect names the same resource at another address, as after a move to HTTPS, so that the request was not
 * handled. A 302 may also follow a handled request: from `/alerts` to the list at `/alerts/`, or from `/` to a home page.
 */
function hasMoved(status: number, from: URL, to: URL): boolean {
  const isDowngrade = from.protocol === 'https:' && to.protocol !== 'https:';
  if (isDowngrade || from.search !== to.search) return false;
  if (from.pathname !== to.pathname)
    return status === 301 && withoutLastSlash(from) === withoutLastSlash(to);
  if (from.origin === to.origin) return false;
  return status === 301 || (status === 302 && (from.pathname !== '/' || from.host === to.host));
}

function withoutLastSlash({ pathname }: URL): string {
  return pathname.replace(/\/$/, '');
}

function target(
  hop: Hop,
  first: string,
  location: string,
): { readonly url: string; readonly leftHost: boolean } {
  // Node reads a header as one character per byte, which URL parsing would encode as UTF-8 again.
  const escaped = location.replace(
    /[\x80-\xff]/g,
    (byte) => `%${byte.charCodeAt(0).toString(16).toUpperCase()}`,
  );
  const url = URL.parse(escaped, hop.url);
  if (url === null) throw requestError('http_redirect', 'failed to parse Location header');
  const leftHost = hop.leftHost || !isWithin(url.hostname, new URL(first).hostname);
  return { url: url.href, leftHost };
}

/** Whether `host` is `parent` or one of its subdomains. An IP address is never a subdomain. */
function isWithin(host: string, parent: string): boolean {
  return host === parent || (!host.includes(':') && host.endsWith(`.${parent}`));
}

/** Whether `last` still has the content of `first`: its body or, in a GET, its query or else its path. */
export function hasSameContent(first: Pick<Hop, 'method' | 'url'>, last: Hop): boolean {
  if (first.method !== 'GET') return last.method === first.method;
  const [from, to] = [new URL(first.url), new URL(last.url)];
  if (from.search !== '')
    return [...from.searchParams].every(([name, value]) => to.searchParams.has(name, value));
  return withoutLastSlash(to).endsWith(withoutLastSlash(from));
}

/** Headers dropped when a redirect switches to GET. */
const BODY_HEADERS: ReadonlySet<string> = new Set([
  'content-encoding',
  'content-language',
  'content-location',
  'content-type',
]);
const SENSITIVE_HEADERS: ReadonlySet<string> = new Set([
  'authorization',
  'www-authenticate',
  'cookie',
  'cookie2',
  'proxy-authorization',
  'proxy-authenticate',
]);

/** The headers that may be forwarded to `hop`. */
export function headersFor(
  hop: Hop,
  original: string,
  headers: readonly string[],
): readonly string[] {
  if (hop.method === original && !hop.leftHost) return headers;
  const kept: string[] = [];
  for (let i = 0; i < headers.length; i += 2) {
    const name = (headers[i] ?? '').toLowerCase();
    if (hop.method !== original && BODY_HEADERS.has(name)) continue;
    if (hop.leftHost && SENSITIVE_HEADERS.has(name)) continue;
    kept.push(headers[i] ?? '', headers[i + 1] ?? '');
  }
  return kept;
}
