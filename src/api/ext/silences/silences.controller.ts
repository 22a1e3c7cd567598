import { Body, Get, Headers, HttpCode, Param, Post, Query, Res } from '@nestjs/common';
import * as z from 'zod/mini';
import { mapInSteps, TimeSlices } from '../../../base/time-slices.ts';
import { MatcherParser } from '../../../labels/matchers/matcher-parser.ts';
import type { Caller } from '../../access/caller.ts';
import { CurrentCaller } from '../../access/current-caller.decorator.ts';
import {
  type ExpirePreview,
  expirePreviewSchema,
  expireRequest,
  type ExpireRequest,
  type ExpireResponse,
  expireResponseSchema,
  previewRequest,
  type PreviewRequest,
  type PreviewResponse,
  previewResponseSchema,
  saveSilenceRequest,
  type SaveSilenceRequest,
  SILENCE_SORTS,
  SILENCE_STATES,
  type SilenceDetail,
  silenceDetailSchema,
  silencesResponseSchema,
  type SilenceView,
  silenceViewSchema,
} from '../../../contract/silences.ts';
import { EXT_BODY } from '../../http/body-limits.ts';
import { Endpoint } from '../../http/endpoint.ts';
import { parseFilter } from '../common/errors.ts';
import { type ETagReply, NOT_MODIFIED, withETag } from '../common/etag.ts';
import { ExtController } from '../common/ext-controller.ts';
import {
  countParam,
  enumListParam,
  listParam,
  singleParam,
  textParam,
} from '../common/query-params.ts';
import { markScope, scopeAdvice } from './scope-advice.ts';
import { SilenceSaver } from './silence-saver.ts';
import { SilencesService } from './silences.service.ts';

const listQuery = z.object({
  state: enumListParam(SILENCE_STATES, 'Silences in any of these states.'),
  filter: listParam('A matcher that the silence must contain.'),
  search: textParam('Words to find in the creator, comment, ID or matchers.'),
  sort: singleParam(
    z.optional(z.enum(SILENCE_SORTS)),
    '`newest`: latest start first. By default, as in API v2: the next to end or start comes first.',
  ),
  collapse: singleParam(
    z.optional(z.enum(['related'])),
    '`related`: list and count related silences as one, with the alerts of all.',
  ),
  limit: countParam('Number of silences.', 100, 500),
  offset: countParam('Number of silences to skip.', 0),
});

@ExtController('silences')
export class SilencesController {
  constructor(
    private readonly service: SilencesService,
    private readonly saver: SilenceSaver,
    private readonly parser: MatcherParser,
    private readonly slices: TimeSlices,
  ) {}

  @Get()
  @Endpoint({
    summary: 'List silences with the number of alerts they match',
    role: 'viewer',
    response: silencesResponseSchema,
    errors: NOT_MODIFIED,
  })
  async list(
    @Query({ schema: listQuery })
    { state, filter, search, sort, collapse, limit, offset }: z.infer<typeof listQuery>,
    @CurrentCaller() caller: Caller,
    @Headers('if-none-match') ifNoneMatch: string | undefined,
    @Res({ passthrough: true }) reply: ETagReply,
  ): Promise<Buffer | undefined> {
    const response = await this.service.list({
      states: state && new Set(state),
      filter: parseFilter(filter, this.parser),
      search,
      sort,
      collapsesRelated: collapse === 'related',
      limit,
      offset,
    });
    const page = await this.slices.run(
      mapInSteps(response.page, (each) => markScope(each, caller)),
    );
    return this.slices.run(withETag({ ...response, page }, ifNoneMatch, reply));
  }

  @Post()
  @HttpCode(200)
  @Endpoint({
    summary: 'Create or edit a silence',
    role: 'responder',
    description:
      'Idempotent on every replica, unlike API v2. New matchers or a later start replace an active silence, which changes its ID.',
    bodyLimits: EXT_BODY,
    response: silenceViewSchema,
    errors: { 404: 'The silence to edit does not exist.', 409: 'The silence has expired.' },
  })
  save(
    @Body({ schema: saveSilenceRequest }) body: SaveSilenceRequest,
    @CurrentCaller() caller: Caller,
  ): Promise<SilenceView> {
    return this.saver.save(body, caller);
  }

  @Get(':id')
  @Endpoint({
    summary: 'Get a silence with its audit log',
    role: 'viewer',
    response: silenceDetailSchema,
    errors: { 404: 'The silence does not exist.' },
  })
  async get(@Param('id') id: string, @CurrentCaller() caller: Caller): Promise<SilenceDetail> {
    return markScope(await this.service.get(id), caller);
  }

  @Post('preview')
  @HttpCode(200)
  @Endpoint({
    summary: 'Preview the alerts that a silence would mute',
    role: 'viewer',
    bodyLimits: EXT_BODY,
    response: previewResponseSchema,
  })
  async preview(
    @Body({ schema: previewRequest }) body: PreviewRequest,
    @CurrentCaller() caller: Caller,
  ): Promise<PreviewResponse> {
    return { ...(await this.service.preview(body, caller)), ...scopeAdvice(body, caller) };
  }

  @Post('expire/preview')
  @HttpCode(200)
  @Endpoint({
    summary: 'Count the alerts that expiring silences would unmute',
    role: 'viewer',
    bodyLimits: EXT_BODY,
    response: expirePreviewSchema,
  })
  previewExpiry(@Body({ schema: expireRequest }) { ids }: ExpireRequest): Promise<ExpirePreview> {
    return this.service.previewExpiry(ids);
  }

  @Post('expire')
  @HttpCode(200)
  @Endpoint({
    summary: 'Expire several silences',
    role: 'responder',
    description:
      'Includes their related silences. Also skips occurrences of planned silences that have not been created yet.',
    bodyLimits: EXT_BODY,
    response: expireResponseSchema,
  })
  async expire(
    @Body({ schema: expireRequest }) { ids }: ExpireRequest,
    @CurrentCaller() caller: Caller,
  ): Promise<ExpireResponse> {
    return { silences: await this.service.expire(ids, caller) };
  }
}
