import { CodedError } from '../../base/errors.ts';
import type { Location, ZoneAt } from './location.ts';
import { parsePosixRule, zoneByRule } from './posix-rule.ts';
import type { PosixRule } from './posix-rule.ts';

const HEADER_LENGTH = 44;
const TYPE_LENGTH = 6;

/** `from` is in Unix seconds. */
interface Transition {
  readonly from: number;
  readonly zone: ZoneAt;
}

/**
 * Parses a TZif file (RFC 9636), such as `/etc/localtime`, into a location called `name`. @throws
 * CodedError if the file is malformed
 */
export function readZoneFile(name: string, bytes: Uint8Array): Location {
  try {
    return new FileZone(name, bytes);
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    throw malformed();
  }
}

class FileZone implements Location {
  readonly name: string;
  readonly #first: ZoneAt;
  readonly #transitions: readonly Transition[];
  readonly #rule: PosixRule | undefined;

  constructor(name: string, bytes: Uint8Array) {
    const first = new Block(bytes, 0, 4);
    // Since version 2, a second block with 64-bit times follows, then the POSIX rule.
    const block = first.version === 0 ? first : new Block(bytes, first.end, 8);
    const zones = block.zones();
    const [oldest] = zones;
    if (oldest === undefined) throw malformed();
    this.name = name;
    // The first standard time type applies before the first transition.
    this.#first = zones.find(({ isDst }) => !isDst) ?? oldest;
    this.#transitions = block.transitions(zones);
    this.#rule = first.version === 0 ? undefined : parsePosixRule(block.footer());
  }

  at(unixSeconds: number): ZoneAt {
    const last = this.#transitions.at(-1);
    if (this.#rule !== undefined && (last === undefined || unixSeconds >= last.from)) {
      return zoneByRule(this.#rule, unixSeconds);
    }
    return this.#transitions.findLast(({ from }) => from <= unixSeconds)?.zone ?? this.#first;
  }
}

/** A TZif header and its data block. Reading past the end throws a RangeError. */
class Block {
  readonly version: number;
  readonly end: number;
  readonly #view: DataView;
  readonly #timeLength: number;
  readonly #start: number;
  readonly #timeCount: number;
  readonly #typeCount: number;
  readonly #charCount: number;

  constructor(bytes: Uint8Array, at: number, timeLength: 4 | 8) {
    this.#view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
    if (this.#text(at, 4) !== 'TZif') throw malformed();
    const count = (index: number): number => this.#view.getUint32(at + 20 + index * 4);
    const [isUtc, isStandard, leaps] = [count(0), count(1), count(2)];
    this.version = this.#view.getUint8(at + 4);
    this.#timeLength = timeLength;
    this.#start = at + HEADER_LENGTH;
    this.#timeCount = count(3);
    this.#typeCount = count(4);
    this.#charCount = count(5);
    this.end =
      this.#typesAt +
      this.#typeCount * TYPE_LENGTH +
      this.#charCount +
      leaps * (timeLength + 4) +
      isStandard +
      isUtc;
    if (this.end > bytes.byteLength) throw malformed();
  }

  zones(): readonly ZoneAt[] {
    const lettersAt = this.#typesAt + this.#typeCount * TYPE_LENGTH;
    return Array.from({ length: this.#typeCount }, (_, index) => {
      const at = this.#typesAt + index * TYPE_LENGTH;
      const letters = this.#text(lettersAt, this.#charCount).slice(this.#view.getUint8(at + 5));
      return {
        abbreviation: letters.split('\0', 1)[0] ?? '',
        offsetSeconds: this.#view.getInt32(at),
        isDst: this.#view.getUint8(at + 4) !== 0,
      };
    });
  }

  transitions(zones: readonly ZoneAt[]): readonly Transition[] {
    const indicesAt = this.#start + this.#timeCount * this.#timeLength;
    return Array.from({ length: this.#timeCount }, (_, index) => {
      const at = this.#start + index * this.#timeLength;
      const from =
        this.#timeLength === 4 ? this.#view.getInt32(at) : Number(this.#view.getBigInt64(at));
      const zone = zones[this.#view.getUint8(indicesAt + index)];
      if (zone === undefined) throw malformed();
      return { from, zone };
    });
  }

  /** The POSIX rule, between two newlines after the data block. */
  footer(): string {
    const rest = this.#text(this.end, this.#view.byteLength - this.end);
    return rest.split('\n', 2)[1] ?? '';
  }

  get #typesAt(): number {
    return this.#start + this.#timeCount * (this.#timeLength + 1);
  }

  #text(at: number, length: number): string {
    const bytes = Array.from({ length }, (_, index) => this.#view.getUint8(at + index));
    return String.fromCharCode(...bytes);
  }
}

function malformed(): CodedError {
  return new CodedError('template.zone', 'malformed time zone information');
}
