import {
  type API,
  type Callback,
  compatibilityPartitioner,
  type ConnectionOptions,
  findErrorBy,
  kGetApi,
  NetworkError,
  Producer,
  ProtocolError,
  ResponseError,
  TimeoutError,
} from '@platformatic/kafka';
import { messageOf, stackOf } from '../../base/errors.ts';
import type { KafkaFailure, KafkaRecovery, KafkaReply, KafkaThreadData } from './kafka-messages.ts';

/** The defaults of franz-go, Alertmanager's client, in milliseconds. */
const TIMEOUTS = {
  connectTimeout: 10_000,
  /** How long the leader waits for its replicas. */
  timeout: 10_000,
  requestTimeout: 20_000,
  /** Firewalls forget idle connections, and with `acks: none` nothing would reveal the loss. */
  connectionsMaxIdle: 30_000,
};

export type ProducerSettings = Omit<KafkaThreadData, 'isProtobuf' | 'tls'>;

/** Writes to one topic, one batch at a time. Each call is one attempt; `KafkaOutput` retries. */
export class KafkaProducer {
  readonly #settings: ProducerSettings;
  readonly #connectionOptions: () => ConnectionOptions;
  #client: TolerantProducer | undefined;
  /** The brokers of the last metadata response. They serve as seeds if the configured ones are down. */
  #discovered: readonly string[] = [];
  #restarts = 0;

  /** `connectionOptions` is called again after each failure, so it can pick up a rotated certificate. */
  constructor(settings: ProducerSettings, connectionOptions: () => ConnectionOptions) {
    this.#settings = settings;
    this.#connectionOptions = connectionOptions;
  }

  /** Never rejects. */
  async send(values: readonly Buffer[]): Promise<KafkaReply> {
    const { topic, acks } = this.#settings;
    const key = Buffer.from(this.#settings.key);
    try {
      this.#client ??= this.#open();
      // The client ignores `acks` in its constructor.
      await this.#client.send({ acks, messages: values.map((value) => ({ topic, key, value })) });
      return { kind: 'sent' };
    } catch (error) {
      const recovery = recoveryOf(error);
      if (recovery === 'retry') {
        this.#restarts++;
        this.close();
      }
      return {
        kind: 'failed',
        recovery,
        failure: failureOf(error),
        message: reasonOf(error),
        stack: stackOf(error),
      };
    }
  }

  /** Does not wait, because a connection may be dead. The next `send` reconnects. */
  close(): void {
    this.#client?.close(() => undefined);
    this.#client = undefined;
  }

  #open(): TolerantProducer {
    const { brokers, clientId, compression } = this.#settings;
    // The client asks only the first seed that accepts a connection, even if that one never responds.
    const seeds = [...new Set([...brokers, ...this.#discovered])];
    const first = this.#restarts % seeds.length;
    const client = new TolerantProducer({
      clientId,
      bootstrapBrokers: [...seeds.slice(first), ...seeds.slice(0, first)],
      compression: compression as 'none',
      // Hashes keys as franz-go and the Java client do.
      partitioner: compatibilityPartitioner,
      retries: 0,
      ...TIMEOUTS,
      ...this.#connectionOptions(),
    });
    client.on('client:metadata', (metadata) => {
      this.#discovered = Array.from(metadata.brokers.values(), ({ host, port }) =>
        host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`,
      );
    });
    return client;
  }
}

/** Accepts metadata in which some partitions have no leader. `Producer` would write to none of the topic's partitions. */
class TolerantProducer extends Producer {
  override [kGetApi]<Args extends unknown[], Response>(
    name: string,
    callback: Callback<API<Args, Response>>,
  ): void {
    super[kGetApi]<Args, Response>(name, (error, api) => {
      callback(error, name === 'Metadata' && api ? ignoringPartitionErrors(api) : api);
    });
  }
}

function ignoringPartitionErrors<Args extends unknown[], Response>(
  api: API<Args, Response>,
): API<Args, Response> {
  return new Proxy(api, {
    apply(target, self, args: unknown[]): void {
      const respond = args.pop() as Callback<unknown>;
      const filter: Callback<unknown> = (error, response) => {
        if (error instanceof ResponseError && error.errors.every(isAboutPartition))
          respond(null, error['response']);
        else respond(error, response);
      };
      Reflect.apply(target, self, [...args, filter]);
    },
  });
}

function isAboutPartition(error: ProtocolError): boolean {
  return String(error['path']).includes('/partitions/');
}

function recoveryOf(error: unknown): KafkaRecovery {
  if (findErrorBy(error as Error, 'apiId', 'MESSAGE_TOO_LARGE') !== null) return 'split';
  return isRetriable(error) ? 'retry' : 'drop';
}

/**
 * The outermost `canRetry` flag decides: a retriable connection error can have a cause that is flagged as permanent,
 * such as a reset during the TLS handshake. Errors without a flag, such as an unreadable file, are not about the events.
 */
function isRetriable(error: unknown): boolean {
  if (isUnknownTopic(error)) return true;
  const { canRetry } = error as { canRetry?: boolean };
  const causes = causesOf(error);
  return canRetry ?? (causes.length === 0 || causes.some(isRetriable));
}

/** The client replaces the retriable UNKNOWN_TOPIC_OR_PARTITION with a permanent error that has only this message. */
function isUnknownTopic(error: unknown): boolean {
  return messageOf(error).startsWith('Unknown topic ');
}

/** By class, because the client gives timeouts the code of network errors. */
function failureOf(error: unknown): KafkaFailure {
  if (error instanceof TimeoutError) return 'timeout';
  if (error instanceof NetworkError) return 'network';
  if (error instanceof ProtocolError || isUnknownTopic(error)) return 'broker';
  const [cause] = causesOf(error);
  return cause === undefined ? 'unknown' : failureOf(cause);
}

/** The messages of the root causes. The top-level error only says that all attempts failed. */
function reasonOf(error: unknown): string {
  const causes = causesOf(error);
  return causes.length === 0 ? messageOf(error) : [...new Set(causes.map(reasonOf))].join('; ');
}

function causesOf(error: unknown): readonly unknown[] {
  const { errors = [], cause } = error as { errors?: readonly unknown[]; cause?: unknown };
  return cause === undefined ? errors : [...errors, cause];
}
