import { parseExample, required, type SectionDocs } from '../../base/schema/key-docs.ts';
import { headerDocs, tlsConfigDocs } from '../../go/http-client/config/schema.docs.ts';
import { tracingSchema } from './schema.ts';
import { DEFAULT_TIMEOUT_MS } from './sdk.ts';

const defaults = parseExample(tracingSchema(), { endpoint: 'localhost:4317' });

export const tracingDocs: SectionDocs = {
  intro: `Exports traces over OTLP, for example to the OpenTelemetry Collector, Jaeger or Tempo. Spans cover API requests, flushes,
notification attempts and their outgoing requests, which carry a \`traceparent\` header. \`OTEL_RESOURCE_ATTRIBUTES\` adds resource
attributes, such as \`k8s.pod.name=tocsin-0\`, but does not override \`service.name\`.`,
  keys: {
    endpoint: required(
      'Host and port of the collector, without a scheme. gRPC also accepts `dns:///HOST:PORT`. `HTTPS_PROXY` and `NO_PROXY` apply.',
    ),
    client_type: {
      text: '`grpc`, usually on port 4317, or `http`, usually on port 4318.',
      default: defaults.clientType,
    },
    sampling_fraction: {
      text: "Fraction of new traces to sample, from 0 to 1. Incoming traces follow the caller's sampling decision.",
      default: defaults.samplingFraction,
    },
    insecure: { text: 'Disable TLS.', default: defaults.insecure },
    tls_config: { text: 'TLS settings.', section: tlsConfigDocs },
    headers: {
      text: 'Request headers, by name. Only the first value of each is sent.',
      section: headerDocs,
    },
    compression: '`gzip` to compress requests.',
    timeout: {
      text: 'Timeout for exporting one batch of spans, including retries.',
      default: DEFAULT_TIMEOUT_MS,
    },
  },
};
