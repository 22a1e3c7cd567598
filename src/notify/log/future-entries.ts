import { type LogRecord, msToNs } from '../../state/records/records.ts';

/** An entry is backdated only if it is further ahead than this. Smaller differences are ordinary skew between replicas. */
const MAX_SKEW_MS = 60_000;

/**
 * Backdates stored entries that were written by a clock that was ahead. They would otherwise replace what peers have logged
 * while this replica was down. No stored entry is newer than the previous process's last write, `lastWriteMs`.
 * Spec: returning-replica.spec.ts.
 */
export function backdateFutureEntries(
  records: readonly LogRecord[],
  lastWriteMs: number,
  nowMs: number,
): LogRecord[] {
  // Either clock may be the one that is behind, so an entry must be ahead of both.
  const limitNs = msToNs(Math.max(lastWriteMs, nowMs) + MAX_SKEW_MS);
  const timestampNs = msToNs(lastWriteMs);
  return records.map((record) =>
    record.timestampNs > limitNs ? { ...record, timestampNs } : record,
  );
}
