import { parseExample, required, type SectionDocs } from '../../base/schema/key-docs.ts';
import { httpConfigDocs, tlsConfigDocs } from '../../go/http-client/config/schema.docs.ts';
import { DEFAULT_BUFFER_SIZE } from './kafka-output.ts';
import { KAFKA_DEFAULTS } from './open-outputs.ts';
import { eventRecorderSchema } from './schema.ts';
import { WEBHOOK_DEFAULTS } from './webhook-output.ts';

const NAME =
  'Identifies the output in metrics and logs, instead of its destination. Alertmanager requires it.';

const webhookDocs: SectionDocs = {
  keys: {
    name: NAME,
    url: required('Endpoint that events are posted to.'),
    http_config: { text: 'HTTP client settings.', section: httpConfigDocs },
    timeout: { text: 'Timeout of one request.', default: WEBHOOK_DEFAULTS.timeoutMs },
    workers: { text: 'Number of concurrent requests.', default: WEBHOOK_DEFAULTS.workers },
    max_retries: {
      text: 'Number of delivery attempts before the events are dropped.',
      default: WEBHOOK_DEFAULTS.maxRetries,
    },
    retry_backoff: {
      text: 'Delay before the first retry. Later delays increase exponentially.',
      default: WEBHOOK_DEFAULTS.retryBackoffMs,
    },
    batch:
      'Send events as JSON arrays instead of one per request. Required for the `batch_*` keys.',
    batch_max_events: {
      text: 'Maximum number of events in a batch.',
      default: WEBHOOK_DEFAULTS.batchMaxEvents,
    },
    batch_max_bytes: {
      text: 'Maximum size of a batch in bytes.',
      default: WEBHOOK_DEFAULTS.batchMaxBytes,
    },
    batch_flush_interval: {
      text: 'How long an incomplete batch waits for more events.',
      default: WEBHOOK_DEFAULTS.batchFlushIntervalMs,
    },
  },
};

const { kafka } = parseExample(eventRecorderSchema(), {
  kafka_outputs: [{ brokers: ['localhost:9092'], topic: 'events' }],
});

const kafkaDocs: SectionDocs = {
  keys: {
    name: NAME,
    brokers: required('Bootstrap brokers, as `host:port`.'),
    topic: required('Topic to produce to.'),
    client_id: { text: 'Kafka client ID.', default: KAFKA_DEFAULTS.clientId },
    format: { text: 'Event encoding: `json` or `protobuf`.', default: kafka[0]?.format },
    acks: {
      text: 'Which brokers must confirm a write: `none`, `leader` or `all`.',
      default: KAFKA_DEFAULTS.acks,
    },
    compression: {
      text: '`none`, `gzip`, `snappy`, `lz4` or `zstd`.',
      default: KAFKA_DEFAULTS.compression,
    },
    buffer_size: {
      text: 'Number of events to queue, in addition to a fixed 10,000. Further events are dropped.',
      default: DEFAULT_BUFFER_SIZE,
    },
    tls_config: { text: 'Connect with TLS, using these settings.', section: tlsConfigDocs },
  },
};

export const eventRecorderDocs: SectionDocs = {
  keys: {
    file_outputs: {
      text: 'Append events to files, one JSON object per line.',
      section: { keys: { name: NAME, path: required('File to append to.') } },
    },
    stdout_outputs: {
      text: 'Write events to standard output. Enable it with `[{ name: stdout }]`.',
      section: { keys: { name: NAME } },
    },
    webhook_outputs: { text: 'Post events to HTTP endpoints.', section: webhookDocs },
    kafka_outputs: { text: 'Produce events to Kafka topics.', section: kafkaDocs },
  },
};
