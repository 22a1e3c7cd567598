import { BinaryReader, BinaryWriter } from '@bufbuild/protobuf/wire';
import { CodedError } from '../../../base/errors.ts';
import { WIRE_ERROR } from './protobuf.ts';

/** Message size limit, as in Alertmanager since 0.32. */
export const MAX_MESSAGE_BYTES = 4 * 1024 * 1024;
/** Maximum size of a length prefix. */
const MAX_VARINT_BYTES = 10;

/** A message and the offset of its length prefix. */
export interface StreamMessage {
  readonly offset: number;
  readonly message: Uint8Array;
}

/**
 * Reads length-delimited messages, as in snapshots and gossiped state. Throws a CodedError with the offset of malformed
 * input.
 */
export function* readStream(bytes: Uint8Array): Generator<StreamMessage, void, undefined> {
  let offset = 0;
  while (offset < bytes.length) {
    const reader = new BinaryReader(bytes.subarray(offset, offset + MAX_VARINT_BYTES));
    const length = readLength(reader, offset);
    const begin = offset + reader.pos;
    if (length > MAX_MESSAGE_BYTES)
      throw failure(offset, `message too large: ${length} bytes (limit: ${MAX_MESSAGE_BYTES})`);
    if (begin + length > bytes.length) {
      const missing = begin + length - bytes.length;
      throw failure(offset, `truncated message: ${missing} of ${length} bytes missing`);
    }
    yield { offset, message: bytes.subarray(begin, begin + length) };
    offset = begin + length;
  }
}

function readLength(reader: BinaryReader, offset: number): number {
  try {
    return reader.uint32();
  } catch {
    throw failure(offset, 'no message length');
  }
}

function failure(offset: number, what: string): CodedError {
  return new CodedError(WIRE_ERROR, `at byte ${offset}: ${what}`);
}

/** Concatenates messages, each prefixed with its length. */
export function writeStream(messages: Iterable<Uint8Array>): Uint8Array {
  const writer = new BinaryWriter();
  for (const message of messages) writer.bytes(message);
  return writer.finish();
}
