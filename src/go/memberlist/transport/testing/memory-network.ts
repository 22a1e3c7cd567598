import { type Endpoint, formatEndpoint } from '../../../../base/endpoint.ts';
import type { Clock } from '../../../../base/clock.ts';
import type { Random } from '../../../../base/random.ts';
import type { StreamMessage } from '../../wire/messages.ts';
import { transportError, type TransportErrorCode } from '../transport-error.ts';
import type { Transport, TransportHandler } from '../transport.ts';

/** First TCP retransmission timeout. Each further one doubles. */
const RETRANSMIT_MS = 200;

/** Network conditions in one direction between two endpoints. */
export interface LinkConditions {
  /** Nothing arrives. */
  readonly cut: boolean;
  /** Fraction of packets that are lost. A stream is delayed instead. */
  readonly loss: number;
  /** Fraction of packets that arrive twice, with independent delays. */
  readonly duplication: number;
  /** Fraction of packets delayed by twice the maximum, so that later ones overtake them. */
  readonly reordering: number;
  /** Latency range, sampled uniformly. */
  readonly delayMs: readonly [min: number, max: number];
}

export const PERFECT_LINK: LinkConditions = {
  cut: false,
  loss: 0,
  duplication: 0,
  reordering: 0,
  delayMs: [0.1, 0.5],
};

/** Traffic counters. */
export interface NetworkCounts {
  sent: number;
  bytes: number;
  cut: number;
  lost: number;
  duplicated: number;
  reordered: number;
  streams: number;
}

/** In-memory network. It uses only the given `Random` and `Clock`, in call order, so that runs are reproducible. */
export class MemoryNetwork {
  readonly #clock: Clock;
  readonly #random: Random;
  readonly #members = new Map<string, MemoryTransport>();
  readonly counts: NetworkCounts = {
    sent: 0,
    bytes: 0,
    cut: 0,
    lost: 0,
    duplicated: 0,
    reordered: 0,
    streams: 0,
  };
  /** Called on departure and on arrival of every packet and stream segment. Replace it to inject faults. */
  link: (from: Endpoint, to: Endpoint) => LinkConditions = () => PERFECT_LINK;

  constructor({ clock, random }: { readonly clock: Clock; readonly random: Random }) {
    this.#clock = clock;
    this.#random = random;
  }

  /** Binds an endpoint, which must not be in use. */
  transport(bound: Endpoint): Transport {
    const key = formatEndpoint(bound);
    if (this.#members.has(key)) throw transportError('gossip-busy', `${key} is already bound`);
    const transport = new MemoryTransport(bound, {
      clock: this.#clock,
      send: (to, bytes) => this.#send(bound, to, bytes),
      travel: (from, to, arrive) => this.#travel(from, to, arrive),
      opened: () => {
        this.counts.streams++;
      },
      memberAt: (endpoint) => this.#members.get(formatEndpoint(endpoint)),
      closed: () => {
        if (this.#members.get(key) === transport) this.#members.delete(key);
      },
    });
    this.#members.set(key, transport);
    return transport;
  }

  #send(from: Endpoint, to: Endpoint, bytes: Uint8Array): void {
    const { counts } = this;
    const link = this.link(from, to);
    counts.sent++;
    counts.bytes += bytes.length;
    if (link.cut) counts.cut++;
    else if (this.#chance(link.loss)) counts.lost++;
    else {
      const copies = this.#chance(link.duplication) ? 2 : 1;
      counts.duplicated += copies - 1;
      for (let i = 0; i < copies; i++) this.#deliver(link, from, to, bytes.slice());
    }
  }

  #deliver(link: LinkConditions, from: Endpoint, to: Endpoint, bytes: Uint8Array): void {
    let delayMs = this.#delay(link);
    if (this.#chance(link.reordering)) {
      this.counts.reordered++;
      delayMs += 2 * link.delayMs[1];
    }
    this.#clock.after(delayMs, () => {
      // A cut also drops packets in flight.
      if (this.link(from, to).cut) this.counts.cut++;
      else this.#members.get(formatEndpoint(to))?.handler?.packet(bytes, from);
    });
  }

  /** Sends one stream segment, retransmitting with backoff on loss. It never arrives if the link is cut. */
  #travel(from: Endpoint, to: Endpoint, arrive: () => void): void {
    const link = this.link(from, to);
    let delayMs = this.#delay(link);
    if (link.loss >= 1) return;
    for (let wait = RETRANSMIT_MS; this.#chance(link.loss); wait *= 2) delayMs += wait;
    this.#clock.after(delayMs, () => {
      if (!this.link(from, to).cut) arrive();
    });
  }

  #delay({ delayMs: [min, max] }: LinkConditions): number {
    return min + (max > min ? this.#random.next() * (max - min) : 0);
  }

  /** Draws no random number for a probability of 0, so that a fault-free network consumes none. */
  #chance(probability: number): boolean {
    return probability > 0 && this.#random.next() < probability;
  }
}

interface Network {
  readonly clock: Clock;
  send(to: Endpoint, bytes: Uint8Array): void;
  travel(from: Endpoint, to: Endpoint, arrive: () => void): void;
  opened(): void;
  memberAt(endpoint: Endpoint): MemoryTransport | undefined;
  closed(): void;
}

class MemoryTransport implements Transport {
  readonly bound: Endpoint;
  readonly #network: Network;
  readonly #open = new Set<(code: TransportErrorCode) => void>();
  handler: TransportHandler | undefined;
  #closed = false;

  constructor(bound: Endpoint, network: Network) {
    this.bound = bound;
    this.#network = network;
  }

  start(handler: TransportHandler): void {
    this.handler = handler;
  }

  send(to: Endpoint, bytes: Uint8Array): void {
    if (!this.#closed) this.#network.send(to, bytes);
  }

  request(
    to: Endpoint,
    message: StreamMessage,
    timeoutMs: number,
  ): Promise<StreamMessage | undefined> {
    return new Promise((resolve, reject) => {
      const finish = (act: () => void): void => {
        if (!this.#open.delete(fail)) return;
        timer.cancel();
        act();
      };
      const fail = (code: TransportErrorCode): void =>
        finish(() =>
          reject(transportError(code, `${message.kind} to ${formatEndpoint(to)}: ${code}`)),
        );
      const timer = this.#network.clock.after(timeoutMs, () => fail('gossip-timeout'));
      this.#open.add(fail);
      const succeed = (response?: StreamMessage): void => finish(() => resolve(response));
      if (this.#closed) fail('gossip-closed');
      else this.#exchange(to, message, { resolve: succeed, fail });
    });
  }

  /** One round trip to connect, and one for the request. */
  #exchange(to: Endpoint, message: StreamMessage, exchange: Exchange): void {
    const network = this.#network;
    const there = (arrive: () => void): void => network.travel(this.bound, to, arrive);
    const back = (arrive: () => void): void => network.travel(to, this.bound, arrive);
    network.opened();
    there(() => {
      const acceptor = network.memberAt(to);
      back(() => {
        if (acceptor === undefined) exchange.fail('gossip-unreachable');
        else
          there(() => {
            const handler = network.memberAt(to) === acceptor ? acceptor.handler : undefined;
            const isListening = handler !== undefined;
            void Promise.resolve(handler?.request(message, this.bound)).then((response) =>
              back(() => finishExchange(message, { isListening, response }, exchange)),
            );
          });
      });
    });
  }

  async close(): Promise<void> {
    this.#closed = true;
    this.handler = undefined;
    this.#network.closed();
    for (const fail of [...this.#open]) fail('gossip-closed');
  }
}

interface Exchange {
  readonly resolve: (response?: StreamMessage) => void;
  readonly fail: (code: TransportErrorCode) => void;
}

function finishExchange(
  message: StreamMessage,
  {
    isListening,
    response,
  }: { readonly isListening: boolean; readonly response: StreamMessage | undefined },
  { resolve, fail }: Exchange,
): void {
  if (response === undefined && (!isListening || message.kind !== 'user'))
    fail('gossip-broken-off');
  else resolve(response);
}
