import { CodedError } from '../../../base/errors.ts';
import { MESSAGE_TYPE } from './message-types.ts';
import type { MemberState, PushPull, PushPullMember, StreamMessage } from './messages.ts';
import { MsgpackReader, type Struct } from './msgpack-reader.ts';
import { endpoint, readAck, readPing } from './read-message.ts';
import { MAX_MEMBERS, MAX_STRUCT_BYTES, MAX_USER_BYTES } from './stream-limits.ts';
import { STRUCTS } from './structs.ts';
import { Truncated, wireError } from './wire-error.ts';

/** Stands for a missing type byte. */
const NONE = -1;

/** The index is memberlist's numeric state. */
export const STATES = [
  'alive',
  'suspect',
  'dead',
  'left',
] as const satisfies readonly MemberState[];

/**
 * Finds the end of a stream message incrementally, so that a long message is not rescanned for every chunk. Nothing
 * is decoded until the message is complete.
 */
export class StreamMeasure {
  #at: number;
  #membersLeft = 0;
  #userBytes = 0;
  #headerRead = false;

  /** `at`: offset of the type byte. */
  constructor(at: number) {
    this.#at = at;
  }

  /** Returns if `bytes` hold the whole message. Throws `Truncated` if more is needed, or another CodedError. */
  check(bytes: Uint8Array): void {
    if (!this.#headerRead) {
      this.#at = readBounded(this.#at + 1, (at) => this.#readHeader(bytes, at));
      this.#headerRead = true;
    }
    for (; this.#membersLeft > 0; this.#membersLeft--)
      this.#at = readBounded(this.#at, (at) => skipValue(new MsgpackReader(bytes, at)));
    const end = this.#at + this.#userBytes;
    if (bytes.length < end) throw new Truncated(end);
  }

  #readHeader(bytes: Uint8Array, at: number): number {
    const reader = new MsgpackReader(bytes, at);
    switch (bytes[at - 1] ?? NONE) {
      case MESSAGE_TYPE.pushPull: {
        const { Nodes, UserStateLen } = pushPullHeader(reader);
        this.#membersLeft = Nodes;
        this.#userBytes = UserStateLen;
        return reader.position;
      }
      case MESSAGE_TYPE.user:
        this.#userBytes = userLength(reader);
        return reader.position;
      case MESSAGE_TYPE.ping:
      case MESSAGE_TYPE.ack:
      case MESSAGE_TYPE.error:
        return skipValue(reader);
      default:
        throw unsupportedType(bytes[at - 1]);
    }
  }
}

/** Skips one value and returns the offset of the next. */
function skipValue(reader: MsgpackReader): number {
  reader.skip();
  return reader.position;
}

/** Reads one struct at `at` and returns its end offset. Throws a CodedError if it exceeds `MAX_STRUCT_BYTES`. */
function readBounded(at: number, read: (at: number) => number): number {
  const within = (end: number): number => {
    if (end - at > MAX_STRUCT_BYTES)
      throw wireError('gossip-limit', `header or member exceeds ${MAX_STRUCT_BYTES} bytes`);
    return end;
  };
  try {
    return within(read(at));
  } catch (error) {
    if (error instanceof Truncated) within(error.needed);
    throw error;
  }
}

function unsupportedType(type: number | undefined): CodedError {
  return type === MESSAGE_TYPE.encrypt
    ? wireError('gossip-malformed', 'encrypted streams are not supported')
    : wireError('gossip-unknown-kind', `unexpected message type ${type ?? 'none'} on a stream`);
}

/** Decodes an unwrapped message that `StreamMeasure` has found complete, starting at its type byte. */
export function readStreamMessage(bytes: Uint8Array): StreamMessage {
  const reader = new MsgpackReader(bytes, 1);
  switch (bytes[0] ?? NONE) {
    case MESSAGE_TYPE.pushPull:
      return readPushPull(reader, bytes);
    case MESSAGE_TYPE.user: {
      const length = userLength(reader);
      return { kind: 'user', data: tail(reader, bytes, length) };
    }
    case MESSAGE_TYPE.ping:
      return readPing(reader);
    case MESSAGE_TYPE.ack:
      return readAck(reader);
    case MESSAGE_TYPE.error:
      return { kind: 'error', error: reader.struct(STRUCTS.error).Error };
    default:
      throw unsupportedType(bytes[0]);
  }
}

function readPushPull(reader: MsgpackReader, bytes: Uint8Array): PushPull {
  const { Join, Nodes, UserStateLen } = pushPullHeader(reader);
  const members: PushPullMember[] = [];
  for (let i = 0; i < Nodes; i++) {
    const member = readMember(reader.struct(STRUCTS.pushPullNode));
    if (member !== undefined) members.push(member);
  }
  const userState = tail(reader, bytes, UserStateLen);
  return { kind: 'push/pull', join: Join, members, userState };
}

/** Returns undefined for an unknown state or an invalid name or address, so that the other members are still merged. */
function readMember(node: Struct<typeof STRUCTS.pushPullNode>): PushPullMember | undefined {
  const state = STATES[node.State];
  if (state === undefined) return undefined;
  try {
    return {
      name: nameOf(node.Name),
      endpoint: endpoint(node.Addr, node.Port),
      meta: node.Meta.slice(),
      incarnation: node.Incarnation,
      state,
      versions: [...node.Vsn],
    };
  } catch (error) {
    if (error instanceof CodedError) return undefined;
    throw error;
  }
}

const utf8 = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

function nameOf(bytes: Uint8Array): string {
  try {
    return utf8.decode(bytes);
  } catch {
    throw wireError('gossip-malformed', 'invalid member name: expected UTF-8');
  }
}

function pushPullHeader(reader: MsgpackReader): Struct<typeof STRUCTS.pushPullHeader> {
  const header = reader.struct(STRUCTS.pushPullHeader);
  checkLimit('members', header.Nodes, MAX_MEMBERS);
  checkLimit('bytes of state', header.UserStateLen, MAX_USER_BYTES);
  return header;
}

function userLength(reader: MsgpackReader): number {
  const { UserMsgLen } = reader.struct(STRUCTS.userHeader);
  checkLimit('bytes of a user message', UserMsgLen, MAX_USER_BYTES);
  return UserMsgLen;
}

function checkLimit(what: string, count: number, max: number): void {
  if (count < 0 || count > max)
    throw wireError(
      'gossip-limit',
      `invalid number of ${what}: expected 0 to ${max}, got ${count}`,
    );
}

function tail(reader: MsgpackReader, bytes: Uint8Array, length: number): Uint8Array {
  const end = reader.position + length;
  if (bytes.length < end) throw new Truncated(end);
  return bytes.subarray(reader.position, end);
}
