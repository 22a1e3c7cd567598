// As in Alertmanager, a log entry includes the alerts that `max_alerts` omitted, so that they do not notify at every flush.
// Its receiver data tells them apart, for display only.
import { decodeHashes, encodeHashes, hasHash } from './log/hash-list.ts';
import type { LogEntry } from './log/log-entry.ts';
import type { ReceiverData } from './notifier.ts';

/**
 * `checksum:hashes` of the firing alerts that some request has listed, which are few even in a storm. Other programs copy
 * receiver data when they notify, so the note holds only while the checksum matches the entry's firing alerts.
 */
const LISTED_KEY = 'tocsin_listed';

/** Updates the receiver data for a request that omitted some of the `firing` alerts, or none. */
export function withOmitted(
  data: ReceiverData,
  last: LogEntry | undefined,
  firing: readonly bigint[],
  omitted: readonly bigint[],
): ReceiverData {
  if (omitted.length === 0 && !data.has(LISTED_KEY)) return data;
  const wasOmitted = last && omittedPredicate(last);
  const wasListed = (hash: bigint): boolean =>
    last !== undefined && hasHash(last.firing, hash) && wasOmitted?.(hash) === false;
  const neverListed = new Set(omitted.filter((hash) => !wasListed(hash)));
  const listed = firing.filter((hash) => !neverListed.has(hash));
  const updated = new Map(data);
  if (listed.length === firing.length) updated.delete(LISTED_KEY);
  else updated.set(LISTED_KEY, `${checksumOf(firing)}:${encodeHashes(listed)}`);
  return updated;
}

/** Whether an alert of the entry is firing, but was omitted from every request. */
export function omittedPredicate({ firing, receiverData }: LogEntry): (hash: bigint) => boolean {
  const note = receiverData.get(LISTED_KEY);
  const [checksum, hashes] = typeof note === 'string' ? note.split(':') : [];
  if (checksum === undefined || checksum !== checksumOf(firing)) return () => false;
  const listed = new Set(decodeHashes(hashes));
  return (hash) => !listed.has(hash) && hasHash(firing, hash);
}

function checksumOf(hashes: Iterable<bigint>): string {
  let checksum = 0n;
  for (const hash of hashes) checksum ^= hash;
  return encodeHashes([checksum]);
}
