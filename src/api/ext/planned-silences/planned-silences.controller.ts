import { Body, Delete, Get, HttpCode, Param, Put } from '@nestjs/common';
import * as z from 'zod/mini';
import type { Caller } from '../../access/caller.ts';
import { CurrentCaller } from '../../access/current-caller.decorator.ts';
import {
  plannedRequest,
  type PlannedSilencesResponse,
  plannedSilencesResponseSchema,
  type PlannedSilenceView,
  plannedSilenceViewSchema,
} from '../../../contract/planned-silences.ts';
import { EXT_BODY } from '../../http/body-limits.ts';
import { Endpoint } from '../../http/endpoint.ts';
import { ExtController } from '../common/ext-controller.ts';
import { PlannedSilencesService } from './planned-silences.service.ts';

/** The name is replicated with every occurrence of the silence. */
const silenceName = z.string().check(z.maxLength(1024));
const WRITE_ERRORS = {
  409: 'The extensions file defines a silence with this name.',
};

@ExtController('silences')
export class PlannedSilencesController {
  constructor(private readonly service: PlannedSilencesService) {}

  @Get('planned')
  @Endpoint({
    summary: 'List planned silences',
    role: 'viewer',
    response: plannedSilencesResponseSchema,
  })
  async list(@CurrentCaller() caller: Caller): Promise<PlannedSilencesResponse> {
    const planned = await this.service.list();
    return { planned: planned.map((each) => caller.markSilence(each, [each.matchers])) };
  }

  @Put('named/:name')
  @Endpoint({
    summary: 'Create or replace a named silence',
    role: 'responder',
    description: 'Idempotent. Responds once the silence is stored and, if it is due, in effect.',
    bodyLimits: EXT_BODY,
    response: plannedSilenceViewSchema,
    errors: WRITE_ERRORS,
  })
  put(
    @Param('name', { schema: silenceName }) name: string,
    @Body({ schema: plannedRequest }) body: z.infer<typeof plannedRequest>,
    @CurrentCaller() caller: Caller,
  ): Promise<PlannedSilenceView> {
    return this.service.put(name, body, caller);
  }

  @Delete('named/:name')
  @HttpCode(204)
  @Endpoint({
    summary: 'Delete a named silence',
    role: 'responder',
    errors: { 404: 'No silence has this name.', ...WRITE_ERRORS },
  })
  remove(@Param('name') name: string, @CurrentCaller() caller: Caller): Promise<void> {
    return this.service.remove(name, caller);
  }
}
