import type { Frame } from './frame.ts';
import { segmentPosition } from './keys.ts';

/** The contents of a store when it was opened. */
export interface FoundState {
  readonly tables: ReadonlyMap<string, ReadonlyMap<string, Uint8Array>>;
  /** The segments of each journal, oldest first. */
  readonly journals: ReadonlyMap<string, readonly Uint8Array[]>;
  readonly meta: ReadonlyMap<string, number>;
}

/**
 * Groups frames by table and journal. A scan of a corrupt file may find several per key; the newest wins. `salvaged`
 * also keeps the segments of unfinished rewrites, because the segments that they duplicate may be lost.
 */
export function foundState(frames: Iterable<Frame>, salvaged: boolean): FoundState {
  const newest = new Map<string, Frame>();
  for (const frame of frames) {
    const id = `${frame.kind}\0${frame.name}\0${frame.key.toString('latin1')}`;
    const other = newest.get(id);
    if (other === undefined || other.sequence < frame.sequence) newest.set(id, frame);
  }
  const tables = new Map<string, Map<string, Uint8Array>>();
  const meta = new Map<string, number>();
  const segments = new Map<string, Frame[]>();
  const seals = new Map<string, number>();
  for (const frame of newest.values()) {
    const { kind, name, key, payload } = frame;
    if (kind === 'record') entryOf(tables, name, () => new Map()).set(key.toString(), payload);
    else if (kind === 'segment') entryOf(segments, name, () => []).push(frame);
    else if (kind === 'seal') seals.set(name, numberOf(payload));
    else meta.set(name, numberOf(payload));
  }
  const journals = new Map<string, readonly Uint8Array[]>();
  for (const name of new Set([...segments.keys(), ...seals.keys()]))
    journals.set(name, foundJournal(segments.get(name) ?? [], seals.get(name) ?? 0, salvaged));
  return { tables, journals, meta };
}

function entryOf<V>(map: Map<string, V>, key: string, make: () => V): V {
  const value = map.get(key) ?? make();
  map.set(key, value);
  return value;
}

/** Numbers are kept as doubles. */
function numberOf(payload: Buffer): number {
  return payload.length === 8 ? payload.readDoubleLE(0) : 0;
}

/**
 * Appended segments have even epochs. A rewrite used the next odd epoch, and on completion sealed it and deleted all
 * earlier ones. An odd epoch above the seal is an unfinished rewrite.
 */
function foundJournal(frames: readonly Frame[], sealed: number, salvaged: boolean): Uint8Array[] {
  return frames
    .map(({ key, payload }) => ({ ...segmentPosition(key), payload }))
    .sort((a, b) => a.epoch - b.epoch || a.index - b.index)
    .filter(({ epoch }) => epoch === sealed || (epoch > sealed && (salvaged || epoch % 2 === 0)))
    .map(({ payload }) => payload);
}
