import type { IncomingHttpHeaders } from 'node:http';
import { pathWithin } from './request-path.ts';
import type { Resource, RouteTable } from './route-table.ts';
import { isApiPath, V2_PREFIX } from './routes.ts';

const JSON_TYPE = 'application/json';
const FORM_TYPE = 'application/x-www-form-urlencoded';

/** A response that is sent without calling a handler. */
export interface EarlyResponse {
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string;
}

export interface RequestHead {
  readonly method: string;
  /** Without the route prefix and the query. */
  readonly path: string;
  readonly headers: IncomingHttpHeaders;
}

/**
 * Returns Alertmanager's response to a request whose path, method or content type no route accepts, or undefined if a
 * route accepts it.
 */
export function checkRequest(
  request: RequestHead,
  resource: Resource | undefined,
): EarlyResponse | undefined {
  const { method, path, headers } = request;
  const route = resource?.routes.get(method);
  if (route === undefined) {
    const allowed =
      resource === undefined || resource.options.catchAll ? [] : [...resource.routes.keys()].sort();
    return isApiPath(path) ? noApiRoute(request, allowed) : noRoute(method, allowed);
  }
  if (route.consumes === 'form') return checkForm(headers);
  return route.consumes === undefined && isApiPath(path) ? checkJson(headers) : undefined;
}

/** Redirects a path with repeated slashes, or with a missing or surplus last slash, as Alertmanager's routers do. */
export function checkSlashes(
  url: string,
  routePrefix: string,
  routes: Pick<RouteTable, 'find'>,
): EarlyResponse | undefined {
  const whole = pathWithin('/', url) ?? '';
  const query = url.slice(whole.length);
  if (whole.includes('//')) return redirect(whole.replace(/\/{2,}/g, '/') + query);
  const path = pathWithin(routePrefix, whole) ?? '';
  if (path === V2_PREFIX) return redirect(`${whole}/${query}`);
  const hasSurplus =
    path.endsWith('/') &&
    routes.find(path) === undefined &&
    routes.find(path.slice(0, -1)) !== undefined;
  return hasSurplus ? redirect(whole.slice(0, -1) + query) : undefined;
}

/** In the format of Go's `http.Error`. */
export function textResponse(status: number, body: string): EarlyResponse {
  return {
    status,
    headers: { 'content-type': 'text/plain; charset=utf-8', 'x-content-type-options': 'nosniff' },
    body,
  };
}

function noApiRoute({ method, path }: RequestHead, allowed: readonly string[]): EarlyResponse {
  if (allowed.length === 0) return jsonError(404, `path ${path} was not found`);
  const allow = allowed.join(',');
  return withAllow(jsonError(405, `method ${method} is not allowed, but [${allow}] are`), allow);
}

/** The response of Alertmanager's router to a method that a path outside the APIs does not have. */
export function noRoute(method: string, allowed: readonly string[]): EarlyResponse {
  if (allowed.length === 0) return textResponse(404, '404 page not found\n');
  const allow = [...allowed, 'OPTIONS'].sort().join(', ');
  if (method === 'OPTIONS') return { status: 200, headers: { allow }, body: '' };
  return withAllow(textResponse(405, 'Method Not Allowed\n'), allow);
}

function withAllow(response: EarlyResponse, allow: string): EarlyResponse {
  return { ...response, headers: { ...response.headers, allow } };
}

/** Forms are accepted without authentication, so their size must be known before they are read. */
function checkForm(headers: IncomingHttpHeaders): EarlyResponse | undefined {
  if (headers['content-length'] === undefined) return textResponse(411, 'Length Required\n');
  return mediaType(headers) === FORM_TYPE
    ? undefined
    : textResponse(415, 'Unsupported Media Type\n');
}

export function hasBody(headers: IncomingHttpHeaders): boolean {
  return Number(headers['content-length'] ?? 0) > 0 || headers['transfer-encoding'] !== undefined;
}

/** Like go-openapi, checks `Content-Type` if there is a body and `Accept` otherwise. */
function checkJson(headers: IncomingHttpHeaders): EarlyResponse | undefined {
  if (!hasBody(headers)) {
    if (acceptsJson(headers.accept)) return undefined;
    return jsonError(406, `unsupported media type requested, only [${JSON_TYPE}] are available`);
  }
  if (mediaType(headers) === JSON_TYPE) return undefined;
  const type = JSON.stringify(headers['content-type'] ?? 'application/octet-stream');
  return jsonError(415, `unsupported media type ${type}, only [${JSON_TYPE}] are allowed`);
}

function acceptsJson(accept: string | undefined): boolean {
  if (accept === undefined || accept.trim() === '') return true;
  return accept
    .split(',')
    .map((range) => range.split(';'))
    .filter(
      (parts) => !parts.slice(1).some((parameter) => /^\s*q\s*=\s*0(\.0*)?\s*$/.test(parameter)),
    )
    .some(([range = '']) =>
      ['*/*', 'application/*', JSON_TYPE].includes(range.trim().toLowerCase()),
    );
}

function mediaType(headers: IncomingHttpHeaders): string | undefined {
  return headers['content-type']?.split(';')[0]?.trim().toLowerCase();
}

function jsonError(status: number, message: string): EarlyResponse {
  return {
    status,
    headers: { 'content-type': JSON_TYPE },
    body: JSON.stringify({ code: status, message }),
  };
}

function redirect(location: string): EarlyResponse {
  return {
    status: 307,
    headers: { location, 'content-type': 'text/html; charset=utf-8' },
    body: `<a href="${encodeURI(location)}">Temporary Redirect</a>.\n\n`,
  };
}
