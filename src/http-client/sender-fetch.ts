import type { HttpSender } from './http-sender.ts';

/** A `fetch` that applies an `http_config`. It supports text and form bodies, and returns the content type and Tocsin's own headers. */
export function senderFetch(sender: HttpSender, maxResponseBytes?: number): typeof fetch {
  return async (target, { method = 'GET', headers, body, signal } = {}) => {
    const response = await sender.send({
      method,
      url: target instanceof Request ? target.url : String(target),
      headers: Object.fromEntries(new Headers(headers)),
      body: typeof body === 'string' || body instanceof URLSearchParams ? body.toString() : '',
      signal: signal ?? new AbortController().signal,
      needsFullBody: true,
      maxResponseBytes,
    });
    return new Response(response.body === '' ? null : response.body, {
      status: response.status,
      headers: Object.entries(response.headers).flatMap(([name, value]) =>
        name === 'content-type' || name.startsWith('x-tocsin-')
          ? [[name, String(value)] as [string, string]]
          : [],
      ),
    });
  };
}
