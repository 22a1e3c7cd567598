import type { Clock } from '../base/clock.ts';
import type { Endpoint } from '../base/endpoint.ts';
import type { Logger } from '../base/logger.ts';
import type { ChannelMetrics } from './cluster.metrics.ts';
import type { ClusterMember, Membership } from './membership.ts';
import { encodePart } from './part.ts';

/** Half of memberlist's packet size. Larger messages are sent on streams. */
const MAX_GOSSIP_BYTES = 700;
/** Limit of the queue of oversized messages. */
const MAX_QUEUED = 200;

/** Oversized data is not relayed: its origin sends it to every member on a stream. */
export function isOversize(data: Uint8Array): boolean {
  return data.length > MAX_GOSSIP_BYTES;
}

export interface StateChannelOptions {
  readonly key: string;
  readonly self: string;
  readonly membership: Pick<Membership, 'broadcast' | 'members' | 'sendReliable'>;
  readonly metrics: ChannelMetrics;
  readonly clock: Pick<Clock, 'monotonic'>;
  readonly logger: Logger;
}

/** Broadcasts the changes of one state key: small ones by gossip, oversized ones on a stream to each member. */
export class StateChannel {
  readonly #options: StateChannelOptions;
  readonly #queue: Uint8Array[] = [];
  #isDraining = false;

  constructor(options: StateChannelOptions) {
    this.#options = options;
  }

  /** Whether no oversized message is queued or in flight. */
  get idle(): boolean {
    return !this.#isDraining;
  }

  /** Sends a change to every member except `receivedFrom`. */
  broadcast(data: Uint8Array, receivedFrom?: Endpoint): void {
    const { key, membership, metrics, logger } = this.#options;
    const part = encodePart({ key, data });
    if (!isOversize(part)) {
      membership.broadcast(part, receivedFrom);
    } else if (this.#queue.length < MAX_QUEUED) {
      this.#queue.push(part);
      if (!this.#isDraining) void this.#drain();
    } else {
      metrics.dropped();
      logger.debug('oversized gossip channel full', { key });
    }
  }

  /** Sends one message at a time, to limit the number of open streams. */
  async #drain(): Promise<void> {
    this.#isDraining = true;
    for (let part = this.#queue.shift(); part !== undefined; part = this.#queue.shift()) {
      await this.#sendToAll(part);
    }
    this.#isDraining = false;
  }

  async #sendToAll(part: Uint8Array): Promise<void> {
    const { membership, self } = this.#options;
    const others = membership.members().filter(({ name }) => name !== self);
    await Promise.all(others.map((member) => this.#send(member, part)));
  }

  async #send(member: ClusterMember, part: Uint8Array): Promise<void> {
    const { key, membership, metrics, clock, logger } = this.#options;
    metrics.sent();
    const begin = clock.monotonic();
    try {
      await membership.sendReliable(member, part);
      metrics.took((clock.monotonic() - begin) / 1000);
    } catch (error) {
      metrics.failed();
      logger.debug('failed to send reliable', { key, peer: member.name, err: error });
    }
  }
}
