// An open-ended silence ends a day ahead and is extended every hour, so that it expires if it is removed from the file or no
// Tocsin replica is left.
import { HOUR_MS, MINUTE_MS } from '../../base/duration.ts';
import { toTimestamp } from '../../base/time/time-format.ts';
import { nsToMs, type SilenceRecord } from '../../state/records/records.ts';
import { AHEAD_MS } from './occurrences.ts';

/** How long after the full hour a user may still edit the previous hour's version. The reconciler runs every minute. */
const EXTENSION_DELAY_MS = 2 * MINUTE_MS;

/** Holds the end that the reconciler wrote. An import restores both, with a later version. */
const ROLLING_END_ANNOTATION = 'tocsin/rolling-end';

export function floorHour(ms: number): number {
  return Math.floor(ms / HOUR_MS) * HOUR_MS;
}

/** The end that the reconciler writes during the hour of `atMs`. */
export function rollingEndMs(startsAtMs: number, atMs: number): number {
  const fromMs = Math.max(floorHour(atMs), startsAtMs);
  return Math.ceil((fromMs + AHEAD_MS) / HOUR_MS) * HOUR_MS + HOUR_MS;
}

export function markRollingEnd(record: SilenceRecord): SilenceRecord {
  const end = toTimestamp(nsToMs(record.endsAtNs));
  return { ...record, annotations: { ...record.annotations, [ROLLING_END_ANNOTATION]: end } };
}

/** Whether the end differs from the reconciler's. A client can drop the annotation, so the version identifies it too. */
export function hasUserEnd(record: SilenceRecord): boolean {
  const { startsAtNs, endsAtNs, updatedAtNs, annotations } = record;
  if (annotations[ROLLING_END_ANNOTATION] === toTimestamp(nsToMs(endsAtNs))) return false;
  const versionMs = nsToMs(updatedAtNs);
  return [versionMs, versionMs - EXTENSION_DELAY_MS].every(
    (atMs) => rollingEndMs(nsToMs(startsAtNs), atMs) !== nsToMs(endsAtNs),
  );
}
