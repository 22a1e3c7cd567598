import type { Flush, FlushReport, MutedRecord } from './flush.ts';
import { owedFor } from './obligations.ts';

/**
 * Whether a flush only repeated its group's previous one: it had the same alerts, muted them for the same reasons, and
 * sent nothing. Such a flush may be written late, because a crash loses no more than its time.
 */
export function isRepeatedFlush({ previous }: Flush, report: FlushReport): boolean {
  if (previous === undefined || !isComplete(previous) || !isComplete(report)) return false;
  const { integrations, muted } = report;
  return (
    integrations.length === previous.integrations.length &&
    integrations.every(
      ({ kind, reason }, i) =>
        kind === 'skipped' && (reason === 'none' || reason === previous.integrations[i]?.reason),
    ) &&
    muted.length === previous.muted.length &&
    muted.every((each, i) => isSameMute(each, previous.muted[i]))
  );
}

function isComplete({ success, obligations }: FlushReport): boolean {
  return success && owedFor('undelivered', obligations).length === 0;
}

function isSameMute({ labels, by, ids }: MutedRecord, other: MutedRecord | undefined): boolean {
  return (
    other?.by === by &&
    other.labels === labels &&
    other.ids.length === ids.length &&
    ids.every((id, i) => id === other.ids[i])
  );
}
