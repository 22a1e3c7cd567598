import { createHash } from 'node:crypto';
import { kindNumber, type FrameKind } from './frame.ts';

/** Longer keys are hashed: LMDB limits keys to 1,978 bytes, and group keys can be longer. */
const MAX_PLAIN_BYTES = 1024;
/** Never the first byte of UTF-8 text. */
const HASHED = Buffer.from([0xff]);
/** Key prefixes by table name. */
const PREFIXES: Readonly<Record<FrameKind, Map<string, Buffer>>> = {
  record: new Map(),
  segment: new Map(),
  seal: new Map(),
  meta: new Map(),
};

/** The LMDB key of a frame: kind, name, a zero byte, and the frame's key. */
export function storeKey(kind: FrameKind, name: string, key: Uint8Array): Buffer {
  const prefix = prefixOf(kind, name);
  if (kind === 'segment' || key.length <= MAX_PLAIN_BYTES) return Buffer.concat([prefix, key]);
  return Buffer.concat([prefix, HASHED, createHash('sha256').update(key).digest()]);
}

function prefixOf(kind: FrameKind, name: string): Buffer {
  const known = PREFIXES[kind].get(name);
  if (known !== undefined) return known;
  const prefix = Buffer.concat([Buffer.from([kindNumber(kind)]), Buffer.from(`${name}\0`)]);
  PREFIXES[kind].set(name, prefix);
  return prefix;
}

/** The position of a segment in its journal. */
export interface SegmentPosition {
  /** Even for appended segments, odd for rewritten ones; see `foundJournal`. */
  readonly epoch: number;
  readonly index: number;
}

/** Decodes a segment's key. */
export function segmentPosition(key: Buffer): SegmentPosition {
  return key.length === 8
    ? { epoch: key.readUInt32BE(0), index: key.readUInt32BE(4) }
    : { epoch: 0, index: 0 };
}
