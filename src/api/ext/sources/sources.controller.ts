import { Body, HttpCode, Param, Post, Put, Req, Res } from '@nestjs/common';
import type { FastifyReply, FastifyRequest } from 'fastify';
import { HEAP_LIMIT_RETRY_SECONDS } from '../../../alerts/heap-limit.ts';
import { confirmSubscription } from '../../../alerts/sources/confirm.ts';
import { requestToken } from '../../../alerts/sources/request-token.ts';
import { SOURCE_BODY_LIMITS } from '../../../alerts/sources/read-body.ts';
import type { Decoded } from '../../../alerts/sources/source-alert.ts';
import { SourceIntake } from '../../../alerts/sources/source-intake.ts';
import type { Source } from '../../../alerts/sources/source.ts';
import { Sources } from '../../../alerts/sources/sources.ts';
import { Clock } from '../../../base/clock.ts';
import { CodedError, messageOf } from '../../../base/errors.ts';
import { Logger } from '../../../base/logger.ts';
import { TimeSlices } from '../../../base/time-slices.ts';
import { MatcherParser } from '../../../labels/matchers/matcher-parser.ts';
import { type SourceResponse, sourceResponseSchema } from '../../../contract/sources.ts';
import { ApiError } from '../../http/api-error.ts';
import { hasDisconnected } from '../../http/disconnect.ts';
import { Endpoint, type EndpointOptions } from '../../http/endpoint.ts';
import { AuthenticatedUsers } from '../../web-auth/authenticated-users.ts';
import { ExtController } from '../common/ext-controller.ts';

/** Statuses that make a sender retry, by error code. Other coded errors are a 400. */
const RETRYABLE = new Map([
  ['source.limit', 429],
  ['source.stalled', 503],
]);

const WEBHOOK_ENDPOINT: EndpointOptions = {
  summary: 'Receive alerts in the format of an alert source',
  role: 'sender',
  access: 'source',
  consumes: 'any',
  bodyLimits: { ...SOURCE_BODY_LIMITS, isRaw: true },
  response: sourceResponseSchema,
  errors: {
    401: 'The token is missing or invalid.',
    404: 'The source does not exist.',
    429: 'The source has reached its alert limit.',
    503: 'The server is near its heap limit, or was stalled.',
  },
};

@ExtController('sources')
export class SourcesController {
  readonly #logger: Logger;

  constructor(
    private readonly sources: Sources,
    private readonly intake: SourceIntake,
    private readonly parser: MatcherParser,
    private readonly users: AuthenticatedUsers,
    logger: Logger,
    private readonly slices: TimeSlices,
    private readonly clock: Clock,
  ) {
    this.#logger = logger.with({ component: 'sources' });
  }

  /** Grafana can be configured to use PUT. */
  @Put(':name')
  @Endpoint(WEBHOOK_ENDPOINT)
  put(
    @Param('name') name: string,
    @Body() body: Uint8Array | undefined,
    @Req() request: FastifyRequest,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<SourceResponse> {
    return this.post(name, body, request, reply);
  }

  @Post(':name')
  @HttpCode(200)
  @Endpoint(WEBHOOK_ENDPOINT)
  async post(
    @Param('name') name: string,
    @Body() body: Uint8Array | undefined,
    @Req() request: FastifyRequest,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<SourceResponse> {
    const source = this.#authenticate(name, request, reply);
    try {
      const decoded = await this.slices.run(
        source.decode(body ?? new Uint8Array(), request.headers['content-type'], (label) =>
          this.parser.isValidLabelName(label),
        ),
      );
      const remarks = [...(decoded.remarks ?? []), ...(await this.#confirm(source, decoded))];
      for (const remark of remarks) this.#logger.info(remark, { source: name });
      const isAbandoned = await hasDisconnected(request.raw.socket, this.clock);
      await this.intake.accept(source.config, decoded.alerts, { isAbandoned });
      const resolved = decoded.alerts.filter(({ status }) => status === 'resolved').length;
      this.sources.metrics.taken(name, decoded.alerts.length - resolved, resolved);
      return { alerts: decoded.alerts.length, remarks };
    } catch (error) {
      this.sources.metrics.rejected(name);
      this.#logger.warn('request rejected', { source: name, err: error });
      if (!(error instanceof CodedError)) throw error;
      if (error.code === 'source.heap-limit')
        throw ApiError.withCode(503, error.message).withRetryAfter(HEAP_LIMIT_RETRY_SECONDS);
      throw ApiError.withCode(RETRYABLE.get(error.code) ?? 400, messageOf(error));
    }
  }

  #authenticate(name: string, request: FastifyRequest, reply: FastifyReply): Source {
    const source = this.sources.get(name);
    if (source === undefined)
      throw ApiError.withCode(404, `source ${JSON.stringify(name)} not found`);
    const isAllowed =
      !source.hasToken ||
      this.users.userOf(request.raw) !== undefined ||
      source.acceptsToken(requestToken(request.headers.authorization, request.url));
    if (isAllowed) return source;
    // SNS sends the password in its URL only after a challenge that names a realm.
    void reply.header('www-authenticate', 'Basic realm="Tocsin"');
    throw ApiError.withCode(401, `missing or invalid token for source ${name}`);
  }

  async #confirm({ config }: Source, { confirmUrl }: Decoded): Promise<readonly string[]> {
    if (confirmUrl === undefined) return [];
    const { visit } = this.sources;
    return [await confirmSubscription(confirmUrl, config.confirmHosts, visit)];
  }
}
