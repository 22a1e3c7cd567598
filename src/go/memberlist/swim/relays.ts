import type { IndirectPing, PacketMessage, Ping } from '../wire/messages.ts';
import type { Endpoint } from '../../../base/endpoint.ts';
import type { Broadcasts } from './broadcasts.ts';
import type { Effects } from './effects.ts';
import type { SwimOptions } from './options.ts';
import type { Sequence } from './sequence.ts';

/** A ping sent on behalf of another member. */
interface Relay {
  readonly to: Endpoint;
  /** Sequence number of the requester. */
  readonly seqNo: number;
  readonly nack: boolean;
  readonly deadline: number;
}

export interface RelayDeps {
  readonly options: SwimOptions;
  readonly broadcasts: Broadcasts;
  readonly sequence: Sequence;
  readonly effects: Effects;
}

/** Acknowledges pings and performs indirect pings for other members. */
export class Relays {
  readonly #deps: RelayDeps;
  /** Keyed by our sequence number. All have the same timeout, so insertion order is deadline order. */
  readonly #pending = new Map<number, Relay>();

  constructor(deps: RelayDeps) {
    this.#deps = deps;
  }

  /** Earliest deadline. */
  get due(): number {
    for (const { deadline } of this.#pending.values()) return deadline;
    return Infinity;
  }

  acknowledge(ping: Ping, from: Endpoint): void {
    const { name } = this.#deps.options;
    if (ping.node !== '' && ping.node !== name) return;
    const ack = { kind: 'ack', seqNo: ping.seqNo, payload: EMPTY } as const;
    this.#send(replyAddress(ping, from), ack);
  }

  /** Performs an indirect ping, unless `maxPendingRelays` is reached. */
  relay(request: IndirectPing, from: Endpoint, now: number): void {
    const { options, sequence } = this.#deps;
    if (this.#pending.size >= options.maxPendingRelays) return;
    const seqNo = sequence.next();
    this.#pending.set(seqNo, {
      to: replyAddress(request, from),
      seqNo: request.seqNo,
      nack: request.nack,
      deadline: now + options.probeTimeoutMs,
    });
    const source = { ...options.endpoint, node: options.name };
    const { host, port } = request.target;
    const target = { host, port: port === 0 ? options.bindPort : port };
    this.#send(target, { kind: 'ping', seqNo, node: request.node, source });
  }

  /** Forwards the target's ack to the requester. */
  ack(seqNo: number): void {
    const relay = this.#pending.get(seqNo);
    if (relay === undefined) return;
    this.#pending.delete(seqNo);
    this.#send(relay.to, { kind: 'ack', seqNo: relay.seqNo, payload: EMPTY });
  }

  /** Sends a nack for each timed-out ping, if one was requested. */
  expire(now: number): void {
    for (const [seqNo, relay] of this.#pending) {
      if (relay.deadline > now) return;
      this.#pending.delete(seqNo);
      if (relay.nack) this.#send(relay.to, { kind: 'nack', seqNo: relay.seqNo });
    }
  }

  #send(to: Endpoint, message: PacketMessage): void {
    const parts = this.#deps.broadcasts.piggyback(message, to);
    this.#deps.effects.push({ kind: 'send', to, parts, crc: false });
  }
}

const EMPTY = new Uint8Array();

/** The source named in the ping, or else the sender of the packet. */
function replyAddress({ source }: Ping | IndirectPing, from: Endpoint): Endpoint {
  if (source === undefined || source.host === '' || source.port === 0) return from;
  return { host: source.host, port: source.port };
}
