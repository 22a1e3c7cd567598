import type { RestartCause } from '../contract/history.ts';
import type { Flush, IntegrationOutcome } from '../notify/flush.ts';

export type RecordedOutcome = IntegrationOutcome & {
  readonly restartedBy?: RestartCause;
  /** Further causes. They have their own field, because the web UI of 0.14.0 fails on an unknown `restartedBy`. */
  readonly movedBy?: RestartCause;
};

/** Tells restarted paging from a repeat. The pipeline gives both the same reason, because receivers know only Alertmanager's. */
export function withRestartCause(outcome: IntegrationOutcome, flush: Flush): RecordedOutcome {
  if (outcome.reason !== 'repeat interval elapsed') return outcome;
  const { alerts, trace, paging } = flush;
  // The first evidence is the log entry from before the flush.
  const previous = trace?.evidence.find(
    ({ integration: { name, index } }) => name === outcome.integration && index === outcome.index,
  );
  if (previous === undefined || paging === undefined) return outcome;
  const { shift, restartedAtMs } = paging;
  const restarted = alerts.find(
    ({ alert, status }) => status === 'firing' && previous.atMs < restartedAtMs(alert),
  );
  if (restarted !== undefined) {
    const movedBy = paging.step?.movedBy?.(restarted.alert);
    return { ...outcome, ...(movedBy ? { movedBy } : { restartedBy: 'acknowledgement end' }) };
  }
  const isNewShift = shift !== undefined && previous.atMs < shift.sinceMs;
  return isNewShift ? { ...outcome, restartedBy: 'handover' } : outcome;
}
