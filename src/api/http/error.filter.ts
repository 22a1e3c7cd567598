import { type ArgumentsHost, Catch, type ExceptionFilter, HttpException } from '@nestjs/common';
import type { FastifyReply } from 'fastify';
import { CodedError, messageOf, RejectedChange, stackOf, unhandled } from '../../base/errors.ts';
import type { Logger } from '../../base/logger.ts';
import { LIMIT_EXCEEDED } from '../../on-call/acknowledgements/capacity.ts';
import { INVALID_OVERRIDE } from '../../on-call/schedules/override-edits.ts';
import { ApiError } from './api-error.ts';

/** The status for each `CodedError` code that features throw to the client. Any other code is unexpected. */
const STATUS_BY_CODE: Readonly<Record<string, number>> = {
  invalid: 400,
  [INVALID_OVERRIDE]: 400,
  [LIMIT_EXCEEDED]: 400,
  not_found: 404,
  conflict: 409,
  unavailable: 503,
};

/** Converts exceptions to Alertmanager's error bodies. */
@Catch()
export class ErrorFilter implements ExceptionFilter {
  readonly #logger: Logger;

  constructor(logger: Logger) {
    this.#logger = logger;
  }

  catch(error: unknown, host: ArgumentsHost): void {
    const reply = host.switchToHttp().getResponse<FastifyReply>();
    const apiError = this.toApiError(error);
    if (reply.sent) return;
    void reply
      .code(apiError.status)
      .headers(apiError.headers)
      .type('application/json')
      .send(Buffer.from(apiError.body));
  }

  /** Logs unexpected errors. */
  toApiError(error: unknown): ApiError {
    if (error instanceof ApiError) return error;
    const coded = error instanceof CodedError ? STATUS_BY_CODE[error.code] : undefined;
    if (coded !== undefined) {
      if (stackOf(error) !== undefined) this.#log(error);
      const reason = error instanceof RejectedChange ? error.reason : undefined;
      return ApiError.withCode(coded, messageOf(error)).withReason(reason);
    }
    const status = frameworkStatus(error);
    if (status < 500) return ApiError.withCode(status, messageOf(error));
    this.#log(error instanceof CodedError ? error : unhandled(error));
    return ApiError.plain(500, messageOf(error));
  }

  #log(error: unknown): void {
    this.#logger.error('unexpected error handling request', { component: 'api', err: error });
  }
}

/** Nest's and Fastify's own errors carry their status, such as 413 for a body over the limit. */
function frameworkStatus(error: unknown): number {
  if (error instanceof HttpException) return error.getStatus();
  if (error instanceof Error && 'statusCode' in error && typeof error.statusCode === 'number')
    return error.statusCode;
  return 500;
}
