import type { Steps } from '../../../base/time-slices.ts';
import { wireError } from './wire-error.ts';

const CLEAR = 256;
const END = 257;
const MAX_WIDTH = 12;
/** Minimum output between two pauses. */
const STEP_BYTES = 16 * 1024;

/**
 * Decodes Go's `compress/lzw` with `LSB` order and 8-bit literals (the GIF variant). Throws a CodedError on malformed
 * or truncated input, and as soon as the output exceeds `maxBytes`.
 */
export function* decodeLzw(input: Uint8Array, maxBytes: number): Steps<Uint8Array> {
  const codes = new CodeReader(input);
  const output = new Output(Math.min(maxBytes, 4 * input.length + 64), maxBytes);
  let pauseAt = STEP_BYTES;
  while (decodeBlock(codes, output) === CLEAR) {
    codes.clear();
    output.clear();
    if (output.length < pauseAt) continue;
    pauseAt = output.length + STEP_BYTES;
    yield;
  }
  return output.finish();
}

/** Decodes up to a clear or end code, and returns it. The dictionary is shared, so decoding can pause only there. */
function decodeBlock(codes: CodeReader, output: Output): number {
  for (;;) {
    const code = codes.next();
    if (code === END || code === CLEAR) return code;
    if (code > codes.high)
      throw wireError('gossip-malformed', 'invalid LZW code in compressed message');
    output.expand(code, codes.high);
    if (!codes.advance()) output.clear();
  }
}

/** Reads variable-width codes, least significant bit first. */
class CodeReader {
  readonly #input: Uint8Array;
  #at = 0;
  #bits = 0;
  #bitCount = 0;
  #width = 9;
  /** The table entry that the next code completes. */
  high = END;

  constructor(input: Uint8Array) {
    this.#input = input;
  }

  next(): number {
    while (this.#bitCount < this.#width) {
      const byte = this.#input[this.#at++];
      if (byte === undefined) throw wireError('gossip-truncated', 'truncated compressed message');
      this.#bits |= byte << this.#bitCount;
      this.#bitCount += 8;
    }
    const code = this.#bits & ((1 << this.#width) - 1);
    this.#bits >>>= this.#width;
    this.#bitCount -= this.#width;
    return code;
  }

  clear(): void {
    this.#width = 9;
    this.high = END;
  }

  /** Advances past a data code. Returns false if the table is full, which it stays until the next clear code. */
  advance(): boolean {
    if (this.high + 1 < 1 << this.#width) this.high++;
    else if (this.#width < MAX_WIDTH) {
      this.high++;
      this.#width++;
    } else return false;
    return true;
  }
}

/** Shared between calls. That is safe because only entries written since the last clear code are read. */
const STARTS = new Uint32Array(1 << MAX_WIDTH);
const LENGTHS = new Uint16Array(1 << MAX_WIDTH);

/**
 * The output buffer doubles as the dictionary: an entry is the previous expansion plus one byte, and those are
 * contiguous in the output.
 */
class Output {
  #bytes: Uint8Array;
  #length = 0;
  readonly #max: number;
  readonly #starts = STARTS;
  readonly #lengths = LENGTHS;
  /** Length of the previous expansion; 0 after a clear code. */
  #last = 0;

  constructor(capacity: number, max: number) {
    this.#bytes = new Uint8Array(capacity);
    this.#max = max;
  }

  get length(): number {
    return this.#length;
  }

  /** Appends the expansion of `code`, and defines entry `high` as the previous expansion plus this one's first byte. */
  expand(code: number, high: number): void {
    const end = this.#length;
    if (this.#last > 0) {
      this.#starts[high] = end - this.#last;
      this.#lengths[high] = this.#last + 1;
    }
    const length = code < CLEAR ? 1 : (this.#lengths[code] ?? 0);
    this.#reserve(length);
    if (code < CLEAR) this.#bytes[end] = code;
    else this.#repeat(this.#starts[code] ?? 0, end, length);
    this.#length = end + length;
    this.#last = length;
  }

  /** Copies byte by byte, because source and destination overlap when a code refers to the entry being defined. */
  #repeat(from: number, to: number, length: number): void {
    const bytes = this.#bytes;
    for (let i = 0; i < length; i++) bytes[to + i] = bytes[from + i] ?? 0;
  }

  clear(): void {
    this.#last = 0;
  }

  finish(): Uint8Array {
    return this.#bytes.subarray(0, this.#length);
  }

  #reserve(count: number): void {
    const needed = this.#length + count;
    if (needed > this.#max)
      throw wireError('gossip-limit', `decompressed message exceeds ${this.#max} bytes`);
    if (needed <= this.#bytes.length) return;
    const grown = new Uint8Array(Math.min(this.#max, Math.max(needed, 2 * this.#bytes.length)));
    grown.set(this.#bytes.subarray(0, this.#length));
    this.#bytes = grown;
  }
}
