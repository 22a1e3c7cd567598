import { formatAddress } from './address.ts';
import { MESSAGE_TYPE } from './message-types.ts';
import type { Ack, Alive, Dead, PacketMessage, Ping, PingSource, Suspect } from './messages.ts';
import type { Endpoint } from '../../../base/endpoint.ts';
import { MsgpackReader } from './msgpack-reader.ts';
import { STRUCTS } from './structs.ts';
import { wireError } from './wire-error.ts';

/**
 * Decodes one unwrapped message, starting at its type byte. A user message is a view of `bytes`. Throws a CodedError
 * on malformed input.
 */
export function readMessage(bytes: Uint8Array): PacketMessage {
  const reader = new MsgpackReader(bytes, 1);
  switch (bytes[0]) {
    case MESSAGE_TYPE.ping:
      return readPing(reader);
    case MESSAGE_TYPE.indirectPing: {
      const { SeqNo, Node, Nack, Target, Port, ...source } = reader.struct(STRUCTS.indirectPing);
      const target = endpoint(Target, Port);
      return {
        kind: 'indirect ping',
        seqNo: SeqNo,
        target,
        node: Node,
        nack: Nack,
        source: sourceOf(source),
      };
    }
    case MESSAGE_TYPE.ack:
      return readAck(reader);
    case MESSAGE_TYPE.nack:
      return { kind: 'nack', seqNo: reader.struct(STRUCTS.nack).SeqNo };
    case MESSAGE_TYPE.suspect:
      return readAccusation('suspect', reader);
    case MESSAGE_TYPE.alive:
      return readAlive(reader);
    case MESSAGE_TYPE.dead:
      return readAccusation('dead', reader);
    case MESSAGE_TYPE.user:
      return { kind: 'user', data: bytes.subarray(1) };
    case undefined:
      throw wireError('gossip-truncated', 'empty message');
    default:
      throw wireError('gossip-unknown-kind', `unexpected message type ${bytes[0]} in a packet`);
  }
}

export function readPing(reader: MsgpackReader): Ping {
  const { SeqNo, Node, ...source } = reader.struct(STRUCTS.ping);
  return { kind: 'ping', seqNo: SeqNo, node: Node, source: sourceOf(source) };
}

export function readAck(reader: MsgpackReader): Ack {
  const { SeqNo, Payload } = reader.struct(STRUCTS.ack);
  return { kind: 'ack', seqNo: SeqNo, payload: Payload.slice() };
}

function readAccusation<K extends 'suspect' | 'dead'>(
  kind: K,
  reader: MsgpackReader,
): K extends 'suspect' ? Suspect : Dead;
function readAccusation(kind: 'suspect' | 'dead', reader: MsgpackReader): Suspect | Dead {
  const { Incarnation, Node, From } = reader.struct(STRUCTS.suspect);
  return { kind, incarnation: Incarnation, node: Node, from: From };
}

function readAlive(reader: MsgpackReader): Alive {
  const { Incarnation, Node, Addr, Port, Meta, Vsn } = reader.struct(STRUCTS.alive);
  return {
    kind: 'alive',
    incarnation: Incarnation,
    node: Node,
    endpoint: endpoint(Addr, Port),
    // Copied, so that the member table does not retain the whole packet.
    meta: Meta.slice(),
    versions: [...Vsn],
  };
}

/** @throws CodedError if the address is neither 4 nor 16 bytes long */
export function endpoint(address: Uint8Array, port: number): Endpoint {
  const host = formatAddress(address);
  if (host === undefined)
    throw wireError(
      'gossip-malformed',
      `invalid address: expected 4 or 16 bytes, got ${address.length}`,
    );
  return { host, port };
}

/** As in memberlist, a source without an address or port is ignored. */
function sourceOf(source: {
  readonly SourceAddr: Uint8Array;
  readonly SourcePort: number;
  readonly SourceNode: string;
}): PingSource | undefined {
  const { SourceAddr, SourcePort, SourceNode } = source;
  if (SourceAddr.length === 0 || SourcePort === 0) return undefined;
  return { ...endpoint(SourceAddr, SourcePort), node: SourceNode };
}
