import type { TlsConfig } from '../../go/http-client/config/schema.ts';

/** Settings of the Kafka thread. Must survive structured cloning. */
export interface KafkaThreadData {
  readonly brokers: readonly string[];
  readonly topic: string;
  readonly clientId: string;
  /** The key of every message. */
  readonly key: string;
  readonly isProtobuf: boolean;
  /** 0: none, 1: the leader, -1: all replicas. */
  readonly acks: 0 | 1 | -1;
  readonly compression: string;
  /** Undefined if TLS is disabled. */
  readonly tls: KafkaTls | undefined;
}

/** An inline key is revealed, because a `Secret` cannot be cloned. */
export type KafkaTls = Omit<TlsConfig, 'key'> & { readonly key?: string | undefined };

/** Events to be sent. */
export interface KafkaRequest {
  readonly events: readonly string[];
}

/** Failure category, used as a metric label. */
export type KafkaFailure = 'timeout' | 'network' | 'broker' | 'unknown';

/** What to do with a batch that failed. `split` means that it exceeded the topic's size limit. */
export type KafkaRecovery = 'retry' | 'split' | 'drop';

/** Result of a request. */
export type KafkaReply =
  | { readonly kind: 'sent' }
  | {
      readonly kind: 'failed';
      readonly recovery: KafkaRecovery;
      readonly failure: KafkaFailure;
      readonly message: string;
      readonly stack?: string | undefined;
    };
