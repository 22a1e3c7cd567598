import type { IncomingMessage, ServerResponse } from 'node:http';
import type { AccessControl } from '../../access/access-control.ts';
import type { Authentication } from '../../access/authenticator.ts';
import { type Identity, namedIdentity } from '../../access/identity.ts';
import type { Clock } from '../../base/clock.ts';
import type { Logger } from '../../base/logger.ts';
import { type CorsPolicy, isCorsPath, isPreflight } from '../http/cors.ts';
import { originForm, pathWithin } from '../http/request-path.ts';
import type { Resource, RouteTable } from '../http/route-table.ts';
import { BASIC_CHALLENGE, BEARER_CHALLENGE, readBasicAuth } from './basic-auth.ts';
import { uncertifiedReason } from './client-certificate.ts';
import { isCrossSite, type TrustedOrigins } from './cross-site.ts';
import type { RejectionReason } from './web-auth.metrics.ts';
import type { CheckResult } from './password-check.ts';
import type { Passwords } from './passwords.ts';
import { RateLimiter } from './rate-limiter.ts';
import type { Rejections } from './rejections.ts';
import type { AuthenticatedUsers } from './authenticated-users.ts';
import type { RateLimit, WebConfig } from './web-config.ts';

export interface WebAuthOptions {
  /** `/` or `/x`. */
  readonly routePrefix: string;
  /** Called for each request, because the file can be reloaded. */
  readonly settings: () => WebConfig;
  readonly passwords: Passwords;
  readonly users: AuthenticatedUsers;
  readonly access: Pick<AccessControl, 'policy'>;
  /** The alert source at `path`, if the request carries its token. */
  readonly sourceOf: (path: string, request: IncomingMessage) => string | undefined;
  readonly routes: Pick<RouteTable, 'find'>;
  readonly trusted: TrustedOrigins;
  readonly cors: Pick<CorsPolicy, 'isConfigured'>;
  readonly clock: Pick<Clock, 'monotonic'>;
  readonly rejections: Rejections;
  readonly logger: Logger;
}

interface Rejection {
  readonly status: number;
  readonly reason: RejectionReason | undefined;
  readonly text: string;
  readonly headers?: Readonly<Record<string, string>>;
}

const UNAUTHORIZED: Rejection = {
  status: 401,
  reason: 'unauthorized',
  text: 'Unauthorized',
  headers: { 'www-authenticate': 'Basic' },
};
const UNAUTHORIZED_IN_REALM: Rejection = {
  ...UNAUTHORIZED,
  headers: { 'www-authenticate': BASIC_CHALLENGE },
};
const INTERNAL_ERROR: Rejection = { status: 500, reason: undefined, text: 'Internal Server Error' };
const CROSS_SITE: Rejection = {
  status: 403,
  reason: 'cross_site',
  text: 'Cross-origin request rejected; behind a proxy set --web.external-url, or see --web.allow-origin',
};

/** Enough for a scheme, the longest host name and a port. */
const MAX_LOGGED_ORIGIN_LENGTH = 300;

interface RateLimiters {
  readonly limit: RateLimit;
  readonly shared: RateLimiter;
  /** For routes with `hasOwnLimits`. */
  readonly own: RateLimiter;
}

interface Exchange {
  readonly request: IncomingMessage;
  readonly response: ServerResponse;
  /** Undefined for an unknown path. */
  readonly resource: Resource | undefined;
  readonly next: () => void;
}

/**
 * Runs before routing: response headers, client certificates, the rate limit, CSRF protection and authentication.
 * With `access` configured, anonymous requests pass, and `AccessGuard` decides what each client may do.
 */
export class WebAuth {
  readonly #options: WebAuthOptions;
  #limiters: RateLimiters | undefined;

  constructor(options: WebAuthOptions) {
    this.#options = options;
  }

  /** Calls `next` if the request is allowed, possibly after verifying its password, and responds otherwise. */
  enter(request: IncomingMessage, response: ServerResponse, next: () => void): void {
    const settings = this.#options.settings();
    for (const [name, value] of settings.headers) response.setHeader(name, value);
    const path = pathWithin(this.#options.routePrefix, originForm(request.url ?? '/'));
    const resource = path === undefined ? undefined : this.#options.routes.find(path);
    const exchange = { request, response, resource, next };
    const access = resource?.options.access;
    const isLink = access === 'link';
    const problem = isLink ? undefined : uncertifiedReason(request.socket);
    if (problem !== undefined) {
      const text = `A valid client certificate is required (${problem})`;
      this.#reject(exchange, { status: 403, reason: 'no_certificate', text });
      return;
    }
    if (access === 'probe') {
      next();
      return;
    }
    const isCorsAllowed =
      isCorsPath(path) && this.#options.cors.isConfigured(request.headers.origin);
    const rejection =
      this.#checkRate(settings, resource) ??
      (isCorsAllowed ? undefined : this.#checkOrigin(request, isLink));
    const source = access === 'source' ? this.#options.sourceOf(path ?? '', request) : undefined;
    if (rejection !== undefined) this.#reject(exchange, rejection);
    // Browsers send no credentials with a preflight, and it never reaches a handler.
    else if (isCorsAllowed && isPreflight(request)) next();
    else if (source !== undefined) this.#admit(exchange, namedIdentity('source', source));
    else if (isLink) this.#admit(exchange, this.#knownIdentity(settings, request));
    else this.#authenticate(settings, exchange);
  }

  #checkRate(
    { rateLimit: limit }: WebConfig,
    resource: Resource | undefined,
  ): Rejection | undefined {
    if (limit === undefined) return undefined;
    const nowMs = this.#options.clock.monotonic();
    if (
      this.#limiters?.limit.burst !== limit.burst ||
      this.#limiters.limit.intervalMs !== limit.intervalMs
    )
      this.#limiters = {
        limit,
        shared: new RateLimiter(limit, nowMs),
        own: new RateLimiter(limit, nowMs),
      };
    const { shared, own } = this.#limiters;
    if ((resource?.options.hasOwnLimits ? own : shared).take(nowMs)) return undefined;
    return { status: 429, reason: 'rate_limit', text: 'Too Many Requests' };
  }

  #checkOrigin({ method, headers }: IncomingMessage, isLink: boolean): Rejection | undefined {
    // With `Referrer-Policy: no-referrer`, browsers send `Origin: null`. That is safe here, because other sites do not
    // know the link.
    const isOriginHidden = isLink && headers.origin === 'null';
    const seen = isOriginHidden ? { ...headers, origin: undefined } : headers;
    return isCrossSite(method, seen, this.#options.trusted) ? CROSS_SITE : undefined;
  }

  #inspect(settings: WebConfig, request: IncomingMessage): Authentication {
    const { policy } = this.#options.access;
    if (policy !== undefined) return policy.authenticator.authenticate(request);
    return { kind: settings.users.size === 0 ? 'anonymous' : 'password' };
  }

  /** Identifies the client without requiring a login, and without verifying an uncached password. */
  #knownIdentity(settings: WebConfig, request: IncomingMessage): Identity | undefined {
    const authentication = this.#inspect(settings, request);
    if (authentication.kind === 'identified') return authentication.identity;
    const basicAuth = readBasicAuth(request.headers.authorization);
    if (authentication.kind !== 'password' || basicAuth === undefined) return undefined;
    const cached = this.#options.passwords.cached(basicAuth);
    return cached?.kind === 'valid' ? namedIdentity('basic', basicAuth.user) : undefined;
  }

  #authenticate(settings: WebConfig, exchange: Exchange): void {
    const authentication = this.#inspect(settings, exchange.request);
    switch (authentication.kind) {
      case 'anonymous':
        this.#admit(exchange, undefined);
        return;
      case 'identified':
        this.#admit(exchange, authentication.identity);
        return;
      case 'password':
        this.#verifyPassword(settings, exchange);
        return;
      case 'invalid': {
        const headers = { 'www-authenticate': BEARER_CHALLENGE };
        this.#reject(exchange, { ...UNAUTHORIZED, text: authentication.problem, headers });
      }
    }
  }

  #verifyPassword(settings: WebConfig, exchange: Exchange): void {
    const { passwords, access, logger } = this.#options;
    const { request, resource } = exchange;
    // Alertmanager's challenge has no realm.
    const hasRealm = resource?.options.access === 'source' || access.policy !== undefined;
    const unauthorized = hasRealm ? UNAUTHORIZED_IN_REALM : UNAUTHORIZED;
    const basicAuth = readBasicAuth(request.headers.authorization);
    if (basicAuth === undefined || settings.users.size === 0) {
      this.#reject(exchange, unauthorized);
      return;
    }
    const onResult = (result: CheckResult): void => {
      const rejection = rejectionOf(result, unauthorized);
      if (rejection === undefined) this.#admit(exchange, namedIdentity('basic', basicAuth.user));
      else this.#reject(exchange, rejection);
    };
    const cached = passwords.cached(basicAuth);
    if (cached !== undefined) {
      onResult(cached);
      return;
    }
    passwords
      .check(basicAuth, request.socket.remoteAddress)
      .then(onResult)
      .catch((error: unknown) => {
        logger.error('failed to verify password', { err: error });
        this.#reject(exchange, INTERNAL_ERROR);
      });
  }

  #admit({ request, next }: Exchange, identity: Identity | undefined): void {
    if (identity !== undefined) this.#options.users.set(request, identity);
    next();
  }

  #reject(
    { request, response, resource }: Exchange,
    { status, reason, text, headers = {} }: Rejection,
  ): void {
    if (reason !== undefined)
      this.#options.rejections.record({
        request,
        reason,
        path: resource?.path,
        endpoint: resource?.routes.get(request.method ?? ''),
        details: () => ({
          err: text,
          credentials: credentialsType(request),
          ...(reason === 'cross_site' && {
            origin: request.headers.origin?.slice(0, MAX_LOGGED_ORIGIN_LENGTH),
          }),
        }),
      });
    if (response.headersSent || response.destroyed) return;
    response.writeHead(status, {
      'content-type': 'text/plain; charset=utf-8',
      'x-content-type-options': 'nosniff',
      ...headers,
    });
    response.end(`${text}\n`);
  }
}

/** Only known schemes are named, because a malformed header may consist of the secret alone. */
function credentialsType({ headers: { authorization } }: IncomingMessage): string {
  if (!authorization) return 'none';
  return /^(basic|bearer) /i.exec(authorization)?.[1]?.toLowerCase() ?? 'unknown';
}

function rejectionOf(result: CheckResult, unauthorized: Rejection): Rejection | undefined {
  switch (result.kind) {
    case 'valid':
      return undefined;
    case 'invalid':
      return unauthorized;
    case 'wait': {
      const headers = { 'retry-after': String(Math.ceil(result.ms / 1000)) };
      return { status: 429, reason: 'throttled', text: 'Too Many Requests', headers };
    }
  }
}
