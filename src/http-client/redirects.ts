import type { HttpResponse, RequestBody } from './http-sender.ts';
import { requestError } from './http-error.ts';
import { withNextKey } from './idempotency-key.ts';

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
 * 307 and 308 repeat the request. Source: Go's `http.Client`. Unlike Go, no `Referer` is sent, because a receiver's URL
 * is a secret.
 */
export function nextHop(hop: Hop, first: string, response: HttpResponse): Hop | undefined {
  const location = response.headers['location'];
  if (typeof location !== 'string' || location === '') return undefined;
  switch (response.status) {
    case 301:
    case 302:
    case 303:
      return {
        ...target(hop, first, location),
        method: hop.method === 'HEAD' ? 'HEAD' : 'GET',
        body: '',
      };
    case 307:
    case 308:
      return { ...target(hop, first, location), method: hop.method, body: withNextKey(hop.body) };
    default:
      return undefined;
  }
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
  return to.pathname.replace(/\/$/, '').endsWith(from.pathname.replace(/\/$/, ''));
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
