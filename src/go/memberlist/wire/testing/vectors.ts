import { readFileSync } from 'node:fs';

/** A byte string in the test vectors. */
export interface VectorBytes {
  readonly hex: string;
  readonly ip?: string;
}

/** Struct fields by their Go names. */
export type VectorBody = Readonly<Record<string, unknown>>;

/** Expected decoding of a packet or stream. A wrapper has an `inner` message. */
export interface VectorMeaning {
  readonly type: string;
  readonly label?: string;
  readonly inner?: VectorMeaning;
  readonly parts?: readonly VectorMeaning[];
  readonly body?: VectorBody;
  readonly header?: VectorBody;
  readonly nodes?: readonly VectorBody[];
}

export interface WireVector {
  readonly name: string;
  readonly transport: string;
  readonly hex: string;
  readonly decoded: VectorMeaning;
}

export interface LzwVector {
  readonly name: string;
  readonly input: string;
  readonly input_len: number;
  readonly input_sha256: string;
  readonly output_len: number;
  readonly output_sha256: string;
  readonly output_hex?: string;
}

/** A `Part`, `FullState`, `MeshSilence` or `MeshEntry`, with protobuf field names. */
export interface ProtobufVector {
  readonly name: string;
  readonly hex: string;
  readonly decoded: unknown;
}

interface Vectors {
  readonly wire: readonly WireVector[];
  readonly protobuf: readonly ProtobufVector[];
  readonly msgpack_v2: readonly {
    readonly name: string;
    readonly hex: string;
    readonly decoded: VectorBody;
  }[];
  readonly lzw: readonly LzwVector[];
}

/** Traffic captured from real Alertmanagers, and reference output of Go's libraries. */
export function vectors(): Vectors {
  const path = new URL('gossip-vectors.json', import.meta.url);
  return JSON.parse(readFileSync(path, 'utf8')) as Vectors;
}

export function hex(text: string): Uint8Array {
  return Uint8Array.from(Buffer.from(text, 'hex'));
}

export function toHex(bytes: Uint8Array): string {
  return Buffer.from(bytes).toString('hex');
}
