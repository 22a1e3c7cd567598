import { Body, Delete, Get, HttpCode, Param, Post, Put, Query } from '@nestjs/common';
import * as z from 'zod/mini';
import type { Caller } from '../../access/caller.ts';
import { CurrentCaller } from '../../access/current-caller.decorator.ts';
import {
  type FeedsResponse,
  feedsResponseSchema,
  overrideId,
  type OverridePreview,
  overridePreviewSchema,
  overrideRequest,
  type OverrideResponse,
  overrideResponseSchema,
  type SchedulesResponse,
  schedulesResponseSchema,
  type ShiftsResponse,
  shiftsResponseSchema,
  swapRequest,
  type SwapResponse,
  swapResponseSchema,
} from '../../../contract/schedules.ts';
import { EXT_BODY } from '../../http/body-limits.ts';
import { Endpoint } from '../../http/endpoint.ts';
import { ExtController } from '../common/ext-controller.ts';
import { timestampParam } from '../common/query-params.ts';
import { ScheduleChangesService } from '../../../on-call/responding/schedules/schedule-changes.service.ts';
import { SchedulesService } from '../../../on-call/responding/schedules/schedules.service.ts';

const listQuery = z.object({ at: timestampParam('The time to report on. Defaults to now.') });
const shiftsQuery = z.object({
  from: timestampParam('Defaults to now.'),
  to: timestampParam(
    'At most 92 days after `from`. Defaults to the first handover at least four weeks after it.',
  ),
});
/** The IDs of a swap's overrides are two characters longer. */
const swapId = overrideId.check(z.maxLength(126));

const NO_SCHEDULE = 'No schedule has this name.';
const NO_OVERRIDE = 'The override does not exist, or has ended.';

@ExtController('schedules')
export class SchedulesController {
  constructor(
    private readonly service: SchedulesService,
    private readonly changes: ScheduleChangesService,
  ) {}

  @Get()
  @Endpoint({
    summary: 'List on-call schedules',
    role: 'viewer',
    response: schedulesResponseSchema,
  })
  list(
    @Query({ schema: listQuery }) { at }: z.infer<typeof listQuery>,
    @CurrentCaller() caller: Caller,
  ): Promise<SchedulesResponse> {
    return this.service.list(caller, at);
  }

  @Get(':name/shifts')
  @Endpoint({
    summary: 'List the shifts of a schedule',
    role: 'viewer',
    description: 'Past shifts are recorded, and kept for `--on-call.retention`.',
    response: shiftsResponseSchema,
    errors: { 404: NO_SCHEDULE },
  })
  shifts(
    @Param('name') name: string,
    @Query({ schema: shiftsQuery }) { from, to }: z.infer<typeof shiftsQuery>,
  ): Promise<ShiftsResponse> {
    return this.service.shifts(name, from, to);
  }

  @Get(':name/feeds')
  @Endpoint({
    summary: 'List the calendar feeds of a schedule',
    role: 'viewer',
    response: feedsResponseSchema,
    errors: { 404: NO_SCHEDULE },
  })
  feeds(@Param('name') name: string): FeedsResponse {
    return { feeds: this.service.feeds(name) };
  }

  @Post(':name/overrides/:id/preview')
  @HttpCode(200)
  @Endpoint({
    summary: 'Preview an override',
    role: 'viewer',
    bodyLimits: EXT_BODY,
    response: overrideResponseSchema,
    errors: { 404: NO_SCHEDULE },
  })
  preview(
    @Param('name') name: string,
    @Param('id', { schema: overrideId }) id: string,
    @Body({ schema: overrideRequest }) body: z.infer<typeof overrideRequest>,
    @CurrentCaller() caller: Caller,
  ): Promise<OverrideResponse> {
    return this.changes.override(name, id, body, { caller, isPreview: true });
  }

  @Put(':name/overrides/:id')
  @Endpoint({
    summary: 'Create or replace an override',
    role: 'responder',
    description:
      'Idempotent. The client chooses the ID. A new override without effect is rejected.',
    bodyLimits: EXT_BODY,
    response: overrideResponseSchema,
    errors: { 404: NO_SCHEDULE },
  })
  put(
    @Param('name') name: string,
    @Param('id', { schema: overrideId }) id: string,
    @Body({ schema: overrideRequest }) body: z.infer<typeof overrideRequest>,
    @CurrentCaller() caller: Caller,
  ): Promise<OverrideResponse> {
    return this.changes.override(name, id, body, { caller });
  }

  @Put(':name/swaps/:id')
  @Endpoint({
    summary: 'Swap two shifts',
    role: 'responder',
    description:
      'Idempotent. Atomically creates the overrides `ID.1` and `ID.2`, in which the members replace each other. The exact reverse of a swap deletes that swap instead.',
    bodyLimits: EXT_BODY,
    response: swapResponseSchema,
    errors: { 404: NO_SCHEDULE },
  })
  swap(
    @Param('name') name: string,
    @Param('id', { schema: swapId }) id: string,
    @Body({ schema: swapRequest }) body: z.infer<typeof swapRequest>,
    @CurrentCaller() caller: Caller,
  ): Promise<SwapResponse> {
    return this.changes.swap(name, id, body, { caller });
  }

  @Post(':name/swaps/:id/preview')
  @HttpCode(200)
  @Endpoint({
    summary: 'Preview a swap',
    role: 'viewer',
    bodyLimits: EXT_BODY,
    response: swapResponseSchema,
    errors: { 404: NO_SCHEDULE },
  })
  previewSwap(
    @Param('name') name: string,
    @Param('id', { schema: swapId }) id: string,
    @Body({ schema: swapRequest }) body: z.infer<typeof swapRequest>,
    @CurrentCaller() caller: Caller,
  ): Promise<SwapResponse> {
    return this.changes.swap(name, id, body, { caller, isPreview: true });
  }

  @Delete(':name/changes/:id')
  @Endpoint({
    summary: 'Cancel an override, a swap or an absence',
    role: 'responder',
    description:
      'Idempotent. Deletes both overrides of a swap, or those of an absence in all schedules.',
    response: overridePreviewSchema,
    errors: { 404: NO_OVERRIDE },
  })
  cancel(
    @Param('name') name: string,
    @Param('id') id: string,
    @CurrentCaller() caller: Caller,
  ): Promise<OverridePreview> {
    return this.changes.cancel(name, id, { caller });
  }

  @Get(':name/changes/:id/cancellation')
  @Endpoint({
    summary: 'Preview a cancellation',
    role: 'viewer',
    response: overridePreviewSchema,
    errors: { 404: NO_OVERRIDE },
  })
  previewCancellation(
    @Param('name') name: string,
    @Param('id') id: string,
    @CurrentCaller() caller: Caller,
  ): Promise<OverridePreview> {
    return this.changes.cancel(name, id, { caller, isPreview: true });
  }

  @Delete(':name/overrides/:id')
  @HttpCode(204)
  @Endpoint({
    summary: 'Delete an override',
    role: 'responder',
    description:
      'Idempotent. The response is empty. To be warned of conflicts, cancel the override instead.',
    errors: { 404: NO_OVERRIDE },
  })
  remove(
    @Param('name') name: string,
    @Param('id') id: string,
    @CurrentCaller() caller: Caller,
  ): Promise<void> {
    return this.changes.delete(name, id, caller);
  }
}
