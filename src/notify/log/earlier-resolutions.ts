// A log entry lists only the latest notification. Replicas flush at different times, so one may
// still hold a resolved alert that a peer reported before that. In a cluster, the receiver data
// therefore carries the resolutions of earlier notifications.
import type { LogRecord } from '../../state/records/records.ts';
import { decodeHashes, encodeHashes } from './hash-list.ts';

/** The value is a comma-separated list of `timestampMs:hashes`, with concatenated hexadecimal hashes. */
const EARLIER_RESOLUTIONS_KEY = 'tocsin_resolved';
const BATCH = /(\d{1,15}):((?:[0-9a-f]{16})+)/g;

/** Covers the 15 minutes for which Prometheus resends a resolved alert, and a replica's restart. */
export const RESOLUTION_RETENTION_MS = 3_600_000;
/** Adds about 8 KB to an entry. A resolution that does not fit may be reported twice. */
const MAX_RESOLUTIONS = 500;

type ReceiverData = LogRecord['receiverData'];

interface Entry extends Pick<LogRecord, 'resolved' | 'receiverData'> {
  readonly timestampMs: number;
  readonly notifiedAtMs?: number;
}

/** When each alert was last notified as resolved before this entry, by hash. Newest first. */
export function earlierResolutions({
  receiverData,
}: Pick<Entry, 'receiverData'>): ReadonlyMap<bigint, number> {
  const text = receiverData.get(EARLIER_RESOLUTIONS_KEY);
  const resolutions = new Map<bigint, number>();
  if (typeof text !== 'string') return resolutions;
  for (const [, timestampMs, hashes] of text.matchAll(BATCH))
    for (const hash of decodeHashes(hashes)) resolutions.set(hash, Number(timestampMs));
  return resolutions;
}

/** Adds the resolutions of `previous` to the data of the entry that replaces it and lists `listed`. */
export function withEarlierResolutions(
  data: ReceiverData,
  previous: Entry | undefined,
  listed: readonly bigint[],
  nowMs: number,
): ReceiverData {
  const resolutions = previous === undefined ? [] : allResolutions(previous);
  if (resolutions.length === 0 && !data.has(EARLIER_RESOLUTIONS_KEY)) return data;
  const superseded = new Set(listed);
  const kept = resolutions
    .filter(([hash, atMs]) => !superseded.has(hash) && nowMs - atMs < RESOLUTION_RETENTION_MS)
    .slice(0, MAX_RESOLUTIONS);
  const updated = new Map(data);
  updated.delete(EARLIER_RESOLUTIONS_KEY);
  if (kept.length > 0) updated.set(EARLIER_RESOLUTIONS_KEY, encode(kept));
  return updated;
}

type Resolution = readonly [hash: bigint, atMs: number];

function allResolutions(entry: Entry): Resolution[] {
  const atMs = Math.floor(entry.notifiedAtMs ?? entry.timestampMs);
  const latest = Array.from(entry.resolved, (hash): Resolution => [hash, atMs]);
  // An Alertmanager copies the data unchanged, so a hash may be in both lists.
  const hashes = new Set(entry.resolved);
  return [...latest, ...[...earlierResolutions(entry)].filter(([hash]) => !hashes.has(hash))];
}

function encode(resolutions: readonly Resolution[]): string {
  const batches = Map.groupBy(resolutions, ([, atMs]) => atMs);
  return Array.from(
    batches,
    ([atMs, batch]) => `${atMs}:${encodeHashes(batch.map(([hash]) => hash))}`,
  ).join(',');
}
