// As in Alertmanager, a log entry includes the alerts that `max_alerts` omitted, so that they do not notify at every flush.
// A note tells them apart, for display only.
import { hasHash } from './hash-list.ts';
import type { LogEntry } from './log-entry.ts';
import { NOTES } from './notes.ts';

/** The `firing` alerts that this request or an earlier one has listed. Undefined if that is all of them. */
export function requestedAmong(
  firing: readonly bigint[],
  omitted: readonly bigint[],
  last: LogEntry | undefined,
): readonly bigint[] | undefined {
  if (omitted.length === 0) return undefined;
  const wasOmitted = last && omittedPredicate(last);
  const wasListed = (hash: bigint): boolean =>
    last !== undefined && hasHash(last.firing, hash) && wasOmitted?.(hash) === false;
  const neverListed = new Set(omitted.filter((hash) => !wasListed(hash)));
  const listed = firing.filter((hash) => !neverListed.has(hash));
  return listed.length === firing.length ? undefined : listed;
}

/** Whether an alert of the entry is firing, but was omitted from every request. */
export function omittedPredicate(entry: LogEntry): (hash: bigint) => boolean {
  const requested = NOTES.requested.read(entry);
  if (requested === undefined) return () => false;
  const listed = new Set(requested);
  return (hash) => !listed.has(hash) && hasHash(entry.firing, hash);
}
