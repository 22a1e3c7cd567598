import { Body, Get, HttpCode, Param, Post } from '@nestjs/common';
import {
  type PagePreview,
  pagePreviewSchema,
  pageRequest,
  type PageRequest,
  type PageResponse,
  pageResponseSchema,
} from '../../../contract/incident-actions.ts';
import type { Caller } from '../../access/caller.ts';
import { CurrentCaller } from '../../access/current-caller.decorator.ts';
import { EXT_BODY } from '../../http/body-limits.ts';
import { Endpoint } from '../../http/endpoint.ts';
import { ExtController } from '../common/ext-controller.ts';
import { PagesService } from '../../../on-call/responding/incidents/pages.service.ts';

const NOT_FOUND = 'The schedule does not exist, or has no `page_labels`.';

@ExtController('schedules')
export class PagesController {
  constructor(private readonly service: PagesService) {}

  @Get(':name/pages/preview')
  @Endpoint({
    summary: 'Preview whom a page would notify',
    role: 'viewer',
    response: pagePreviewSchema,
    errors: { 404: NOT_FOUND },
  })
  preview(@Param('name') schedule: string): PagePreview {
    return this.service.preview(schedule);
  }

  @Post(':name/pages')
  @HttpCode(200)
  @Endpoint({
    summary: 'Page a team',
    description: 'Idempotent. Creates an alert that fires until it is resolved.',
    role: 'responder',
    bodyLimits: EXT_BODY,
    response: pageResponseSchema,
    errors: {
      404: NOT_FOUND,
      409: 'The page would be muted or reach no integration, the preview is outdated, or the ID has another message.',
      503: 'The server is at a limit, or was stalled. Retry with the same ID.',
    },
  })
  page(
    @Param('name') schedule: string,
    @Body({ schema: pageRequest }) { id, message, preview, by }: PageRequest,
    @CurrentCaller() caller: Caller,
  ): Promise<PageResponse> {
    const page = {
      schedule,
      id,
      message: message.trim().toWellFormed(),
      by: caller.requiredAuthor(by),
    };
    return this.service.page(page, preview, caller);
  }
}
