import { type HttpRequest, HttpResponse } from '@smithy/core/protocols';
import type { Clock } from '../../../base/clock.ts';
import type { HttpSender } from '../../../go/http-client/http-sender.ts';
import { withTimeout } from '../../../base/timeout.ts';

/** Short, because every notification of the integration may be waiting for this request. */
const REQUEST_TIMEOUT_MS = 10_000;

/** Sends the AWS SDK's requests through an `HttpSender`, so that proxy and TLS settings of `http_config` apply. */
export class SdkRequestHandler {
  readonly #sender: HttpSender;
  readonly #clock: Clock;
  readonly #signal: AbortSignal;

  constructor(sender: HttpSender, clock: Clock, signal: AbortSignal) {
    this.#sender = sender;
    this.#clock = clock;
    this.#signal = signal;
  }

  async handle(request: HttpRequest): Promise<{ response: HttpResponse }> {
    const { method } = request;
    const url = urlOf(request);
    // The sender sets these two itself, to the values that were signed.
    const headers = Object.fromEntries(
      Object.entries(request.headers).filter(([name]) => !/^(host|content-length)$/i.test(name)),
    );
    const payload = (request.body ?? '') as string | Uint8Array;
    const body = typeof payload === 'string' ? payload : () => ({ bytes: Buffer.from(payload) });
    const response = await withTimeout(
      this.#clock,
      REQUEST_TIMEOUT_MS,
      'request timeout',
      this.#signal,
      (signal) => this.#sender.send({ method, url, headers, body, signal, needsFullBody: true }),
    );
    return {
      response: new HttpResponse({
        statusCode: response.status,
        headers: Object.fromEntries(
          Object.entries(response.headers).map(([name, value = '']) => [name, String(value)]),
        ),
        body: Buffer.from(response.body),
      }),
    };
  }
}

function urlOf({ protocol, hostname, port, path, query }: HttpRequest): string {
  const url = new URL(`${protocol}//${hostname}${port === undefined ? '' : `:${port}`}${path}`);
  for (const [name, values] of Object.entries(query)) {
    for (const value of [values ?? ''].flat()) url.searchParams.append(name, value);
  }
  return url.href;
}
