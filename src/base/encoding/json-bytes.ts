const QUOTE = 0x22;
const BACKSLASH = 0x5c;
const HEX = '0123456789abcdef';

/** 1 for ASCII bytes that Go leaves unescaped in a JSON string: all but controls and `"\<>&`. */
const PLAIN = Uint8Array.from({ length: 128 }, (_, unit) =>
  unit >= 0x20 && !'"\\<>&'.includes(String.fromCharCode(unit)) ? 1 : 0,
);

/** From this length, `Buffer.write` is faster than a loop. */
const NATIVE_WRITE_MIN_LENGTH = 24;

/** Worst-case expansion of one UTF-16 unit, as in `\u0026`. */
const MAX_BYTES_PER_UNIT = 6;

const INITIAL_CAPACITY = 65_536;
/** `take` hands over a larger buffer, which would double the peak memory if copied, and stay allocated if reused. */
const MAX_REUSED_BYTES = 16 * 1024 * 1024;
/**
 * A buffer that outgrows reuse grows to at least this size in one step. Unwritten pages take no memory, while each
 * outgrown buffer does until it is garbage collected.
 */
const LARGE_CAPACITY = 256 * 1024 * 1024;

/**
 * Writes JSON directly into a buffer, as Go's `encoding/json` encodes it (see `goJsonString`). For
 * multi-megabyte responses: it builds no intermediate strings, so it creates no garbage.
 */
export class JsonBytes {
  #bytes: Buffer;
  #end = 0;

  constructor(capacity = INITIAL_CAPACITY) {
    this.#bytes = Buffer.allocUnsafe(capacity);
  }

  get length(): number {
    return this.#end;
  }

  /** Like `bytes`, but faster for short strings such as punctuation and keys. */
  raw(text: string): void {
    if (text.length >= NATIVE_WRITE_MIN_LENGTH) {
      this.bytes(text);
      return;
    }
    this.#reserve(text.length);
    const bytes = this.#bytes;
    let end = this.#end;
    for (let i = 0; i < text.length; i++) bytes[end++] = text.charCodeAt(i);
    this.#end = end;
  }

  /** Writes a binary string (one byte per character) unescaped. */
  bytes(text: string): void {
    this.#reserve(text.length);
    this.#end += this.#bytes.write(text, this.#end, 'latin1');
  }

  /** Writes a quoted, escaped JSON string. */
  string(text: string): void {
    this.#reserve(text.length * MAX_BYTES_PER_UNIT + 2);
    const bytes = this.#bytes;
    let end = this.#end;
    bytes[end++] = QUOTE;
    for (let i = 0; i < text.length; i++) {
      const unit = text.charCodeAt(i);
      if (unit < 128 && PLAIN[unit] === 1) {
        bytes[end++] = unit;
      } else if (unit < 128) {
        this.#end = end;
        this.#escape(unit);
        end = this.#end;
      } else {
        // Take the slow path for the remainder: non-ASCII strings are rare, and mostly non-ASCII
        // throughout.
        this.#end = end;
        this.#writeNonAscii(text.slice(i).toWellFormed());
        end = this.#end;
        break;
      }
    }
    bytes[end++] = QUOTE;
    this.#end = end;
  }

  /** Writes 32 bits as eight hexadecimal digits. */
  hex(value: number): void {
    this.#reserve(8);
    for (let shift = 28; shift >= 0; shift -= 4) this.#byte(HEX.charCodeAt((value >>> shift) & 15));
  }

  /** Returns the output. The writer must not be used afterwards. */
  finish(): Buffer {
    return this.#bytes.subarray(0, this.#end);
  }

  /** Returns the output and resets the writer. The next write overwrites the returned buffer. */
  part(): Buffer {
    const written = this.finish();
    this.#end = 0;
    return written;
  }

  /** Returns the output, which later writes do not change, and resets the writer for reuse. */
  take(): Buffer {
    const output = this.part();
    if (this.#bytes.length <= MAX_REUSED_BYTES) return Buffer.from(output);
    this.#bytes = Buffer.allocUnsafe(INITIAL_CAPACITY);
    return output;
  }

  #writeNonAscii(text: string): void {
    for (const character of text) {
      const point = character.codePointAt(0) ?? 0;
      if (point < 128 && PLAIN[point] === 1) this.#bytes[this.#end++] = point;
      else if (point < 128 || point === 0x2028 || point === 0x2029) this.#escape(point);
      else this.#end += this.#bytes.write(character, this.#end);
    }
  }

  #escape(unit: number): void {
    this.#byte(BACKSLASH);
    switch (unit) {
      case QUOTE:
      case BACKSLASH:
        this.#byte(unit);
        return;
      case 0x08:
        this.#byte(0x62);
        return;
      case 0x09:
        this.#byte(0x74);
        return;
      case 0x0a:
        this.#byte(0x6e);
        return;
      case 0x0c:
        this.#byte(0x66);
        return;
      case 0x0d:
        this.#byte(0x72);
        return;
      default:
        this.#byte(0x75);
        for (const shift of [12, 8, 4, 0]) this.#byte(HEX.charCodeAt((unit >> shift) & 15));
    }
  }

  #byte(value: number): void {
    this.#bytes[this.#end++] = value;
  }

  #reserve(more: number): void {
    const needed = this.#end + more;
    if (needed <= this.#bytes.length) return;
    const minimum = needed > MAX_REUSED_BYTES ? LARGE_CAPACITY : 0;
    const grown = Buffer.allocUnsafe(Math.max(needed, minimum, this.#bytes.length * 2));
    this.#bytes.copy(grown, 0, 0, this.#end);
    this.#bytes = grown;
  }
}
