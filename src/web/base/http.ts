import type { ErrorReason, ErrorResponse } from '../../contract/common.ts';
import { withoutErrorPage } from '../../contract/error-page.ts';
import { withoutJson } from './error-text.ts';
import { currentPreferences } from './preferences.ts';

/** A failed request. `status` is 0 if no response arrived, and 401 for a redirect. */
export class ApiError extends Error {
  readonly status: number;
  readonly reason: ErrorReason | undefined;

  constructor(status: number, message: string, reason?: ErrorReason) {
    super(message);
    this.name = 'ApiError';
    this.status = status;
    this.reason = reason;
  }
}

/** Query parameters. Arrays repeat the parameter; undefined values are omitted. */
export type Query = Readonly<
  Record<string, string | number | boolean | readonly string[] | undefined>
>;

type RequestOptions = Omit<RequestInit, 'headers'> & {
  readonly headers?: Readonly<Record<string, string>>;
};

/** Timeout for reads: a connection can hang for hours without failing. */
const READ_TIMEOUT_MS = 10_000;
/** Writes get longer, because one that times out may still have been applied. */
const WRITE_TIMEOUT_MS = 30_000;

/** `path` is relative to the web UI, such as `api/v2/status`. @throws ApiError */
export async function getJson<T>(
  path: string,
  query: Query = {},
  signal?: AbortSignal,
): Promise<T> {
  return JSON.parse(await request(withQuery(path, query), {}, READ_TIMEOUT_MS, signal)) as T;
}

/**
 * A request without a `signal` is treated as a write and gets the longer timeout. @throws ApiError
 */
export async function postJson<T>(path: string, body: unknown, signal?: AbortSignal): Promise<T> {
  const timeoutMs = signal === undefined ? WRITE_TIMEOUT_MS : READ_TIMEOUT_MS;
  const text = await request(path, jsonRequest('POST', body), timeoutMs, signal);
  return (text === '' ? undefined : JSON.parse(text)) as T;
}

/** @throws ApiError */
export async function putJson(path: string, body: unknown): Promise<void> {
  await request(path, jsonRequest('PUT', body), WRITE_TIMEOUT_MS);
}

/** @throws ApiError */
export async function sendDelete(path: string): Promise<void> {
  const headers = { ...authorHeader(), ...hostHeader() };
  await request(path, { method: 'DELETE', headers }, WRITE_TIMEOUT_MS);
}

/** Whether the server may have applied the request although it failed. */
export function isLostResponse(error: unknown): boolean {
  return error instanceof ApiError && error.status === 0;
}

/** Sends an idempotent request once more if its response is lost. */
export function withRetry<T>(send: () => Promise<T>): Promise<T> {
  return send().catch((error: unknown) => {
    if (isLostResponse(error)) return send();
    throw error;
  });
}

/** Whether the server responds with 404. @throws ApiError for any other failure. */
export async function isMissing(path: string, query: Query, signal: AbortSignal): Promise<boolean> {
  try {
    await request(withQuery(path, query), { method: 'HEAD' }, READ_TIMEOUT_MS, signal);
    return false;
  } catch (error) {
    if (error instanceof ApiError && error.status === 404) return true;
    throw error;
  }
}

/**
 * Resolves a path against the web UI's URL, without its `user:password@`. `fetch` rejects such URLs
 * with an error that quotes them, and the browser sends the credentials by itself.
 */
export function absoluteUrl(path: string): string {
  const url = new URL(path, document.baseURI);
  url.username = '';
  url.password = '';
  return url.href;
}

function jsonRequest(method: string, body: unknown): RequestOptions {
  const headers = { 'content-type': 'application/json', ...authorHeader(), ...hostHeader() };
  return { method, headers, body: JSON.stringify(body) };
}

/** Names the user in the audit log of a server without authentication. */
function authorHeader(): Readonly<Record<string, string>> {
  const name = currentPreferences().creator.trim();
  // `encodeURIComponent` throws on a lone surrogate.
  const wellFormed = name.replace(/\p{Surrogate}/gu, '\uFFFD');
  return name === '' ? {} : { 'x-tocsin-author': encodeURIComponent(wellFormed) };
}

/**
 * Names the page's host for the server's CSRF check. On plain HTTP, browsers send no `Sec-Fetch-Site`, and a reverse
 * proxy may replace `Host`. Another origin would need a CORS preflight to send this header.
 */
function hostHeader(): Readonly<Record<string, string>> {
  return window.isSecureContext ? {} : { 'x-forwarded-host': window.location.host };
}

/** Encodes parameters in the given order. Spaces become `%20`, so that `+` is never ambiguous. */
export function queryString(query: Query): string {
  const params = new URLSearchParams();
  for (const [name, value] of Object.entries(query)) {
    if (value === undefined) continue;
    const values = typeof value === 'object' ? value : [String(value)];
    for (const one of values) params.append(name, one);
  }
  return params.toString().replaceAll('+', '%20');
}

function withQuery(path: string, query: Query): string {
  const text = queryString(query);
  return text === '' ? path : `${path}?${text}`;
}

/** Returns the response body. */
async function request(
  path: string,
  init: RequestOptions,
  timeoutMs: number,
  signal?: AbortSignal,
): Promise<string> {
  const controller = new AbortController();
  const timeoutError = new ApiError(0, `no response within ${timeoutMs / 1000} s`);
  const timer = window.setTimeout(() => controller.abort(timeoutError), timeoutMs);
  const cancel = (): void => controller.abort(signal?.reason);
  signal?.addEventListener('abort', cancel);
  try {
    const response = await fetch(absoluteUrl(path), {
      credentials: 'same-origin',
      ...init,
      // Without `accept`, oauth2-proxy starts a sign-in for each poll, which invalidates one in another tab.
      headers: { accept: 'application/json', ...init.headers },
      // Following a redirect to another origin would look like a network failure.
      redirect: 'manual',
      signal: controller.signal,
    });
    // The API does not redirect these requests, but an authenticating proxy does when its session expires.
    if (response.type === 'opaqueredirect')
      throw new ApiError(401, 'request redirected: reload the page to sign in again');
    if (!response.ok) throw new ApiError(response.status, ...(await errorOf(response)));
    // A proxy can respond with a sign-in or maintenance page, and status 200.
    if (isHtml(response))
      throw new ApiError(502, 'unexpected HTML response: check the proxy, or reload the page');
    return await response.text();
  } catch (error) {
    if (error instanceof ApiError || signal?.aborted === true) throw error;
    throw controller.signal.aborted ? timeoutError : new ApiError(0, messageOf(error));
  } finally {
    window.clearTimeout(timer);
    signal?.removeEventListener('abort', cancel);
  }
}

function isHtml({ headers }: Response): boolean {
  return headers.get('content-type')?.includes('html') === true;
}

export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

/** The API returns errors as a JSON string, as `{code, message}` or as plain text. A proxy returns HTML. */
async function errorOf(response: Response): Promise<[string, (ErrorReason | undefined)?]> {
  const status = `HTTP ${response.status} ${response.statusText}`.trim();
  if (isHtml(response)) return [status];
  const text = (await response.text().catch(() => '')).trim();
  try {
    const body = JSON.parse(text) as string | Partial<ErrorResponse> | null;
    if (typeof body === 'string') return [body];
    if (typeof body?.message === 'string') return [body.message, body.reason];
  } catch {
    // Not JSON: use the plain text.
  }
  return [withoutJson(withoutErrorPage(text)).slice(0, 2000) || status];
}
