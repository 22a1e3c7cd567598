import { formatPromDuration } from '../../base/duration.ts';
import type {
  EventKafka,
  EventRecorderConfig,
  EventWebhook,
} from '../../history/event-recorder/schema.ts';
import type { TracingConfig } from '../../telemetry/tracing/schema.ts';
import type { Printable } from '../../go/yaml/print.ts';
import {
  nonEmptyText,
  nonZeroFloat,
  list,
  map,
  nonZero,
  secret,
  text,
  texts,
  verbatim,
  whenTrue,
} from './build.ts';
import { headers, http, tls } from './http.ts';

export function tracing(config: TracingConfig): Printable {
  return map([
    ['client_type', text(config.clientType)],
    ['endpoint', text(config.endpoint)],
    ['sampling_fraction', nonZeroFloat(config.samplingFraction)],
    ['insecure', whenTrue(config.insecure)],
    ['tls_config', config.tls && tls(config.tls)],
    ['headers', config.headers && (headers(config.headers) ?? map([]))],
    ['compression', nonEmptyText(config.compression)],
    ['timeout', duration(config.timeoutMs)],
  ]);
}

/** Omitted if there are no outputs. */
export function eventRecorder(config: EventRecorderConfig): Printable | undefined {
  const printed = map([
    [
      'file_outputs',
      list(config.files, ({ name, path }) =>
        map([
          ['name', nonEmptyText(name)],
          ['path', text(path)],
        ]),
      ),
    ],
    ['webhook_outputs', list(config.webhooks, webhook)],
    ['kafka_outputs', list(config.kafka, kafka)],
    ['stdout_outputs', list(config.stdout, ({ name }) => map([['name', nonEmptyText(name)]]))],
  ]);
  return printed.kind === 'map' && printed.entries.length === 0 ? undefined : printed;
}

function webhook(output: EventWebhook): Printable {
  return map([
    ['name', nonEmptyText(output.name)],
    ['url', secret(output.url) ?? verbatim(null)],
    ['http_config', output.http && http(output.http)],
    ['timeout', duration(output.timeoutMs)],
    ['workers', nonZero(output.workers)],
    ['max_retries', nonZero(output.maxRetries)],
    ['retry_backoff', duration(output.retryBackoffMs)],
    ['batch', whenTrue(output.batch)],
    ['batch_max_events', nonZero(output.batchMaxEvents)],
    ['batch_max_bytes', nonZero(output.batchMaxBytes)],
    ['batch_flush_interval', duration(output.batchFlushIntervalMs)],
  ]);
}

function kafka(output: EventKafka): Printable {
  return map([
    ['name', nonEmptyText(output.name)],
    ['brokers', texts(output.brokers) ?? { kind: 'list', items: [] }],
    ['topic', text(output.topic)],
    ['client_id', nonEmptyText(output.clientId)],
    ['format', nonEmptyText(output.format)],
    ['acks', nonEmptyText(output.acks)],
    ['compression', nonEmptyText(output.compression)],
    ['buffer_size', nonZero(output.bufferSize)],
    ['tls_config', output.tls && tls(output.tls)],
  ]);
}

function duration(ms: number): Printable | undefined {
  return ms === 0 ? undefined : text(formatPromDuration(ms));
}
