import type { HttpRequest, HttpResponse, HttpSender } from './http-sender.ts';

type Fetch = typeof fetch;

/** A `fetch` that applies an `http_config`. It supports text and form bodies, and returns the content type and Tocsin's own headers. */
export function senderFetch(sender: HttpSender): Fetch {
  return async (target, init) => {
    const response = await sender.send(requestOf(target, init));
    return responseOf(response.body || null, response);
  };
}

/** Like `senderFetch`, but resolves as soon as a 200 response starts. Read its body at once: there is no backpressure. */
export function streamingFetch(sender: HttpSender, maxResponseBytes: number): Fetch {
  return (target, init) =>
    new Promise((resolve, reject) => {
      let controller: ReadableStreamDefaultController<Uint8Array> | undefined;
      const streamBody: HttpRequest['streamBody'] = (headers) => {
        const body = new ReadableStream<Uint8Array>({
          start: (started) => void (controller = started),
          cancel: () => (controller = undefined),
        });
        resolve(responseOf(body, { status: 200, headers }));
        return (chunk) => controller?.enqueue(chunk);
      };
      sender
        .send({ ...requestOf(target, init), maxResponseBytes, streamBody })
        .then((response) => {
          controller?.close();
          resolve(responseOf(response.body || null, response));
        })
        .catch((error: unknown) => {
          controller?.error(error);
          throw error;
        })
        .catch(reject);
    });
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

function responseOf(
  body: string | ReadableStream<Uint8Array> | null,
  { status, headers }: Pick<HttpResponse, 'status' | 'headers'>,
): Response {
  return new Response(body, {
    status,
    headers: Object.entries(headers).flatMap(([name, value]) =>
      name === 'content-type' || name.startsWith('x-tocsin-')
        ? [[name, String(value)] as [string, string]]
        : [],
    ),
  });
}
