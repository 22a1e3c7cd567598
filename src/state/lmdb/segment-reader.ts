import { isAscii } from 'node:buffer';
import { CodedError } from '../../base/errors.ts';
import { FLAGS, HEADER_BYTES, HIGH_FACTOR, MAX_SLOT, ROWS, VERSION } from './segment-format.ts';

/** The range of a `Date`, in milliseconds before or after the epoch. */
const MAX_TIME_MS = 8.64e15;
const MAX_NANOS = 999_999;

/** Sub-millisecond precision and UTC offset of a timestamp. */
export interface TimeDetail {
  readonly nanos: number;
  readonly offsetMinutes: number;
}

export interface TimesRow {
  readonly startsAtMs: number;
  readonly startsAtDetail: TimeDetail | undefined;
  readonly endsAtMs: number;
  readonly endsAtDetail: TimeDetail | undefined;
  readonly updatedAtMs: number;
  readonly timeout: boolean;
  /** Whether the alert had been removed from all groups. */
  readonly wasNotified: boolean;
}

/** Label names in order, with their values in a parallel array. */
export interface Texts {
  readonly names: readonly string[];
  readonly values: readonly string[];
}

/** A row of a segment. */
export type Row =
  | {
      readonly kind: 'alert';
      readonly slot: number;
      readonly times: TimesRow;
      readonly labels: Texts;
      /** A JSON object. */
      readonly annotations: string;
      readonly generatorUrl: string;
    }
  | { readonly kind: 'times'; readonly slot: number; readonly times: TimesRow }
  | { readonly kind: 'removed'; readonly slot: number }
  | { readonly kind: 'woke' };

export interface Segment {
  /** When it was written. */
  readonly nowMs: number;
  readonly rows: readonly Row[];
}

/** Terminates on any input. @throws CodedError if the segment is invalid */
export function readSegment(bytes: Uint8Array): Segment {
  return new SegmentReader(bytes).read();
}

class SegmentReader {
  readonly #bytes: Uint8Array;
  readonly #view: DataView;
  readonly #shapes: (readonly string[])[] = [];
  readonly #rowsEnd: number;
  readonly #texts: TextSource;
  readonly #nowMs: number;
  #at = HEADER_BYTES;

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes;
    this.#view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
    if (bytes.length < HEADER_BYTES) throw damaged('truncated segment');
    const version = this.#view.getUint8(0);
    if (version !== VERSION) throw damaged(`version ${version} is unknown`);
    this.#nowMs = this.#timeAt(1);
    this.#rowsEnd = this.#view.getUint32(9);
    if (this.#rowsEnd < HEADER_BYTES || this.#rowsEnd > bytes.length) {
      throw damaged('segment header does not match the segment size');
    }
    this.#texts = new TextSource(bytes.subarray(this.#rowsEnd));
  }

  read(): Segment {
    const rows: Row[] = [];
    while (this.#at < this.#rowsEnd) {
      const row = this.#row();
      if (row !== undefined) rows.push(row);
    }
    this.#texts.end();
    return { nowMs: this.#nowMs, rows };
  }

  #row(): Row | undefined {
    this.#need(7);
    const kind = this.#view.getUint8(this.#at);
    const slot =
      this.#view.getUint32(this.#at + 1) + this.#view.getUint16(this.#at + 5) * HIGH_FACTOR;
    this.#at += 7;
    if (slot > MAX_SLOT) throw damaged(`slot ${slot} is out of range`);
    switch (kind) {
      case ROWS.shape:
        this.#shapes.push(this.#takeTexts(this.#length()));
        return undefined;
      case ROWS.alert:
        return this.#alert(slot, () => Buffer.from(this.#text(), 'latin1').toString());
      case ROWS.legacy:
        return this.#alert(slot, () => printed(this.#pairs()));
      case ROWS.times:
        return { kind: 'times', slot, times: this.#times() };
      case ROWS.removed:
        return { kind: 'removed', slot };
      case ROWS.woke:
        return { kind: 'woke' };
      default:
        throw damaged(`unknown row kind ${kind}`);
    }
  }

  #alert(slot: number, readAnnotations: () => string): Row {
    return {
      kind: 'alert',
      slot,
      times: this.#times(),
      labels: this.#pairs(),
      annotations: readAnnotations(),
      generatorUrl: this.#text(),
    };
  }

  #times(): TimesRow {
    this.#need(25);
    const flags = this.#view.getUint8(this.#at);
    const at = this.#at + 1;
    this.#at += 25;
    return {
      startsAtMs: this.#timeAt(at),
      endsAtMs: this.#timeAt(at + 8),
      updatedAtMs: this.#timeAt(at + 16),
      startsAtDetail: (flags & FLAGS.startsAtDetail) === 0 ? undefined : this.#detail(),
      endsAtDetail: (flags & FLAGS.endsAtDetail) === 0 ? undefined : this.#detail(),
      timeout: (flags & FLAGS.timeout) !== 0,
      wasNotified: (flags & FLAGS.wasNotified) !== 0,
    };
  }

  #detail(): TimeDetail {
    this.#need(8);
    const nanos = this.#view.getUint32(this.#at);
    const offsetMinutes = this.#view.getInt32(this.#at + 4);
    this.#at += 8;
    if (nanos > MAX_NANOS)
      throw damaged(`invalid nanoseconds ${nanos}: expected less than a millisecond`);
    return { nanos, offsetMinutes };
  }

  #pairs(): Texts {
    const names = this.#shapes[this.#length()];
    if (names === undefined) throw damaged('missing label name list');
    return { names, values: this.#takeTexts(names.length) };
  }

  #takeTexts(count: number): string[] {
    // Each item takes at least one byte, so a larger count is rejected before allocating.
    this.#need(count);
    const texts: string[] = [];
    for (let i = 0; i < count; i++) texts.push(this.#text());
    return texts;
  }

  #text(): string {
    const header = this.#length();
    return header % 2 === 0 ? this.#texts.take(header / 2) : this.#texts.again((header - 1) / 2);
  }

  #length(): number {
    let value = 0;
    for (let shift = 0; shift < 35; shift += 7) {
      this.#need(1);
      const byte = this.#bytes[this.#at++] ?? 0;
      value += (byte & 0x7f) * 2 ** shift;
      if (byte < 0x80) return value;
    }
    throw damaged('unterminated varint');
  }

  #timeAt(at: number): number {
    const value = this.#view.getFloat64(at);
    if (Number.isInteger(value) && Math.abs(value) <= MAX_TIME_MS) return value;
    throw damaged('a time is none');
  }

  #need(count: number): void {
    if (this.#at + count > this.#rowsEnd) throw damaged('truncated segment');
  }
}

/** Reads the strings at the end of a segment. Copies them, so that one string does not retain the rest. */
class TextSource {
  readonly #bytes: Buffer;
  readonly #text: string | undefined;
  readonly #units: number;
  readonly #taken: string[] = [];
  #at = 0;

  constructor(bytes: Uint8Array) {
    this.#bytes = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
    this.#text = isAscii(this.#bytes) ? undefined : this.#bytes.toString('utf8');
    this.#units = this.#text?.length ?? bytes.length;
  }

  /** Reads the next string. */
  take(units: number): string {
    const from = this.#at;
    this.#at += units;
    if (this.#at > this.#units) throw damaged('truncated string table');
    const text = this.#cut(from);
    this.#taken.push(text);
    return text;
  }

  /** Returns a string that was already read. */
  again(number: number): string {
    const text = this.#taken[number];
    if (text === undefined) throw damaged(`reference to undefined string ${number}`);
    return text;
  }

  end(): void {
    if (this.#at !== this.#units) throw damaged('trailing data in the string table');
  }

  #cut(from: number): string {
    if (this.#text === undefined) return this.#bytes.toString('latin1', from, this.#at);
    return Buffer.from(this.#text.slice(from, this.#at), 'utf16le').toString('utf16le');
  }
}

function printed({ names, values }: Texts): string {
  return JSON.stringify(Object.fromEntries(names.map((name, i) => [name, values[i] ?? ''])));
}

function damaged(why: string): CodedError {
  return new CodedError('damaged-segment', why);
}
