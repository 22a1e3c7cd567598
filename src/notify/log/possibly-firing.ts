// An attempt with an unknown outcome may have shown alerts as firing that the log entry does not list. The receiver data
// carries them until a notification lists them, so that any replica sends their resolution.
import type { LogRecord } from '../../state/records/records.ts';
import { decodeHashes, encodeHashes, includesHash } from './hash-list.ts';

/** The value is `timestampNs:hashes`. As in `unconfirmed.ts`, the timestamp reveals a copy made by another program. */
const POSSIBLY_FIRING_KEY = 'tocsin_possibly_firing';

/** Adds about 8 KB to an entry. The oldest hashes are dropped first. */
export const MAX_POSSIBLY_FIRING = 500;

type Entry = Pick<LogRecord, 'timestampNs' | 'receiverData'>;

export function possiblyFiring(entry: Entry | undefined): readonly bigint[] {
  return decodeHashes(encodedList(entry));
}

/** Runs once per resolved alert of a flush, so it does not decode the list. */
export function listsPossiblyFiring(entry: Entry | undefined, hash: bigint): boolean {
  const list = encodedList(entry);
  return list !== undefined && includesHash(list, hash);
}

function encodedList(entry: Entry | undefined): string | undefined {
  const value = entry?.receiverData.get(POSSIBLY_FIRING_KEY);
  if (typeof value !== 'string') return undefined;
  const [timestampNs, hashes] = value.split(':');
  return timestampNs === `${entry?.timestampNs}` ? hashes : undefined;
}

/** Replaces the list in the receiver data of `entry`. */
export function withPossiblyFiring(
  { timestampNs, receiverData }: Entry,
  hashes: readonly bigint[],
): LogRecord['receiverData'] {
  if (hashes.length === 0 && !receiverData.has(POSSIBLY_FIRING_KEY)) return receiverData;
  const updated = new Map(receiverData);
  updated.delete(POSSIBLY_FIRING_KEY);
  const kept = [...new Set(hashes)].slice(-MAX_POSSIBLY_FIRING);
  if (kept.length > 0) updated.set(POSSIBLY_FIRING_KEY, `${timestampNs}:${encodeHashes(kept)}`);
  return updated;
}
