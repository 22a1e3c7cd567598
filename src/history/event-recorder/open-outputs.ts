import { appendFile } from 'node:fs/promises';
import { hostname } from 'node:os';
import type { Clock } from '../../base/clock.ts';
import type { StandardOutput } from '../../base/node/standard-output.ts';
import type { EventRecorderMetrics } from './event-recorder.metrics.ts';
import { LineOutput } from './line-output.ts';
import type { EventOutput } from './output.ts';
import type { OutputProblems } from './output-problems.ts';
import type { KafkaThreadData } from './kafka-messages.ts';
import { KafkaOutput } from './kafka-output.ts';
import { KafkaWorker } from './kafka-worker.ts';
import type { EventKafka, EventRecorderConfig } from './schema.ts';
import { WebhookOutput } from './webhook-output.ts';
import { createHttpSender, type HttpSenderDeps } from '../../go/http-client/create-http-sender.ts';
import { DEFAULT_HTTP_CONFIG } from '../../go/http-client/config/schema.ts';
import { readTlsNow } from '../../go/http-client/transport/tls-material.ts';

export const KAFKA_DEFAULTS = { clientId: 'alertmanager', acks: 'leader', compression: 'none' };

/** Dependencies of the outputs. */
interface OutputDeps {
  readonly clock: Clock;
  readonly output: Pick<StandardOutput, 'written'>;
  readonly http: HttpSenderDeps;
}

/** Returns one opener per configured output. */
export function outputsOf(
  { files, webhooks, kafka, stdout }: EventRecorderConfig,
  { clock, output, http }: OutputDeps,
  shared: { readonly metrics: EventRecorderMetrics; readonly problems: OutputProblems },
): readonly (() => EventOutput)[] {
  const outputCount = webhooks.length + kafka.length;
  return [
    // Reopened for each write, so that log rotation needs no signal.
    ...files.map(
      ({ name, path }) =>
        () =>
          new LineOutput(`file:${name ?? path}`, (lines) => appendFile(path, lines)),
    ),
    ...webhooks.map((webhook) => () => {
      const sender = createHttpSender(webhook.http ?? DEFAULT_HTTP_CONFIG, http);
      return new WebhookOutput(webhook, { clock, sender, outputCount, ...shared });
    }),
    ...kafka.map((config) => () => {
      const client = new KafkaWorker(kafkaData(config, http.readTextNow));
      return new KafkaOutput(config, {
        clock,
        random: http.random,
        client,
        outputCount,
        ...shared,
      });
    }),
    ...stdout.map(
      ({ name }) =>
        () =>
          new LineOutput(name === undefined ? 'stdout' : `stdout:${name}`, output.written),
    ),
  ];
}

const ACKS = { none: 0, leader: 1, all: -1 } as const;

/** Builds the settings of the Kafka thread. @throws HttpError if a certificate cannot be read */
function kafkaData(config: EventKafka, readNow: (path: string) => string): KafkaThreadData {
  const { tls } = config;
  // The thread reads the files itself. Reading them here reports a wrong path when the output is opened.
  if (tls !== undefined) readTlsNow(tls, readNow);
  return {
    brokers: config.brokers,
    topic: config.topic,
    clientId: config.clientId ?? KAFKA_DEFAULTS.clientId,
    key: hostname(),
    isProtobuf: config.format === 'protobuf',
    acks: ACKS[(config.acks ?? KAFKA_DEFAULTS.acks) as keyof typeof ACKS],
    compression: config.compression ?? KAFKA_DEFAULTS.compression,
    tls: tls && { ...tls, key: tls.key?.reveal() },
  };
}
