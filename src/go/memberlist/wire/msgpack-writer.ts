const utf8 = new TextEncoder();

/**
 * Writes pre-2013 msgpack, as hashicorp/go-msgpack does: strings and bytes share the raw type, without `str8` or
 * `bin`. Integers use their shortest unsigned form.
 */
export class MsgpackWriter {
  #bytes: Uint8Array;
  #at = 0;

  /** `capacity`: expected size in bytes. */
  constructor(capacity = 128) {
    this.#bytes = new Uint8Array(capacity);
  }

  /** Header of a map with up to 15 keys. */
  map(keys: number): this {
    return this.byte(0x80 | keys);
  }

  text(text: string): this {
    return this.raw(utf8.encode(text));
  }

  raw(bytes: Uint8Array): this {
    const { length } = bytes;
    if (length < 32) this.byte(0xa0 | length);
    else if (length < 0x10000) this.byte(0xda).#bigEndian(length, 2);
    else this.byte(0xdb).#bigEndian(length, 4);
    return this.append(bytes);
  }

  nil(): this {
    return this.byte(0xc0);
  }

  bool(value: boolean): this {
    return this.byte(value ? 0xc3 : 0xc2);
  }

  /** An integer from 0 to 2^32 - 1. */
  uint(value: number): this {
    if (value < 0x80) return this.byte(value);
    if (value < 0x100) return this.byte(0xcc).byte(value);
    if (value < 0x10000) return this.byte(0xcd).#bigEndian(value, 2);
    return this.byte(0xce).#bigEndian(value, 4);
  }

  byte(value: number): this {
    this.#reserve(1);
    this.#bytes[this.#at++] = value;
    return this;
  }

  /** Appends bytes without a header. */
  append(bytes: Uint8Array): this {
    this.#reserve(bytes.length);
    this.#bytes.set(bytes, this.#at);
    this.#at += bytes.length;
    return this;
  }

  /** Returns the output. The writer must not be used afterwards. */
  finish(): Uint8Array {
    return this.#bytes.subarray(0, this.#at);
  }

  #bigEndian(value: number, width: 2 | 4): this {
    if (width === 4) this.byte(value >>> 24).byte((value >>> 16) & 0xff);
    return this.byte((value >>> 8) & 0xff).byte(value & 0xff);
  }

  #reserve(count: number): void {
    const needed = this.#at + count;
    if (needed <= this.#bytes.length) return;
    const grown = new Uint8Array(Math.max(needed, this.#bytes.length * 2));
    grown.set(this.#bytes.subarray(0, this.#at));
    this.#bytes = grown;
  }
}
