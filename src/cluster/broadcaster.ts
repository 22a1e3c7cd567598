import type { Clock } from '../base/clock.ts';
import type { Logger } from '../base/logger.ts';
import type { ClusterMetrics } from './cluster.metrics.ts';
import type { Membership } from './membership.ts';
import type { RecordState } from './record-state.ts';
import { StateChannel } from './state-channel.ts';
import type { StateExchange } from './state-exchange.ts';

/** Limit of the broadcast queue, enforced every `PRUNE_INTERVAL_MS`. */
const MAX_QUEUED = 4096;
export const PRUNE_INTERVAL_MS = 900_000;

interface BroadcasterOptions {
  readonly self: string;
  readonly membership: Membership;
  readonly exchange: StateExchange;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly metrics: ClusterMetrics;
}

/** Opens broadcast channels in Alertmanager's message format, and limits their shared queue. */
export class Broadcaster {
  readonly #options: BroadcasterOptions;

  constructor(options: BroadcasterOptions) {
    this.#options = options;
  }

  /** Registers replicated state. Returns a function that broadcasts one record. */
  share<T extends object>(state: RecordState<T>): (record: T) => void {
    const { self, membership, exchange, clock, logger, metrics } = this.#options;
    const channel = new StateChannel({
      key: state.key,
      self,
      membership,
      metrics: metrics.channel(state.key),
      clock,
      logger,
    });
    exchange.add(state, channel);
    return (record) => {
      const encoded = state.encodeOne(record);
      if (encoded !== undefined) channel.broadcast(encoded);
    };
  }

  prune(): void {
    const { membership, logger, metrics } = this.#options;
    const { queued } = membership;
    if (queued <= MAX_QUEUED) return;
    logger.warn('dropping messages because too many are queued', {
      current: queued,
      limit: MAX_QUEUED,
    });
    membership.prune(MAX_QUEUED);
    metrics.pruned(queued - MAX_QUEUED);
  }
}
