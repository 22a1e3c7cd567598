import type { HttpConfig } from '../../src/go/http-client/config/schema.ts';
import {
  contentOf,
  type HttpRequest,
  type HttpResponse,
  type HttpSender,
} from '../../src/go/http-client/http-sender.ts';
import type { Service, ServiceResponse } from '../../src/receivers/testing/service.ts';

/** Intercepts a request. It can skip the service, change the response, or throw a network error. */
export type Fault = (
  request: HttpRequest,
  respond: () => ServiceResponse,
) => Promise<ServiceResponse>;

/** A sender connected to an in-memory service. */
export function memorySender(
  service: Service,
  { authorization }: HttpConfig,
  fault: Fault = (_request, respond) => Promise.resolve(respond()),
): HttpSender {
  const credentials = authorization?.credentials?.reveal();
  const own: Readonly<Record<string, string>> =
    credentials === undefined
      ? {}
      : { authorization: `${authorization?.type ?? 'Bearer'} ${credentials}` };
  return {
    send: async (request: HttpRequest): Promise<HttpResponse> => {
      const { method, url, headers, body, signal } = request;
      signal.throwIfAborted();
      const content = contentOf(body);
      const lowerCase = Object.entries({ ...headers, ...content.headers }).map(([name, value]) => [
        name.toLowerCase(),
        value,
      ]);
      const respond = (): ServiceResponse =>
        service.respond({
          method,
          url: new URL(url),
          headers: { ...own, ...(Object.fromEntries(lowerCase) as Record<string, string>) },
          body: content.bytes.toString(),
        });
      return { headers: {}, ...(await fault(request, respond)) };
    },
    redact: (text) => text,
    close: () => Promise.resolve(),
  };
}
