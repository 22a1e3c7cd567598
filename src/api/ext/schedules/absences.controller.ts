import { Body, HttpCode, Param, Post, Put } from '@nestjs/common';
import {
  type AbsenceRequest,
  absenceRequest,
  type AbsenceResponse,
  absenceResponseSchema,
  overrideId,
} from '../../../contract/schedules.ts';
import type { Caller } from '../../access/caller.ts';
import { CurrentCaller } from '../../access/current-caller.decorator.ts';
import { EXT_BODY } from '../../http/body-limits.ts';
import { Endpoint } from '../../http/endpoint.ts';
import { ExtController } from '../common/ext-controller.ts';
import { ScheduleChangesService } from '../../../on-call/responding/schedules/schedule-changes.service.ts';

@ExtController('absences')
export class AbsencesController {
  constructor(private readonly changes: ScheduleChangesService) {}

  @Put(':id')
  @Endpoint({
    summary: "Record an absence in all of a person's schedules",
    role: 'responder',
    description:
      'Idempotent. Atomically creates an override with this ID in each schedule. All must be in scope.',
    bodyLimits: EXT_BODY,
    response: absenceResponseSchema,
  })
  put(
    @Param('id', { schema: overrideId }) id: string,
    @Body({ schema: absenceRequest }) body: AbsenceRequest,
    @CurrentCaller() caller: Caller,
  ): Promise<AbsenceResponse> {
    return this.changes.absence(id, body, { caller });
  }

  @Post(':id/preview')
  @HttpCode(200)
  @Endpoint({
    summary: 'Preview an absence',
    role: 'viewer',
    bodyLimits: EXT_BODY,
    response: absenceResponseSchema,
  })
  preview(
    @Param('id', { schema: overrideId }) id: string,
    @Body({ schema: absenceRequest }) body: AbsenceRequest,
    @CurrentCaller() caller: Caller,
  ): Promise<AbsenceResponse> {
    return this.changes.absence(id, body, { caller, isPreview: true });
  }
}
