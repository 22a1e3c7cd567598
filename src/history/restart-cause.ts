import type { RestartCause } from '../contract/history.ts';
import type { Flush, IntegrationOutcome } from '../notify/flush.ts';

export type RecordedOutcome = IntegrationOutcome & { readonly restartedBy?: RestartCause };

/** Tells restarted paging from a repeat. The pipeline gives both the same reason, because receivers know only Alertmanager's. */
export function withRestartCause(outcome: IntegrationOutcome, flush: Flush): RecordedOutcome {
  if (outcome.reason !== 'repeat interval elapsed') return outcome;
  const { alerts, trace, onCall, restartedAtMs } = flush;
  // The first evidence is the log entry from before the flush.
  const previous = trace?.evidence.find(
    ({ integration: { name, index } }) => name === outcome.integration && index === outcome.index,
  );
  if (previous === undefined || restartedAtMs === undefined) return outcome;
  if (
    alerts.some(({ alert, status }) => status === 'firing' && previous.atMs < restartedAtMs(alert))
  )
    return { ...outcome, restartedBy: 'acknowledgement end' };
  const isNewShift = onCall !== undefined && previous.atMs < onCall.sinceMs;
  return isNewShift ? { ...outcome, restartedBy: 'handover' } : outcome;
}
