import type { IncomingHttpHeaders } from 'node:http';
import type { Flags } from '../../base/flags/flags.ts';
import { compileAnchored } from '../../go/regexp/regexp.ts';
import { V2_PREFIX } from './routes.ts';

/** What a wildcard allows: the defaults of Alertmanager's CORS library, in addition to the CORS-safelisted headers. */
const METHODS = new Set(['GET', 'POST', 'HEAD', 'OPTIONS']);
const HEADERS = new Set(['accept', 'content-type', 'x-requested-with']);
/** No page may set a proxy's headers: the CSRF check trusts `X-Forwarded-Host`, and access control its `proxyHeaders`. */
const PROXY_HEADER_PREFIX = 'x-forwarded-';
const VARY_PREFLIGHT = 'Origin, Access-Control-Request-Method, Access-Control-Request-Headers';

type ResponseHeaders = Readonly<Record<string, string>>;

/** Returns undefined without access control. */
type CurrentAccess = () => { readonly proxyHeaders: readonly string[] } | undefined;

export interface CorsRequest {
  readonly method?: string | undefined;
  readonly headers: IncomingHttpHeaders;
}

/** Whether CORS applies to a path below the route prefix. */
export function isCorsPath(path: string | undefined): boolean {
  return path?.startsWith(`${V2_PREFIX}/`) === true;
}

export function isPreflight({ method, headers }: CorsRequest): boolean {
  return method === 'OPTIONS' && headers['access-control-request-method'] !== undefined;
}

/** Compiles a value of `--web.cors.origin`. @throws CodedError if it is not a regular expression or `*` */
export function compileOriginPattern(pattern: string): (origin: string) => boolean {
  const compiled = compileAnchored(pattern === '*' ? '.*' : pattern);
  return (origin) => compiled.test(origin);
}

/**
 * Decides what other origins may do with API v2. Only an origin that `--web.allow-origin` names may use credentials,
 * because a wildcard or a pattern could hand a user's login to any website.
 */
export class CorsPolicy {
  readonly #listed: readonly string[];
  readonly #patterns: readonly ((origin: string) => boolean)[];
  readonly #hasWildcard: boolean;
  readonly #access: CurrentAccess;

  constructor(
    flags: Pick<Flags, 'webAllowOrigins' | 'webCorsOrigins' | 'webCorsWildcard'>,
    access: CurrentAccess,
  ) {
    this.#listed = flags.webAllowOrigins;
    this.#patterns = flags.webCorsOrigins.map(compileOriginPattern);
    this.#hasWildcard = flags.webCorsWildcard && flags.webCorsOrigins.length === 0;
    this.#access = access;
  }

  /** Whether a flag names or matches the origin, as opposed to a wildcard that covers it. */
  isConfigured(origin: string | undefined): boolean {
    if (origin === undefined || origin === '') return false;
    return this.#isListed(origin) || this.#patterns.some((matches) => matches(origin));
  }

  /** The CORS headers of a response; none if the origin or the method is not allowed. */
  responseHeaders({ method = '', headers: { origin } }: CorsRequest): ResponseHeaders {
    if (origin === undefined || origin === '') return {};
    if (METHODS.has(method) && !this.#isListed(origin) && this.#allowsAnyOrigin())
      return { 'access-control-allow-origin': '*' };
    if (!this.isConfigured(origin) || !(METHODS.has(method) || method === 'DELETE')) return {};
    return {
      'access-control-allow-origin': origin,
      ...(this.#isListed(origin) && { 'access-control-allow-credentials': 'true' }),
    };
  }

  /** The headers of a preflight response. A denied request gets only `Vary`. */
  preflightHeaders({ headers }: CorsRequest): ResponseHeaders {
    const method = headers['access-control-request-method']?.toUpperCase() ?? '';
    const requested = headers['access-control-request-headers'];
    const allowed = this.responseHeaders({ method, headers });
    const isConfigured = this.isConfigured(headers.origin);
    const areHeadersAllowed = (requested ?? '')
      .split(',')
      .map((name) => name.trim().toLowerCase())
      .every((name) => (isConfigured ? !this.#isProxyHeader(name) : this.#isWildcardHeader(name)));
    if (Object.keys(allowed).length === 0 || !areHeadersAllowed) return { vary: VARY_PREFLIGHT };
    return {
      vary: VARY_PREFLIGHT,
      ...allowed,
      'access-control-allow-methods': method,
      ...(requested === undefined ? {} : { 'access-control-allow-headers': requested }),
    };
  }

  #hasAccessControl(): boolean {
    return this.#access() !== undefined;
  }

  #isProxyHeader(name: string): boolean {
    return (
      name.startsWith(PROXY_HEADER_PREFIX) || this.#access()?.proxyHeaders.includes(name) === true
    );
  }

  #isWildcardHeader(name: string): boolean {
    return (
      name === '' || HEADERS.has(name) || (name === 'authorization' && this.#hasAccessControl())
    );
  }

  #isListed(origin: string): boolean {
    return origin !== '*' && this.#listed.includes(origin);
  }

  #allowsAnyOrigin(): boolean {
    return (this.#hasWildcard && !this.#hasAccessControl()) || this.#listed.includes('*');
  }
}
