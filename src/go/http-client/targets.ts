import { requestError } from './http-error.ts';
import type { FlatHeaders } from './header-values.ts';
import type { ProxyFor } from './transport/proxy-rules.ts';
import { proxyAuthorization, type Route, routeTo, userAuthorization } from './transport/route.ts';
import { percentEncoded } from './url-parts.ts';

/** Cache size. Templated URLs can take any number of values. */
const MAX_CACHED_TARGETS = 256;

/** A parsed URL and its route. */
export interface Target {
  readonly route: Route;
  /** Equal for targets that share connections. */
  readonly routeKey: string;
  /** The `Host` header. */
  readonly host: string;
  /** The request target, as sent in the request line. */
  readonly path: string;
  /** Headers that the route requires. */
  readonly headers: FlatHeaders;
  /** Basic authentication from the URL's userinfo. Takes precedence over configured credentials. */
  readonly authorization: string | undefined;
}

/** Parses URLs and caches the results. */
export class Targets {
  readonly #proxyFor: ProxyFor;
  readonly #cache = new Map<string, Target>();

  constructor(proxyFor: ProxyFor) {
    this.#proxyFor = proxyFor;
  }

  of(url: string): Target {
    const known = this.#cache.get(url);
    if (known !== undefined) return known;
    if (this.#cache.size >= MAX_CACHED_TARGETS) this.#cache.clear();
    const target = this.#parse(url);
    this.#cache.set(url, target);
    return target;
  }

  #parse(text: string): Target {
    // URL parsing silently drops line breaks, so one from a templated label would produce a different URL.
    // oxlint-disable-next-line no-control-regex -- the pattern matches control characters
    if (/[\x00-\x1f\x7f]/.test(text)) {
      throw requestError('http_url', 'net/url: invalid control character in URL');
    }
    const url = URL.parse(text);
    if (url === null) throw requestError('http_url', 'invalid URL');
    if (url.protocol !== 'http:' && url.protocol !== 'https:') {
      throw requestError('http_url', `unsupported protocol scheme "${url.protocol.slice(0, -1)}"`);
    }
    const route = routeTo(url, this.#proxyFor(url));
    const path = requestTarget(text, url);
    const forward = route.kind === 'forward';
    return {
      route,
      routeKey:
        route.kind === 'direct'
          ? route.origin
          : `${route.kind} ${route.proxy.href} ${forward ? '' : url.origin}`,
      host: url.host,
      path: forward ? url.origin + path : path,
      headers: forward ? proxyAuthorization(route.proxy) : [],
      authorization: userAuthorization(url),
    };
  }
}

const PATH_AND_QUERY = /^[^:]+:\/\/[^/?#\\]*(\/[^?#]*)?(\?[^#]*)?(?:#|$)/;
const INVALID_IN_PATH = /[^\w.~$&+,/:;=@%!'()*[\]-]/;
/** In a path that needs any escape, Go also escapes `!'()*[]`. */
const ESCAPED_IN_PATH = /[^\w.~$&+,/:;=@%-]/gu;
/** Go sends these unescaped, and many servers respond with 400. */
const ESCAPED_IN_QUERY = /["<>]|[^\x21-\x7e]/gu;

/**
 * Keeps the path and query as written, as Alertmanager does. URL parsing resolves `..` and treats a backslash as a
 * slash, so a label value in a template could otherwise select a different path.
 */
function requestTarget(text: string, url: URL): string {
  const written = PATH_AND_QUERY.exec(text.trim());
  if (written === null) return url.pathname + url.search;
  const [, path = '/', query = ''] = written;
  const escaped = INVALID_IN_PATH.test(path) ? path.replace(ESCAPED_IN_PATH, percentEncoded) : path;
  return escaped + query.replace(ESCAPED_IN_QUERY, percentEncoded);
}
