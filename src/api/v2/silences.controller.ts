import {
  Body,
  Controller,
  Delete,
  Get,
  Header,
  HttpCode,
  Param,
  Post,
  Query,
  Res,
} from '@nestjs/common';
import type { FastifyReply } from 'fastify';
import { Clock } from '../../base/clock.ts';
import { CodedError, messageOf } from '../../base/errors.ts';
import { Logger } from '../../base/logger.ts';
import { TimeSlices } from '../../base/time-slices.ts';
import { MatcherParser } from '../../labels/matchers/matcher-parser.ts';
import type { Matcher } from '../../labels/matchers/matcher.ts';
import { Silences } from '../../muting/silences/silences.ts';
import type { Caller } from '../access/caller.ts';
import { CurrentCaller } from '../access/current-caller.decorator.ts';
import { Audit } from '../../audit/audit.ts';
import { ApiError } from '../http/api-error.ts';
import { MESSAGE_BODY } from '../http/body-limits.ts';
import { Endpoint } from '../http/endpoint.ts';
import type { QueryValues } from '../http/query-string.ts';
import { streamResponse } from '../http/stream-response.ts';
import { decodeSilence } from './decode-silence.ts';
import { SilenceAuthorizer } from './silence-authorizer.ts';
import { SilenceIdPipe } from './silence-id.pipe.ts';
import { printSilence, printSilences } from './silence-json.ts';
import { parseSilenceQuery } from './silence-query.ts';

@Controller('api/v2')
export class SilencesController {
  readonly #logger: Logger;

  constructor(
    private readonly silences: Silences,
    private readonly authorizer: SilenceAuthorizer,
    private readonly parser: MatcherParser,
    private readonly audit: Audit,
    private readonly clock: Clock,
    logger: Logger,
    private readonly slices: TimeSlices,
  ) {
    this.#logger = logger.with({ component: 'api' });
  }

  @Get('silences')
  @Header('content-type', 'application/json')
  @Endpoint({ summary: 'List silences', role: 'viewer' })
  list(@Query() query: QueryValues, @Res() reply: FastifyReply): Promise<void> {
    const parse = (input: string): Matcher => this.parser.parseMatcher(input, 'api');
    const found = this.silences.query(parseSilenceQuery(query, parse), this.clock.now());
    return streamResponse(reply, this.slices, printSilences(found));
  }

  /** Responds once the silence is stored and in effect. */
  @Post('silences')
  @HttpCode(200)
  @Header('content-type', 'application/json')
  @Endpoint({ summary: 'Create or update a silence', role: 'responder', bodyLimits: MESSAGE_BODY })
  async post(@Body() body: string | undefined, @CurrentCaller() caller: Caller): Promise<Buffer> {
    try {
      const nowMs = this.clock.now();
      const posted = decodeSilence(body ?? '', nowMs);
      const silence = this.authorizer.authorizeSet(caller, posted, nowMs);
      const id = await this.audit.recordSilenceChanges(
        caller,
        (listener) => this.silences.set(silence, nowMs, listener),
        this.silences.get(silence.id, nowMs)?.record,
      );
      return Buffer.from(`{"silenceID":"${id}"}\n`);
    } catch (error) {
      throw this.#toApiError('Failed to create silence', error);
    }
  }

  @Get('silence/:silenceID')
  @Endpoint({ summary: 'Get a silence', role: 'viewer' })
  get(
    @Param('silenceID', new SilenceIdPipe()) id: string,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Buffer | undefined {
    const found = this.silences.get(id, this.clock.now());
    if (found === undefined) {
      reply.code(404);
      return undefined;
    }
    reply.type('application/json');
    return printSilence(found);
  }

  /** An already expired silence is left unchanged. */
  @Delete('silence/:silenceID')
  @Endpoint({ summary: 'Expire a silence', role: 'responder' })
  async expire(
    @Param('silenceID', new SilenceIdPipe()) id: string,
    @CurrentCaller() caller: Caller,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<void> {
    try {
      this.authorizer.authorizeExpire(caller, id, this.clock.now());
      await this.audit.recordSilenceChanges(caller, (listener) =>
        this.silences.expire(id, this.clock.now(), listener),
      );
    } catch (error) {
      const apiError = this.#toApiError('Failed to expire silence', error);
      if (apiError.status !== 404) throw apiError;
      reply.code(404);
    }
  }

  #toApiError(logMessage: string, error: unknown): ApiError {
    const apiError =
      error instanceof ApiError ? error : ApiError.plain(statusOf(error), messageOf(error));
    // Like Alertmanager, does not log malformed bodies.
    if (apiError.bodyCode === undefined) this.#logger.error(logMessage, { err: error });
    return apiError;
  }
}

function statusOf(error: unknown): number {
  if (!(error instanceof CodedError)) return 500;
  if (error.code === 'not_found') return 404;
  return error.code === 'invalid' ? 400 : 500;
}
