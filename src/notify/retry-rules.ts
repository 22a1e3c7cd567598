import type { BackoffOptions } from '../base/backoff.ts';
import type { SendFailure, SendResult } from './notifier.ts';

/** Alertmanager's retry backoff. */
export const RETRY_BACKOFF: BackoffOptions = {
  initialMs: 500,
  factor: 1.5,
  jitter: 0.5,
  maxMs: 60_000,
};

/** Enough for a typical response, and small next to the jitter of a backoff that reaches the deadline. */
const RESPONSE_MARGIN_MS = 1000;

/**
 * Leaves a retry to the next flush, which is due at the deadline, if it would start just before. The deadline would abort
 * a request that the receiver may have accepted, and the next flush would send a duplicate.
 */
export function backoffAroundDeadline(backoffMs: number, untilDeadlineMs: number): number {
  const isInTime = backoffMs + RESPONSE_MARGIN_MS <= untilDeadlineMs;
  return isInTime ? backoffMs : Math.max(backoffMs, untilDeadlineMs + RESPONSE_MARGIN_MS);
}

/** Whether a retry would start just before the deadline after all: a destination that recovers ends all backoffs. */
export function isTooLateToRetry(
  failure: SendFailure | undefined,
  untilDeadlineMs: number,
): boolean {
  return failure !== undefined && !isRateLimited(failure) && untilDeadlineMs < RESPONSE_MARGIN_MS;
}

/** Whether the failure pauses the whole destination, rather than only this notification. */
export function isRateLimited({ retry, reason, pauseMs = 0 }: SendFailure): boolean {
  return pauseMs > 0 || (retry && reason === 'rateLimited');
}

export function pauseMessage(untilMs: number): string {
  return `destination paused until ${new Date(untilMs).toISOString()}`;
}

export function isRetryable(failure: SendFailure): boolean {
  return failure.retry || isRateLimited(failure);
}

/** Whether the request was dropped unsent after a process suspension. This is not a failure of the service. */
export function isOverdue(result: SendResult): boolean {
  return result.kind === 'failed' && result.isOverdue === true;
}
