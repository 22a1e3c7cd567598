import type { HttpRequest, HttpResponse, HttpSender } from './http-sender.ts';

type Fetch = typeof globalThis.fetch;

/** A `fetch` that applies an `http_config`. It supports text and form bodies, and returns no header but the content type. */
export function senderFetch(sender: HttpSender): Fetch {
  return async (target, init) => responseOf(await sender.send(requestOf(target, init)));
}

function requestOf(
  target: Parameters<Fetch>[0],
  { method = 'GET', headers, body, signal }: RequestInit = {},
): HttpRequest {
  return {
    method,
    url: target instanceof Request ? target.url : String(target),
    headers: Object.fromEntries(new Headers(headers)),
    body: typeof body === 'string' || body instanceof URLSearchParams ? body.toString() : '',
    signal: signal ?? new AbortController().signal,
    needsFullBody: true,
  };
}

function responseOf({ status, headers, body }: HttpResponse): Response {
  return new Response(body || null, {
    status,
    headers: Object.entries(headers).flatMap(([name, value]) =>
      name === 'content-type' ? [[name, String(value)] as [string, string]] : [],
    ),
  });
}
