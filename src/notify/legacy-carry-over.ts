// Reads the log entries of release 0.8.0, which logs a carried-over alert as firing even if no later flush closes the entry.
// Such an entry would suppress the alert's next firing, so the entries of later releases have a note that tells them apart.
import { firingSinceOf, TIME_TOLERANCE_MS } from '../alerts/alert.ts';
import type { LabelSet } from '../labels/label-set.ts';
import { nsToMs } from '../state/records/records.ts';
import { hasHash } from './log/hash-list.ts';
import type { LogEntry, ReceiverData } from './log/log-entry.ts';
import type { FlushedAlert } from './notifier.ts';

/**
 * Receiver data key: the time of the last entry whose writer logs carried-over alerts as resolved, in milliseconds. Release
 * 0.8.0 copies receiver data when it notifies, but its entry is then later than this time.
 */
const NOTE_KEY = 'tocsin_carry_over';

/** Adds the note to the receiver data of an entry that is recorded at `nowMs`. */
export function withCarryOverNote(data: ReceiverData, nowMs: number): ReceiverData {
  return new Map(data).set(NOTE_KEY, BigInt(nowMs));
}

/** Closes an entry without the note if the group has none of the firings that it lists. Does not change the log. */
export function closeLegacyEntry(
  entry: LogEntry,
  group: readonly FlushedAlert[],
  hash: (labels: LabelSet) => bigint,
): LogEntry {
  const notedAtMs = Number(entry.receiverData.get(NOTE_KEY));
  if (notedAtMs >= nsToMs(entry.delivery.sentNs)) return entry;
  const latestStartMs = (entry.notifiedAtMs ?? entry.timestampMs) + TIME_TOLERANCE_MS;
  const isOngoing = group.some(
    ({ alert }) =>
      firingSinceOf(alert) <= latestStartMs && hasHash(entry.firing, hash(alert.labels)),
  );
  return isOngoing ? entry : { ...entry, firing: new BigUint64Array() };
}
