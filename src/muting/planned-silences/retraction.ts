import { parseAlertTime } from '../../base/time/time-format.ts';
import { msToNs, NS_PER_MS, nsToMs, type SilenceRecord } from '../../state/records/records.ts';
import type { Occurrence } from './occurrences.ts';

/**
 * Marks a silence that a reconciler ended early, as opposed to a user. The value is three timestamps: the original start, the
 * original end and the new end. A user's expiry or edit changes the end, which voids the mark.
 */
const RETRACTED_ANNOTATION = 'tocsin/retracted';

/** Ends a silence at `endsAtMs`, in a way that `reinstated` can undo. */
export function retracted(
  record: SilenceRecord,
  endsAtMs: number,
  retentionMs: number,
): SilenceRecord {
  const original = reinstated(record, retentionMs) ?? record;
  const startsAtMs = nsToMs(original.startsAtNs);
  const mark = [startsAtMs, nsToMs(original.endsAtNs), endsAtMs]
    .map((ms) => new Date(ms).toISOString())
    .join(' ');
  const annotations = { ...record.annotations, [RETRACTED_ANNOTATION]: mark };
  const startsAtOrEndMs = Math.min(startsAtMs, endsAtMs);
  return { ...nextVersion(record, startsAtOrEndMs, endsAtMs, retentionMs), annotations };
}

/** The silence with its original times; undefined unless it is retracted. */
export function reinstated(record: SilenceRecord, retentionMs: number): SilenceRecord | undefined {
  const original = originalTimes(record);
  if (original === undefined) return undefined;
  const annotations = Object.fromEntries(
    Object.entries(record.annotations).filter(([name]) => name !== RETRACTED_ANNOTATION),
  );
  return {
    ...nextVersion(record, original.startsAtMs, original.endsAtMs, retentionMs),
    annotations,
  };
}

/** The times that reinstating would restore; undefined unless the silence is retracted. */
export function originalTimes({
  annotations,
  endsAtNs,
}: Pick<SilenceRecord, 'annotations' | 'endsAtNs'>): Occurrence | undefined {
  const times = annotations[RETRACTED_ANNOTATION]?.split(' ', 3) ?? [];
  const [startsAtMs, endsAtMs, newEndMs] = times.map((text) => parseAlertTime(text)?.ms);
  if (startsAtMs === undefined || endsAtMs === undefined || newEndMs !== nsToMs(endsAtNs))
    return undefined;
  return { startsAtMs, endsAtMs };
}

/** The version advances by the smallest step rather than to now, so that a concurrent change by a user wins the merge. */
function nextVersion(
  record: SilenceRecord,
  startsAtMs: number,
  endsAtMs: number,
  retentionMs: number,
): SilenceRecord {
  return {
    ...record,
    startsAtNs: msToNs(startsAtMs),
    endsAtNs: msToNs(endsAtMs),
    updatedAtNs: record.updatedAtNs + NS_PER_MS,
    expiresAtNs: msToNs(endsAtMs + retentionMs),
  };
}
