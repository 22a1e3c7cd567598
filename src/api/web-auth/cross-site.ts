import type { IncomingHttpHeaders } from 'node:http';
import { SAME_ORIGIN_HEADER } from '../../contract/same-origin.ts';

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
 * client certificates to requests from any page. Other clients send neither `Origin` nor `Sec-Fetch-Site`, and a page
 * cannot omit or forge these headers or add `X-Forwarded-Host`.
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
  if (site !== undefined) return true;
  // Browsers send `Sec-Fetch-Site` only to secure origins.
  return !isOwnHost(origin, headers);
}

function isOwnHost(origin: string, headers: RequestHeaders): boolean {
  if (!URL.canParse(origin)) return false;
  const { protocol, host } = new URL(origin);
  if (host === '') return false;
  const parse = (name = ''): URL | null => URL.parse(`${protocol}//${name.trim()}`);
  const forwarded = headers['x-forwarded-host']?.toString().split(',').map(parse) ?? [];
  const known = [parse(headers.host ?? headers[':authority']), ...forwarded];
  if (known.some((each) => each?.host === host)) return true;
  // A reverse proxy may have replaced the host. If it forwards one, that must match, because its CORS settings may let
  // any site send the header.
  return forwarded.length === 0 && headers[SAME_ORIGIN_HEADER] !== undefined;
}
