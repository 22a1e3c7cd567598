import type { Steps } from '../../../base/time-slices.ts';
import { encodeLzw } from './lzw-encode.ts';
import { decodeLzw } from './lzw-decode.ts';
import { MESSAGE_TYPE } from './message-types.ts';
import type { MsgpackReader } from './msgpack-reader.ts';
import { MsgpackWriter } from './msgpack-writer.ts';
import { STRUCTS } from './structs.ts';
import { wireError } from './wire-error.ts';

/** Wraps `message` in a compress message if that is smaller. `always`: even if not, as memberlist does on streams. */
export function* compressed(message: Uint8Array, { always = false } = {}): Steps<Uint8Array> {
  const buffer = yield* encodeLzw(message);
  const wrapped = new MsgpackWriter(buffer.length + 20)
    .byte(MESSAGE_TYPE.compress)
    .map(2)
    .text('Algo')
    .uint(0)
    .text('Buf')
    .raw(buffer)
    .finish();
  return always || wrapped.length < message.length ? wrapped : message;
}

/** Unwraps a compress message. Throws a CodedError if it is malformed, empty or larger than `maxBytes`. */
export function* decompressed(reader: MsgpackReader, maxBytes: number): Steps<Uint8Array> {
  const { Algo, Buf } = reader.struct(STRUCTS.compress);
  if (Algo !== 0) throw wireError('gossip-malformed', `unknown compression ${Algo}`);
  const plain = yield* decodeLzw(Buf, maxBytes);
  if (plain.length === 0) throw wireError('gossip-malformed', 'empty compressed message');
  return plain;
}
