/**
 * Decoded messages of hashicorp/memberlist, protocol versions 1 to 5. Addresses are canonical IP literals
 * (`10.0.0.1`, `fd00::1`, never IPv4-mapped); on the wire they are 4 or 16 bytes. Sequence numbers and incarnations
 * are unsigned 32-bit integers.
 */

import type { Endpoint } from '../../../base/endpoint.ts';

/** Reply address of a ping. Old peers omit it and get the ack at the packet's source address. */
export interface PingSource extends Endpoint {
  readonly node: string;
}

export interface Ping {
  readonly kind: 'ping';
  readonly seqNo: number;
  /** Intended recipient; empty matches any member. */
  readonly node: string;
  readonly source: PingSource | undefined;
}

/** Asks another member to ping `target`. */
export interface IndirectPing {
  readonly kind: 'indirect ping';
  readonly seqNo: number;
  readonly target: Endpoint;
  readonly node: string;
  /** Whether the sender wants a nack if the ping fails. */
  readonly nack: boolean;
  readonly source: PingSource | undefined;
}

export interface Ack {
  readonly kind: 'ack';
  readonly seqNo: number;
  readonly payload: Uint8Array;
}

export interface Nack {
  readonly kind: 'nack';
  readonly seqNo: number;
}

export interface Suspect {
  readonly kind: 'suspect';
  readonly incarnation: number;
  readonly node: string;
  readonly from: string;
}

/** Protocol and delegate versions that a member supports and uses. */
export type Versions = readonly [
  protocolMin: number,
  protocolMax: number,
  protocol: number,
  delegateMin: number,
  delegateMax: number,
  delegate: number,
];

export interface Alive {
  readonly kind: 'alive';
  readonly incarnation: number;
  readonly node: string;
  /** Port 0 means the receiver's own port. */
  readonly endpoint: Endpoint;
  readonly meta: Uint8Array;
  /** As received; a valid message has six. */
  readonly versions: readonly number[];
}

/** If `node` equals `from`, the member left voluntarily. */
export interface Dead {
  readonly kind: 'dead';
  readonly incarnation: number;
  readonly node: string;
  readonly from: string;
}

/** Opaque application data. */
export interface UserMessage {
  readonly kind: 'user';
  /** Not on the wire: the sender keeps the stream open and reads a user message in response. */
  readonly expectsResponse?: boolean;
  /** Not on the wire: the request gets its own stream, which is closed after the response. */
  readonly needsNewStream?: boolean;
  readonly data: Uint8Array;
}

export interface ErrorMessage {
  readonly kind: 'error';
  readonly error: string;
}

/** SWIM member states. `left` means that the member announced its own departure. */
export type MemberState = 'alive' | 'suspect' | 'dead' | 'left';

/** One entry of the member list in a push/pull. */
export interface PushPullMember {
  readonly name: string;
  readonly endpoint: Endpoint;
  readonly meta: Uint8Array;
  readonly incarnation: number;
  readonly state: MemberState;
  readonly versions: readonly number[];
}

/** Full state exchange. Request and response have the same form. */
export interface PushPull {
  readonly kind: 'push/pull';
  readonly join: boolean;
  readonly members: readonly PushPullMember[];
  /** Application state; may be empty. */
  readonly userState: Uint8Array;
}

/** Messages in a packet, after unwrapping compound and compress messages. */
export type PacketMessage = Ping | IndirectPing | Ack | Nack | Suspect | Alive | Dead | UserMessage;

/** Messages on a stream. */
export type StreamMessage = PushPull | UserMessage | Ping | Ack | ErrorMessage;
