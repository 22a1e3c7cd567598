import type { IncomingMessage, ServerResponse } from 'node:http';
import type { Tracing } from './tracing.ts';

/** Records a completed request as a span that continues the client's trace. */
export function traceRequest(
  tracer: Tracing,
  request: IncomingMessage,
  response: ServerResponse,
  respond: () => void,
): void {
  if (!tracer.isOn) {
    respond();
    return;
  }
  const { method = '', url = '' } = request;
  // Acknowledgement links and calendar feed URLs are credentials.
  const path = url
    .replace(/\?.*$/s, '')
    .replace(/\/(ack(?=\/)|calendar(?=\/[0-9a-f]{32})).*$/s, '/$1/{token}');
  const attributes = { 'http.request.method': method, 'url.path': path };
  const { headers: parent } = request;
  tracer.start({ name: `${method} ${path}`, kind: 'server', attributes, parent }, (span) => {
    response.once('close', () => {
      span.set({ 'http.response.status_code': response.statusCode });
      if (response.statusCode >= 500) span.fail('');
      span.end();
    });
    respond();
  });
}
