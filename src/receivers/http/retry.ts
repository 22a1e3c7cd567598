import { CodedError, summarizeError } from '../../base/errors.ts';
import type { FailureReason, SendFailure, SendResult } from '../../notify/notifier.ts';
import { ABORTED, HttpError, OVERDUE } from '../../go/http-client/http-sender.ts';

/** Maximum characters of a response in an error message. */
const DETAILS_LIMIT = 2048;

export const TOO_MANY_REQUESTS = 429;

/** Bad Gateway and Gateway Timeout: the service behind the gateway may have accepted the request. */
const GATEWAY_STATUSES: ReadonlySet<number> = new Set([502, 504]);

/** Bad Request, Content Too Large and Unprocessable Content. Other client errors concern the address or the account. */
const CONTENT_STATUSES: ReadonlySet<number> = new Set([400, 413, 422]);

/** Error codes that can occur after the request was written, unlike those of DNS, connect and TLS. */
const INTERRUPTED =
  /^(ECONNRESET|ECONNABORTED|EPIPE|ETIMEDOUT|ERR_HTTP2_|ERR_STREAM_|HPE_|http_failed)/;

export interface StatusReply {
  readonly status: number;
  /** The response body, or the details that the integration extracted from it. */
  readonly details: string;
}

/** 2xx is success. 5xx, 429 and `retryCodes` are retryable. Anything else is a permanent failure. */
export function resultOfStatus(
  { status, details }: StatusReply,
  retryCodes: readonly number[] = [],
): SendResult {
  const hundreds = Math.trunc(status / 100);
  if (hundreds === 2) return { kind: 'sent' };
  const shown = truncateDetails(details);
  return {
    kind: 'failed',
    retry: hundreds === 5 || status === TOO_MANY_REQUESTS || retryCodes.includes(status),
    ...causeOfStatus(status),
    message: `unexpected status code ${status}${shown === '' ? '' : `: ${shown}`}`,
    ...(GATEWAY_STATUSES.has(status) && { isOutcomeUnknown: true }),
  };
}

/** Truncates response text for an error message. */
export function truncateDetails(details: string): string {
  return details.length > DETAILS_LIMIT ? `${details.slice(0, DETAILS_LIMIT)}…` : details;
}

export function causeOfStatus(status: number): Pick<SendFailure, 'reason' | 'isContentRejected'> {
  const reason = reasonOfStatus(status);
  return CONTENT_STATUSES.has(status) ? { reason, isContentRejected: true } : { reason };
}

/** The `reason` label for a status code. Source: `GetFailureReasonFromStatusCode` of Alertmanager. */
function reasonOfStatus(status: number): FailureReason {
  if (status === 401 || status === 403) return 'authError';
  if (status === TOO_MANY_REQUESTS) return 'rateLimited';
  switch (Math.trunc(status / 100)) {
    case 4:
      return 'clientError';
    case 5:
      return 'serverError';
    default:
      return 'other';
  }
}

/** The result of an attempt that got no response. Retryable unless the caller cancelled it. */
export function resultOfError(
  error: unknown,
  signal: AbortSignal,
  unreachableReason: FailureReason = 'other',
): SendResult {
  const reason = signal.aborted ? reasonOfAbort(signal) : unreachableReason;
  const isOverdue = error instanceof HttpError && error.code === OVERDUE;
  const failed = { kind: 'failed', retry: true, reason, ...summarizeError(error) } as const;
  if (isOverdue) return { ...failed, isOverdue };
  const isInterrupted =
    error instanceof HttpError && (error.code === ABORTED || INTERRUPTED.test(error.code));
  return signal.aborted || isInterrupted ? { ...failed, isOutcomeUnknown: true } : failed;
}

/** Recognizes deadlines by the name of the abort reason, such as `TimeoutError`. */
function reasonOfAbort(signal: AbortSignal): FailureReason {
  const reason: unknown = signal.reason;
  const name = typeof reason === 'object' && reason !== null && 'name' in reason ? reason.name : '';
  const byDeadline = /deadline|timeout/i.test(String(name));
  return byDeadline ? 'contextDeadlineExceeded' : 'contextCanceled';
}

/** A failure that a retry cannot fix. `problem` is a message or a caught error. */
export function finalFailure(problem: unknown, reason = reasonOfProblem(problem)): SendResult {
  return { kind: 'failed', retry: false, reason, ...summarizeError(problem) };
}

function reasonOfProblem(problem: unknown): FailureReason {
  const code = problem instanceof CodedError ? problem.code : undefined;
  if (code === 'template') return 'templateError';
  return code === 'unreadable' ? 'fileReadError' : 'other';
}
