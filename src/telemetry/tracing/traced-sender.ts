import type { HttpSender } from '../../go/http-client/http-sender.ts';
import { inSpan, type Tracer } from './tracer.ts';

/** Creates a span per request and propagates the trace. Records only the host: URLs can be secret. */
export function tracedSender(tracer: Tracer, sender: HttpSender): HttpSender {
  return {
    send: (request) => {
      const { method, url, headers } = request;
      const host = URL.parse(url)?.hostname ?? '';
      const attributes = { 'http.request.method': method, 'server.address': host };
      return inSpan(
        tracer,
        { name: `HTTP ${method}`, kind: 'client', attributes },
        async (span) => {
          const traced = { ...headers, ...span.headers() };
          const response = await sender.send({ ...request, headers: traced });
          span.set({ 'http.response.status_code': response.status });
          if (response.status >= 400) span.fail('');
          return response;
        },
      );
    },
    redact: (text) => sender.redact(text),
    close: () => sender.close(),
  };
}
