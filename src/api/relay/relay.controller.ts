import { Body, Controller, Headers, HttpCode, Post, Query } from '@nestjs/common';
import { CodedError, messageOf } from '../../base/errors.ts';
import { Logger } from '../../base/logger.ts';
import { formatWarnings } from '../../notify/warnings.ts';
import { readMessage } from '../../receivers/relay/message.ts';
import { Relay } from '../../receivers/relay/relay.ts';
import { ApiError } from '../http/api-error.ts';
import { MESSAGE_BODY } from '../http/body-limits.ts';
import { Endpoint } from '../http/endpoint.ts';
import type { QueryValues } from '../http/query-string.ts';
import { readBasicAuth } from '../web-auth/basic-auth.ts';

/** Shorter than the timeout of most clients. */
const TIMEOUT_MS = 8000;

/** Relays messages for clients that were set up for a chat gateway with this URL scheme. */
@Controller()
export class RelayController {
  readonly #logger: Logger;

  constructor(
    private readonly relay: Relay,
    logger: Logger,
  ) {
    this.#logger = logger.with({ component: 'relay' });
  }

  /** Returns 503 for a retryable failure, so that an upstream Alertmanager retries, and 400 otherwise. */
  @Post(':client/webhook')
  @HttpCode(200)
  @Endpoint({
    summary: 'Relay a message to a chat service, if `relay` is configured',
    role: 'sender',
    bodyLimits: MESSAGE_BODY,
    catchAll: true,
    isEnabled: (resolve) => resolve(Relay).isOn,
  })
  async post(
    @Query() query: QueryValues,
    @Body() body: string | undefined,
    @Headers('authorization') authorization: string | undefined,
    @Headers('content-type') contentType: string | undefined,
  ): Promise<{ readonly status: 'sent'; readonly warning?: string }> {
    try {
      const user = readBasicAuth(authorization)?.user;
      const message = readMessage(firstValues(query), body ?? '', contentType, user);
      const result = await this.relay.send(message, AbortSignal.timeout(TIMEOUT_MS));
      if (result.kind === 'failed') throw ApiError.fromSummary(result.retry ? 503 : 400, result);
      return {
        status: 'sent',
        ...(result.warnings && { warning: formatWarnings(result.warnings) }),
      };
    } catch (error) {
      this.#logger.warn('failed to relay message', { err: error });
      throw error instanceof CodedError && !(error instanceof ApiError)
        ? ApiError.withCode(400, messageOf(error))
        : error;
    }
  }
}

function firstValues(query: QueryValues): Readonly<Record<string, string>> {
  return Object.fromEntries(Object.entries(query).map(([name, [first = '']]) => [name, first]));
}
