import type { IncomingHttpHeaders } from 'node:http';

const SAFE = new Set(['GET', 'HEAD', 'OPTIONS']);

/** Origins that may send state-changing requests, in addition to the request's own host. */
export interface TrustedOrigins {
  /** From `--web.external-url`; undefined if that has no host. */
  readonly own: string | undefined;
  /** From `--web.allow-origin`; `*` allows any origin. */
  readonly others: ReadonlySet<string>;
}

/** With HTTP/2, the host is in `:authority`. */
export type RequestHeaders = IncomingHttpHeaders & { readonly [':authority']?: string | undefined };

/**
 * CSRF protection: whether a state-changing request comes from another site. Browsers attach cached credentials and
 * client certificates to requests from any page. Other clients send neither `Origin` nor `Sec-Fetch-Site`. A page cannot
 * omit or forge these headers, and needs a CORS preflight to add `X-Forwarded-Host` for another origin.
 */
export function isCrossSite(
  method: string | undefined,
  headers: RequestHeaders,
  trusted: TrustedOrigins,
): boolean {
  const site = headers['sec-fetch-site'];
  const { origin } = headers;
  if (site === undefined && origin === undefined) return false;
  if (SAFE.has(method ?? '') || trusted.others.has('*')) return false;
  if (site === 'same-origin' || site === 'none') return false;
  if (origin === undefined) return true;
  if (origin === trusted.own || trusted.others.has(origin)) return false;
  // Browsers send `Sec-Fetch-Site` only to secure origins; without it, compare the hosts.
  return site !== undefined || !isOwnHost(origin, headers);
}

function isOwnHost(origin: string, headers: RequestHeaders): boolean {
  if (!URL.canParse(origin)) return false;
  const { protocol, host } = new URL(origin);
  if (host === '') return false;
  const forwarded = String(headers['x-forwarded-host'] ?? '').split(',');
  return [headers.host ?? headers[':authority'] ?? '', ...forwarded].some((each) => {
    const url = `${protocol}//${each.trim()}`;
    return URL.canParse(url) && new URL(url).host === host;
  });
}
