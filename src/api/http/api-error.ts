import { CodedError, type ErrorSummary, withStack } from '../../base/errors.ts';
import type { ErrorReason } from '../../contract/common.ts';

/**
 * An error response. Alertmanager has two formats: its handlers return a JSON string, and go-openapi returns
 * `{"code":…,"message":…}`. `/api/ext/v1` uses only the second.
 */
export class ApiError extends CodedError {
  readonly status: number;
  /** The `code` field; undefined if the body is a JSON string. */
  readonly bodyCode: number | undefined;
  readonly headers: Readonly<Record<string, string>>;
  readonly reason: ErrorReason | undefined;

  private constructor(
    status: number,
    bodyCode: number | undefined,
    message: string,
    {
      headers = {},
      reason,
      ...options
    }: ErrorOptions & Partial<Pick<ApiError, 'headers' | 'reason'>> = {},
  ) {
    super('api', message, options);
    this.status = status;
    this.bodyCode = bodyCode;
    this.headers = headers;
    this.reason = reason;
  }

  /** An error whose body is a JSON string. */
  static plain(status: number, message: string): ApiError {
    return new ApiError(status, undefined, message);
  }

  /** An error with `code` and `message`. go-openapi has its own codes for validation errors. */
  static withCode(status: number, message: string, code: number = status): ApiError {
    return new ApiError(status, code, message);
  }

  /** Like {@link withCode}, for a failed result. Keeps its stack trace for the caller to log; the response omits it. */
  static fromSummary(status: number, { message, stack }: ErrorSummary): ApiError {
    return new ApiError(status, status, message, withStack(stack));
  }

  withReason(reason: ErrorReason | undefined): ApiError {
    return new ApiError(this.status, this.bodyCode, this.message, { reason });
  }

  withRetryAfter(seconds: number): ApiError {
    const headers = { 'retry-after': `${seconds}` };
    return new ApiError(this.status, this.bodyCode, this.message, { headers });
  }

  get body(): string {
    return this.bodyCode === undefined
      ? `${JSON.stringify(this.message)}\n`
      : JSON.stringify({ code: this.bodyCode, message: this.message, reason: this.reason });
  }
}
