import type { Steps } from '../../../base/time-slices.ts';

const CLEAR = 256;
const END = 257;
const MAX_CODE = 4095;
/** Hash table size: four slots per code. */
const SLOTS = 1 << 14;

/** Produces the same bytes as Go's `compress/lzw` with `LSB` order and 8-bit literals. */
export function* encodeLzw(input: Uint8Array): Steps<Uint8Array> {
  const codes = new CodeWriter(input.length);
  codes.write(CLEAR);
  for (let at = 0; at < input.length;) {
    if (at > 0) yield;
    at = encodeBlock(input, at, codes);
  }
  codes.write(END);
  return codes.finish();
}

/**
 * Encodes up to the next clear code, and returns the offset of the remaining input. The phrase table is shared, so
 * encoding can pause only between blocks.
 */
function encodeBlock(input: Uint8Array, from: number, codes: CodeWriter): number {
  const phrases = PHRASES;
  phrases.clear();
  let phrase = input[from] ?? 0;
  for (let i = from + 1; i < input.length; i++) {
    const byte = input[i] ?? 0;
    const key = (phrase << 8) | byte;
    const known = phrases.find(key);
    if (known !== undefined) {
      phrase = known;
      continue;
    }
    codes.write(phrase);
    if (!codes.advance()) return i;
    phrases.enter(key, codes.high);
    phrase = byte;
  }
  codes.write(phrase);
  codes.advance();
  return input.length;
}

/** Maps a phrase and its next byte to a code, using open addressing. */
class PhraseTable {
  /** Each slot holds `key << 12 | code`. 0 marks a free slot, because no code is 0. */
  readonly #slots = new Uint32Array(SLOTS);
  /** Indexes of the occupied slots. */
  readonly #taken = new Uint16Array(MAX_CODE + 1);
  #count = 0;
  #slot = 0;

  /** Returns the code of `key`. On a miss, remembers the free slot for `enter`. */
  find(key: number): number | undefined {
    let slot = ((key >>> 12) ^ key) & (SLOTS - 1);
    for (;;) {
      const entry = this.#slots[slot] ?? 0;
      if (entry === 0) break;
      if (entry >>> 12 === key) return entry & MAX_CODE;
      slot = (slot + 1) & (SLOTS - 1);
    }
    this.#slot = slot;
    return undefined;
  }

  enter(key: number, code: number): void {
    this.#slots[this.#slot] = (key << 12) | code;
    this.#taken[this.#count++] = this.#slot;
  }

  /** A packet occupies few slots, so clearing them is cheaper than allocating a table. */
  clear(): void {
    for (let i = 0; i < this.#count; i++) this.#slots[this.#taken[i] ?? 0] = 0;
    this.#count = 0;
  }
}

const PHRASES = new PhraseTable();

/** Writes variable-width codes, least significant bit first. */
class CodeWriter {
  readonly #bytes: Uint8Array;
  #at = 0;
  #bits = 0;
  #bitCount = 0;
  #width = 9;
  /** The most recently assigned code. */
  high = END;

  /** Sized for `length` input bytes: codes have at most 12 bits, with about one clear code per 3,838. */
  constructor(length: number) {
    this.#bytes = new Uint8Array(Math.ceil(length * 1.51) + 16);
  }

  write(code: number): void {
    this.#bits |= code << this.#bitCount;
    this.#bitCount += this.#width;
    while (this.#bitCount >= 8) {
      this.#bytes[this.#at++] = this.#bits;
      this.#bits >>>= 8;
      this.#bitCount -= 8;
    }
  }

  /** Assigns the next code. Returns false if the codes were exhausted and a clear code was written. */
  advance(): boolean {
    this.high++;
    if (this.high === MAX_CODE) {
      this.write(CLEAR);
      this.#width = 9;
      this.high = END;
      return false;
    }
    if (this.high === 1 << this.#width) this.#width++;
    return true;
  }

  finish(): Uint8Array {
    if (this.#bitCount > 0) this.#bytes[this.#at++] = this.#bits;
    return this.#bytes.subarray(0, this.#at);
  }
}
