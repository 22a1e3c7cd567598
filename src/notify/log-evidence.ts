import type { LoggedNotification, PipelineDependencies } from './dependencies.ts';
import { wasFiring, wasResolved } from './dedup-reason.ts';
import type { LogEvidence } from './flush-trace.ts';
import { hasUnknownOutcome } from './log/unconfirmed.ts';
import type { Integration } from './notifier.ts';
import type { PendingNotification } from './pending-notification.ts';

export function logEvidence(
  integration: Integration,
  entry: LoggedNotification,
  hash: PipelineDependencies['hash'],
): LogEvidence {
  return {
    integration,
    atMs: entry.notifiedAtMs ?? entry.timestampMs,
    isUnconfirmed: hasUnknownOutcome(entry),
    statusOf: (labels) => {
      const id = hash(labels);
      if (wasFiring(entry, id)) return 'firing';
      // Without send_resolved, the log also lists resolved alerts that were not sent.
      return integration.sendResolved && wasResolved(entry, id) ? 'resolved' : undefined;
    },
  };
}

/** Adds the group's current log entry to the trace of a flush. */
export function traceLogEntry(
  { target, flush }: Pick<PendingNotification, 'target' | 'flush'>,
  hash: PipelineDependencies['hash'],
): void {
  const entry = target.log.query(flush.groupKey);
  if (entry !== undefined) flush.trace?.evidence.push(logEvidence(target.integration, entry, hash));
}
