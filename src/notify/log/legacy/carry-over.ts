// Reads the log entries of release 0.8.0, which logs a carried-over alert as firing even if no later flush closes the entry.
// Such an entry would suppress the alert's next firing, so the entries of later releases have a note that tells them apart.
// Spec: min-interval-flapping.spec.ts.
import { type Alert, firingSinceOf, TIME_TOLERANCE_MS } from '../../../alerts/alert.ts';
import type { LabelSet } from '../../../labels/label-set.ts';
import { hasHash } from '../hash-list.ts';
import { type LogEntry, sentAtMs } from '../log-entry.ts';
import { NOTES } from '../notes.ts';

/** Closes an entry without the note if the group has none of the firings that it lists. Does not change the log. */
export function closeLegacyEntry(
  entry: LogEntry,
  group: readonly { readonly alert: Alert }[],
  hash: (labels: LabelSet) => bigint,
): LogEntry {
  if (NOTES.closesCarriedOver.read(entry)) return entry;
  const latestStartMs = sentAtMs(entry) + TIME_TOLERANCE_MS;
  const isOngoing = group.some(
    ({ alert }) =>
      firingSinceOf(alert) <= latestStartMs && hasHash(entry.firing, hash(alert.labels)),
  );
  return isOngoing ? entry : { ...entry, firing: new BigUint64Array() };
}
