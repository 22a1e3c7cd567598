import type { Steps } from '../../../base/time-slices.ts';
import { decompressed } from './compression.ts';
import { labelLength } from './label.ts';
import { MESSAGE_TYPE } from './message-types.ts';
import type { StreamMessage } from './messages.ts';
import { MsgpackReader } from './msgpack-reader.ts';
import { readStreamMessage, StreamMeasure } from './read-stream.ts';
import { MAX_STREAM_BYTES } from './stream-limits.ts';
import { Truncated, wireError } from './wire-error.ts';

/** Buffers a stream until its first message is complete. Later bytes are ignored. */
export class StreamDecoder {
  readonly #label: string;
  readonly #bytes = new GrowableBuffer();
  /** Lower bound of the message length. */
  #needed = 1;
  /** Offset of the type byte, set once the label is verified. */
  #start: number | undefined;
  #measure: StreamMeasure | undefined;

  /** `label` must precede the message. Responses never have a label. */
  constructor({ label = '' }: { readonly label?: string } = {}) {
    this.#label = label;
  }

  get buffered(): number {
    return this.#bytes.length;
  }

  /**
   * Adds a chunk and returns the message once it is complete. User state and user messages are views of the buffer.
   * Throws a CodedError as soon as the input cannot become a valid message. Pauses only to decompress a complete
   * message.
   */
  *push(chunk: Uint8Array): Steps<StreamMessage | undefined> {
    this.#bytes.push(chunk);
    if (this.#bytes.length < this.#needed) return undefined;
    try {
      return yield* this.#read(this.#bytes.all());
    } catch (error) {
      if (!(error instanceof Truncated)) throw error;
      if (error.needed > MAX_STREAM_BYTES)
        throw wireError('gossip-limit', `stream exceeds ${MAX_STREAM_BYTES} bytes`);
      this.#needed = error.needed;
      return undefined;
    }
  }

  *#read(bytes: Uint8Array): Steps<StreamMessage> {
    this.#start ??= labelLength(bytes, this.#label);
    if (bytes.length === this.#start) throw new Truncated(this.#start + 1);
    if (bytes[this.#start] === MESSAGE_TYPE.compress)
      return readComplete(yield* this.#decompress(bytes));
    this.#measure ??= new StreamMeasure(this.#start);
    this.#measure.check(bytes);
    return readStreamMessage(bytes.subarray(this.#start));
  }

  #decompress(bytes: Uint8Array): Steps<Uint8Array> {
    return decompressed(new MsgpackReader(bytes, (this.#start ?? 0) + 1), MAX_STREAM_BYTES);
  }
}

/** Decodes a message for which no more input will arrive. */
function readComplete(bytes: Uint8Array): StreamMessage {
  try {
    new StreamMeasure(0).check(bytes);
    return readStreamMessage(bytes);
  } catch (error) {
    if (error instanceof Truncated) throw wireError('gossip-truncated', error.message);
    throw error;
  }
}

/** Growable buffer. It doubles, so its size stays proportional to the bytes actually received. */
class GrowableBuffer {
  #bytes: Uint8Array = new Uint8Array(0);
  length = 0;

  push(chunk: Uint8Array): void {
    const needed = this.length + chunk.length;
    if (needed > this.#bytes.length) {
      const grown = new Uint8Array(Math.max(needed, 2 * this.length));
      grown.set(this.#bytes.subarray(0, this.length));
      this.#bytes = grown;
    }
    this.#bytes.set(chunk, this.length);
    this.length = needed;
  }

  all(): Uint8Array {
    return this.#bytes.subarray(0, this.length);
  }
}
