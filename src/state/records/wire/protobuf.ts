import { BinaryReader, BinaryWriter, WireType } from '@bufbuild/protobuf/wire';
import { CodedError, messageOf } from '../../../base/errors.ts';

// The codecs use the library's wire reader and writer without schemas. The schema runtime encodes these messages 1.5 to 2
// times slower, and adds 30 ms and 1 MB to startup.

/** Error code for malformed bytes. */
export const WIRE_ERROR = 'replication-wire';
/**
 * Error code for a well-formed record that this version cannot use. The other records of its stream remain valid.
 */
export const UNUSABLE_RECORD = 'replication-unusable-record';

/** Wire type of a field, and the callback that consumes its value. */
export type Field = readonly [type: WireType, read: (reader: BinaryReader) => void];

const utf8 = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });
const NO_BYTES = new Uint8Array(0);

/**
 * Reads a message field by field, and returns the raw bytes of fields with an unknown number or wire type. Throws on
 * malformed input.
 */
export function readMessage(
  bytes: Uint8Array,
  fields: Readonly<Record<number, Field>>,
): Uint8Array {
  const reader = messageReader(bytes);
  const unknown: Uint8Array[] = [];
  while (reader.pos < reader.len) {
    const start = reader.pos;
    const [number, type] = reader.tag();
    const field = fields[number];
    if (field?.[0] === type) {
      field[1](reader);
      // Some of the reader's methods do not check bounds.
      if (reader.pos > reader.len) throw new RangeError('premature EOF');
    } else {
      reader.skip(type, number);
      unknown.push(bytes.subarray(start, reader.pos));
    }
  }
  return joined(unknown);
}

/** Rejects invalid UTF-8 and preserves a byte order mark. */
function messageReader(bytes: Uint8Array): BinaryReader {
  return new BinaryReader(bytes, (text) => utf8.decode(text));
}

function joined(parts: readonly Uint8Array[]): Uint8Array {
  if (parts.length === 0) return NO_BYTES;
  const whole = new Uint8Array(parts.reduce((sum, part) => sum + part.length, 0));
  let at = 0;
  for (const part of parts) {
    whole.set(part, at);
    at += part.length;
  }
  return whole;
}

/** Runs a decoder; whatever it throws becomes a CodedError that names the message. */
export function decoding<T>(message: string, decode: () => T): T {
  try {
    return decode();
  } catch (error) {
    const code = error instanceof CodedError ? error.code : WIRE_ERROR;
    throw new CodedError(code, `not a valid ${message}: ${messageOf(error)}`);
  }
}

/** A field of text, bytes or a message. */
export function delimited(read: (reader: BinaryReader) => void): Field {
  return [WireType.LengthDelimited, read];
}

/** An integer field. */
export function varint(read: (reader: BinaryReader) => void): Field {
  return [WireType.Varint, read];
}

const NS_PER_SECOND = 1_000_000_000n;

/** A field of type google.protobuf.Timestamp, in nanoseconds since the Unix epoch. */
export function timestamp(take: (ns: bigint) => void): Field {
  return delimited((reader) => {
    let seconds = 0n;
    let nanos = 0;
    readMessage(reader.bytes(), {
      1: varint((r) => void (seconds = BigInt(r.int64()))),
      2: varint((r) => void (nanos = r.int32())),
    });
    if (nanos < 0 || nanos > 999_999_999)
      throw new RangeError(`${nanos} nanoseconds in a timestamp`);
    take(seconds * NS_PER_SECOND + BigInt(nanos));
  });
}

/** Writes a google.protobuf.Timestamp, with both of its fields omitted when they are zero. */
export function writeTimestamp(writer: BinaryWriter, field: number, ns: bigint): void {
  const nanos = ((ns % NS_PER_SECOND) + NS_PER_SECOND) % NS_PER_SECOND;
  const seconds = (ns - nanos) / NS_PER_SECOND;
  writer.tag(field, WireType.LengthDelimited).fork();
  if (seconds !== 0n) writer.tag(1, WireType.Varint).int64(seconds);
  if (nanos !== 0n) writer.tag(2, WireType.Varint).int32(Number(nanos));
  writer.join();
}

/** Writes text, unless it is empty. */
export function writeText(writer: BinaryWriter, field: number, text: string): void {
  if (text !== '') writer.tag(field, WireType.LengthDelimited).string(text);
}

/** Wrapper of a record in gossip and snapshots: the message, its expiry and unknown fields. */
export interface Envelope {
  readonly message: Uint8Array;
  readonly expiresAtNs: bigint;
  readonly unknown: Uint8Array;
}

/** Reads an envelope (`MeshEntry`, `MeshSilence`); `what` names the inner message in errors. */
export function readEnvelope(bytes: Uint8Array, what: string): Envelope {
  let message: Uint8Array | undefined;
  let expiresAtNs = 0n;
  const unknown = readMessage(bytes, {
    1: delimited((reader) => void (message = reader.bytes())),
    2: timestamp((ns) => void (expiresAtNs = ns)),
  });
  if (message === undefined) throw new CodedError(WIRE_ERROR, `missing ${what}`);
  return { message, expiresAtNs, unknown };
}

/** Encodes an envelope around the message that `write` produces. */
export function encodeEnvelope(
  write: (writer: BinaryWriter) => void,
  expiresAtNs: bigint,
  unknown: Uint8Array | undefined,
): Uint8Array {
  const writer = new BinaryWriter();
  writer.tag(1, WireType.LengthDelimited).fork();
  write(writer);
  writer.join();
  writeTimestamp(writer, 2, expiresAtNs);
  if (unknown !== undefined) writer.raw(unknown);
  return writer.finish();
}
