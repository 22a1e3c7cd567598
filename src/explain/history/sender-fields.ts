import type { IntegrationOutcome } from '../../contract/history.ts';
import type { FlushDetail } from '../../history/flush-event.ts';
import type { RecordedOutcome } from '../../history/restart-cause.ts';

/** Which replica notified the integration: the one that flushed, or the sender of the log entry that it read last. */
export function senderFields(
  { kind, reason, integration, index }: RecordedOutcome,
  { replicaName, perAlert, firing }: FlushDetail,
): Pick<IntegrationOutcome, 'sentBy' | 'alreadySent'> {
  if (kind === 'sent') return replicaName === undefined ? {} : { sentBy: replicaName };
  const entry = perAlert?.logged?.findLast(
    (each) => each.integration === integration && each.index === index,
  );
  // An entry that lists none of the flush's alerts is about another notification.
  if (entry === undefined || (entry.firing ?? entry.resolved) === undefined) return {};
  const sender = entry.sender === undefined ? {} : { sentBy: entry.sender };
  if (kind === 'settled elsewhere') return sender;
  // Resolved alerts follow the firing ones. If the entry lists one as firing, no replica has sent its resolution.
  if ((entry.firing?.at(-1) ?? 0) > firing) return {};
  const isClustered = (replicaName ?? entry.sender) !== undefined;
  return isClustered && kind === 'skipped' && reason === 'none'
    ? { alreadySent: true, ...sender }
    : {};
}
