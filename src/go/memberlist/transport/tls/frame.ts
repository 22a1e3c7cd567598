import { BinaryReader, BinaryWriter, WireType } from '@bufbuild/protobuf/wire';
import { CodedError, messageOf } from '../../../../base/errors.ts';
import { wireError } from '../../wire/wire-error.ts';

/** Frames with any other version are rejected. */
const VERSION = 'v0.1.0';
const LENGTH_BYTES = 4;
/** A packet normally has 1,400 bytes before compression, and UDP would allow 64 KiB. */
const MAX_FRAME_BYTES = 128 * 1024;

/** A frame of Alertmanager's TLS transport: a packet, or a marker that the rest of the connection is a stream. */
export type Frame =
  | { readonly kind: 'stream' }
  | {
      readonly kind: 'packet';
      /** Listen address of the sender, as `host:port`. */
      readonly from: string;
      readonly bytes: Uint8Array;
    };

/** Encodes a `MemberlistMessage` with a little-endian length prefix. */
export function encodeFrame(frame: Frame): Uint8Array {
  const writer = new BinaryWriter();
  writer.tag(1, WireType.LengthDelimited).string(VERSION);
  if (frame.kind === 'packet') {
    writer.tag(2, WireType.Varint).int32(1);
    writer.tag(3, WireType.LengthDelimited).string(frame.from);
    writer.tag(4, WireType.LengthDelimited).bytes(frame.bytes);
  }
  const message = writer.finish();
  const bytes = new Uint8Array(LENGTH_BYTES + message.length);
  new DataView(bytes.buffer).setUint32(0, message.length, true);
  bytes.set(message, LENGTH_BYTES);
  return bytes;
}

/** Splits a byte stream into frames. */
export class FrameReader {
  #bytes = new Uint8Array(0);

  push(chunk: Uint8Array): void {
    const rest = this.#bytes;
    if (rest.length === 0) {
      this.#bytes = Uint8Array.from(chunk);
      return;
    }
    const joined = new Uint8Array(rest.length + chunk.length);
    joined.set(rest);
    joined.set(chunk, rest.length);
    this.#bytes = joined;
  }

  /** Returns the next complete frame. Throws a CodedError on a malformed one, after which the reader is unusable. */
  next(): Frame | undefined {
    if (this.#bytes.length < LENGTH_BYTES) return undefined;
    const length = new DataView(this.#bytes.buffer).getUint32(0, true);
    if (length > MAX_FRAME_BYTES)
      throw wireError(
        'gossip-limit',
        `invalid TLS frame: expected at most ${MAX_FRAME_BYTES} bytes, got ${length}`,
      );
    const end = LENGTH_BYTES + length;
    if (this.#bytes.length < end) return undefined;
    const message = this.#bytes.subarray(LENGTH_BYTES, end);
    this.#bytes = this.#bytes.slice(end);
    return decodeMessage(message);
  }

  /** Bytes after the last frame. */
  get rest(): Uint8Array {
    return this.#bytes;
  }
}

function decodeMessage(message: Uint8Array): Frame {
  let fields: ReturnType<typeof readFields>;
  try {
    fields = readFields(message);
  } catch (error) {
    throw wireError('gossip-malformed', `invalid TLS frame: ${messageOf(error)}`);
  }
  const { version, kind, from, bytes } = fields;
  if (version !== VERSION)
    throw wireError(
      'gossip-malformed',
      `invalid TLS frame version "${version}": expected "${VERSION}"`,
    );
  if (kind === 0) return { kind: 'stream' };
  if (kind === 1) return { kind: 'packet', from, bytes };
  throw wireError('gossip-unknown-kind', `unknown TLS frame kind ${kind}`);
}

function readFields(message: Uint8Array) {
  const reader = new BinaryReader(message);
  const fields = { version: '', kind: 0, from: '', bytes: new Uint8Array(0) };
  while (reader.pos < reader.len) {
    const [number, type] = reader.tag();
    const isText = type === WireType.LengthDelimited;
    if (number === 1 && isText) fields.version = reader.string();
    else if (number === 2 && type === WireType.Varint) fields.kind = reader.int32();
    else if (number === 3 && isText) fields.from = reader.string();
    else if (number === 4 && isText) fields.bytes = Uint8Array.from(reader.bytes());
    else reader.skip(type, number);
    // Some methods of `BinaryReader` do not check bounds.
    if (reader.pos > reader.len) throw new CodedError('gossip-truncated', 'truncated field');
  }
  return fields;
}
