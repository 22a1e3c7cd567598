import { Body, HttpCode, Post } from '@nestjs/common';
import type { Alert } from '../../../alerts/alert.ts';
import { TimeSlices } from '../../../base/time-slices.ts';
import {
  escalateRequest,
  type EscalateRequest,
  type EscalationPreview,
  escalationPreviewRequest,
  type EscalationPreviewRequest,
  escalationPreviewSchema,
} from '../../../contract/incident-actions.ts';
import { AlertLookup } from '../../../explain/alert-lookup.ts';
import type { Caller } from '../../access/caller.ts';
import { CurrentCaller } from '../../access/current-caller.decorator.ts';
import { EXT_BODY } from '../../http/body-limits.ts';
import { Endpoint } from '../../http/endpoint.ts';
import { ExtController } from '../common/ext-controller.ts';
import { EscalationsService } from './escalations.service.ts';

@ExtController('escalations')
export class EscalationsController {
  constructor(
    private readonly service: EscalationsService,
    private readonly alerts: AlertLookup,
    private readonly slices: TimeSlices,
  ) {}

  @Post('preview')
  @HttpCode(200)
  @Endpoint({
    summary: 'Preview the next escalation step of alerts',
    role: 'viewer',
    bodyLimits: EXT_BODY,
    response: escalationPreviewSchema,
  })
  async preview(
    @Body({ schema: escalationPreviewRequest }) { alerts, by = '' }: EscalationPreviewRequest,
    @CurrentCaller() caller: Caller,
  ): Promise<EscalationPreview> {
    const requester = caller.author(by.trim()) || caller.identity?.name;
    return this.service.preview(await this.#find(alerts), requester);
  }

  @Post()
  @HttpCode(204)
  @Endpoint({
    summary: 'Escalate alerts now',
    description:
      'Idempotent. Notifies the steps and ends the acknowledgements that the preview lists.',
    role: 'responder',
    bodyLimits: EXT_BODY,
    errors: {
      409: 'There is no next step, or the preview is outdated.',
    },
  })
  async escalate(
    @Body({ schema: escalateRequest }) body: EscalateRequest,
    @CurrentCaller() caller: Caller,
  ): Promise<void> {
    const by = caller.requiredAuthor(body.by);
    const authorize = (affected: readonly Alert[]): void => caller.checkAlerts(affected);
    await this.service.escalate(
      await this.#find(body.alerts),
      { preview: body.preview, by, allowsAnonymousPreview: true, authorize },
      caller,
    );
  }

  async #find(fingerprints: readonly string[]): Promise<readonly Alert[]> {
    return [...(await this.slices.run(this.alerts.findAll(fingerprints))).values()];
  }
}
