import { promDuration, secretUrl } from '../../base/schema/formats.ts';
import {
  bool,
  nonEmptyText,
  integer,
  list,
  object,
  text,
  transform,
} from '../../base/schema/schema.ts';
import type { Report, Schema } from '../../base/schema/schema.ts';
import { SECRET_TOKEN } from '../../base/secret.ts';
import type { Secret } from '../../base/secret.ts';
import { httpConfig, joinHttpPaths } from '../../go/http-client/config/http-config-schema.ts';
import type { HttpConfig, TlsConfig } from '../../go/http-client/config/schema.ts';
import { joinTlsPaths, tlsConfig } from '../../go/http-client/config/tls-schema.ts';

export interface NamedOutput {
  /** Replaces the destination in metrics and logs. Alertmanager requires it. */
  readonly name?: string | undefined;
}

interface EventFile extends NamedOutput {
  readonly path: string;
}

/** A webhook output. Zero values select the defaults. */
export interface EventWebhook extends NamedOutput {
  readonly url: Secret | undefined;
  readonly http: HttpConfig | undefined;
  readonly timeoutMs: number;
  readonly workers: number;
  readonly maxRetries: number;
  readonly retryBackoffMs: number;
  readonly batch: boolean;
  readonly batchMaxEvents: number;
  readonly batchMaxBytes: number;
  readonly batchFlushIntervalMs: number;
}

/** A Kafka output. Undefined values select the defaults. */
export interface EventKafka extends NamedOutput {
  readonly brokers: readonly string[];
  readonly topic: string;
  readonly clientId: string | undefined;
  readonly format: string;
  readonly acks: string | undefined;
  readonly compression: string | undefined;
  readonly bufferSize: number;
  readonly tls: TlsConfig | undefined;
}

/** The `event_recorder` section, which takes effect only with its feature flag. */
export interface EventRecorderConfig {
  readonly files: readonly EventFile[];
  readonly webhooks: readonly EventWebhook[];
  readonly kafka: readonly EventKafka[];
  readonly stdout: readonly NamedOutput[];
}

export function eventRecorderSchema(): Schema<EventRecorderConfig | undefined> {
  const fields = object({
    file_outputs: list(fileOutput()),
    webhook_outputs: list(webhookOutput()),
    kafka_outputs: list(kafkaOutput()),
    stdout_outputs: list(
      transform(object({ name: nonEmptyText() }), (given) => ({ name: given?.name })),
    ),
  });
  return transform(fields, (given, report) => {
    if (given === undefined) return undefined;
    for (const [key, outputs] of Object.entries(given))
      checkUniqueNames(key, outputs ?? [], report);
    return {
      files: given.file_outputs ?? [],
      webhooks: given.webhook_outputs ?? [],
      kafka: given.kafka_outputs ?? [],
      stdout: given.stdout_outputs ?? [],
    };
  });
}

function checkUniqueNames(key: string, outputs: readonly NamedOutput[], report: Report): void {
  for (const [index, { name }] of outputs.entries()) {
    if (name === undefined || outputs.findIndex((each) => each.name === name) === index) continue;
    const path = [key, index, 'name'];
    report(`output name ${JSON.stringify(name)} is not unique`, { code: 'duplicate_name', path });
  }
}

/** Resolves file paths against the directory of the configuration file. */
export function joinRecorderPaths(
  recorder: EventRecorderConfig,
  join: (path: string) => string,
): EventRecorderConfig {
  return {
    ...recorder,
    files: recorder.files.map((output) => ({ ...output, path: join(output.path) })),
    webhooks: recorder.webhooks.map((output) => ({
      ...output,
      http: output.http && joinHttpPaths(output.http, join),
    })),
    kafka: recorder.kafka.map((output) => ({
      ...output,
      tls: output.tls && joinTlsPaths(output.tls, join),
    })),
  };
}

function fileOutput(): Schema<EventFile> {
  return transform(object({ name: nonEmptyText(), path: nonEmptyText() }), (given, report) => {
    if (given !== undefined && given.path === undefined) {
      report('event_recorder file output requires a path');
    }
    return { name: given?.name, path: given?.path ?? '' };
  });
}

function webhookOutput(): Schema<EventWebhook> {
  const fields = object({
    name: nonEmptyText(),
    url: secretUrl(),
    http_config: httpConfig(),
    timeout: promDuration(),
    workers: integer({ kind: 'int' }),
    max_retries: integer({ kind: 'int' }),
    retry_backoff: promDuration(),
    batch: bool(),
    batch_max_events: integer({ kind: 'int' }),
    batch_max_bytes: integer({ kind: 'int' }),
    batch_flush_interval: promDuration(),
  });
  return transform(fields, (given, report) => {
    const output = {
      name: given?.name,
      url: given?.url,
      http: given?.http_config,
      timeoutMs: given?.timeout ?? 0,
      workers: given?.workers ?? 0,
      maxRetries: given?.max_retries ?? 0,
      retryBackoffMs: given?.retry_backoff ?? 0,
      batch: given?.batch ?? false,
      batchMaxEvents: given?.batch_max_events ?? 0,
      batchMaxBytes: given?.batch_max_bytes ?? 0,
      batchFlushIntervalMs: given?.batch_flush_interval ?? 0,
    };
    if (given === undefined) return output;
    if (given.url === undefined) report('event_recorder webhook output requires a url');
    if (given.url?.reveal() === SECRET_TOKEN) {
      report('event_recorder webhook output requires an absolute http(s) url', { path: ['url'] });
    }
    const sizes = [output.batchMaxEvents, output.batchMaxBytes, output.batchFlushIntervalMs];
    if (sizes.some((size) => size < 0)) {
      report('event_recorder webhook batch settings cannot be negative');
    }
    if (!output.batch && sizes.some((size) => size !== 0)) {
      report('event_recorder webhook batch settings require batch: true');
    }
    return output;
  });
}

const ACKS = ['none', 'leader', 'all'];
const COMPRESSIONS = ['none', 'gzip', 'snappy', 'lz4', 'zstd'];
const FORMATS = ['json', 'protobuf'];

function kafkaOutput(): Schema<EventKafka> {
  const fields = object({
    name: nonEmptyText(),
    brokers: list(text()),
    topic: nonEmptyText(),
    client_id: nonEmptyText(),
    format: nonEmptyText(),
    acks: nonEmptyText(),
    compression: nonEmptyText(),
    buffer_size: integer({ kind: 'int' }),
    tls_config: tlsConfig(),
  });
  return transform(fields, (given, report) => {
    const output = {
      name: given?.name,
      brokers: given?.brokers ?? [],
      topic: given?.topic ?? '',
      clientId: given?.client_id,
      format: given?.format ?? 'json',
      acks: given?.acks,
      compression: given?.compression,
      bufferSize: given?.buffer_size ?? 0,
      tls: given?.tls_config,
    };
    if (given === undefined) return output;
    const reject = (what: string): void => report(`event_recorder kafka: ${what}`);
    if (output.brokers.length === 0) reject('at least one broker is required');
    if (output.brokers.includes('')) reject('broker entries must be non-empty');
    const unknown = (word: string | undefined, known: readonly string[]): boolean =>
      word !== undefined && !known.includes(word);
    if (unknown(output.acks, ACKS)) {
      reject(`unknown acks "${output.acks ?? ''}", must be "none", "leader", or "all"`);
    }
    if (unknown(output.compression, COMPRESSIONS)) {
      reject(`unknown compression "${output.compression ?? ''}"`);
    }
    if (unknown(output.format, FORMATS)) {
      reject(`unknown format "${output.format}", must be "json" or "protobuf"`);
    }
    if (given.topic === undefined) report('event_recorder kafka output requires a topic');
    return output;
  });
}
