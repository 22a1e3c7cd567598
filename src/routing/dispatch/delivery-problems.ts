import type { Alert } from '../../alerts/alert.ts';
import { REPORT_AFTER_MS } from '../../receivers/report-delay.ts';
import { type Flush, type FlushPreview, shouldNotify } from '../../notify/flush.ts';
import { hasNotified } from '../../notify/flush-trace.ts';
import type { NotificationPipeline } from '../../notify/notification-pipeline.ts';
import type { Integration } from '../../notify/notifier.ts';
import type { Dispatcher } from './dispatcher.ts';
import { failureOf } from './group-failures.ts';
import type { LiveGroup } from './live-group.ts';

/** A retryable failure is reported after this many flushes or `REPORT_AFTER_MS`, which hides transient errors. */
const REPORT_AFTER_FLUSHES = 2;

/** A due notification of a group that has failed, waits for a pause, or is overdue. */
export interface DeliveryProblem {
  readonly integration: Integration;
  readonly sinceMs: number;
  /** Why this group's last attempt or flush failed. Undefined if it has only waited. */
  readonly error: string | undefined;
  /** Whether `error` is that of a request, and not of a flush that may have timed out in the queue. */
  readonly isRequestError: boolean;
  readonly pausedUntilMs: number | undefined;
  /** Whether it makes the integration count as failing. */
  readonly isReportable: boolean;
  /** The firing, unmuted alerts that the integration lacks. Empty for a repeat. */
  readonly undelivered: readonly Alert[];
}

/** The parts of the active configuration that problems are computed from. */
export interface ProblemSource {
  readonly dispatcher: Pick<Dispatcher, 'flushNow'>;
  readonly onCall: { preview(flush: Flush, dedupAtMs: number): FlushPreview };
  readonly pipeline: Pick<NotificationPipeline, 'log'>;
}

/**
 * Lists a group's due notifications that have failed, are paused or are overdue. Receiver health, the alert list and explain
 * all use it, so that they agree on "not delivered".
 */
export function deliveryProblems(
  { group, flushingSinceMs }: LiveGroup,
  nowMs: number,
  { dispatcher, onCall, pipeline }: ProblemSource,
): readonly DeliveryProblem[] {
  if (group.failures.length === 0 && flushingSinceMs === undefined) return [];
  const next = onCall.preview(dispatcher.flushNow(group), nowMs);
  // Alerts that are muted by now would not be sent anyway.
  if (next.alerts.length === 0) return [];
  const isLong = nowMs - (flushingSinceMs ?? nowMs) >= REPORT_AFTER_MS;
  return next.integrations.flatMap(({ integration, reason, failing, pausedUntilMs }) => {
    const failed = failureOf(group.failures, integration.name, integration.index);
    const error = failing?.message ?? failed?.message;
    // With min_interval, a long flush is no sign of a failure.
    const isOverdue = isLong && integration.minInterval === undefined;
    const isDelayed = error !== undefined || pausedUntilMs !== undefined || isOverdue;
    if (!isDelayed || !shouldNotify(reason)) return [];
    const { sinceMs = flushingSinceMs ?? nowMs, flushes = 0, isPermanent = false } = failed ?? {};
    const isLasting = flushes >= REPORT_AFTER_FLUSHES || nowMs - sinceMs >= REPORT_AFTER_MS;
    const last = pipeline.log
      .evidence(integration.receiver, group.key)
      .find((each) => each.integration === integration);
    return {
      integration,
      sinceMs,
      error,
      isRequestError: failing !== undefined,
      pausedUntilMs,
      isReportable: isOverdue || (error !== undefined && (isPermanent || isLasting)),
      undelivered: next.alerts
        .filter(({ status, alert }) => status === 'firing' && !(last && hasNotified(last, alert)))
        .map(({ alert }) => alert),
    };
  });
}

/** The first error and the first pause among the problems of a receiver's integrations. */
export function problemCause(
  problems: readonly DeliveryProblem[],
): Pick<DeliveryProblem, 'error' | 'pausedUntilMs'> {
  return {
    error: problems.find(({ error }) => error !== undefined)?.error,
    pausedUntilMs: problems.find((each) => each.pausedUntilMs !== undefined)?.pausedUntilMs,
  };
}
