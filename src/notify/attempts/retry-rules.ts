import type { BackoffOptions } from '../../base/backoff.ts';
import type { SendFailure, SendResult } from '../notifier.ts';

/** Alertmanager's retry backoff. */
export const RETRY_BACKOFF: BackoffOptions = {
  initialMs: 500,
  factor: 1.5,
  jitter: 0.5,
  maxMs: 60_000,
};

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

/** Whether a process suspension left the request unsent. The service has not failed. Spec: delivery/destinations.spec.ts. */
export function isOverdue(result: SendResult): boolean {
  return result.kind === 'failed' && result.isOverdue === true;
}

/** Whether the failure is known to have another cause than this replica's network, such as the service's response. */
export function isRejected({ retry, reason }: SendFailure): boolean {
  return !retry || ['clientError', 'serverError', 'authError', 'rateLimited'].includes(reason);
}
