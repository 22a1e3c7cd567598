import { Body, Get, HttpCode, Post } from '@nestjs/common';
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
import { type TargetsResponse, targetsResponseSchema } from '../../../contract/reassignments.ts';
import { AlertLookup } from '../../../explain/alert-lookup.ts';
import { assigneeTest } from '../../../explain/reassignments.ts';
import { ActiveGroups } from '../../../on-call/readers/active-groups.ts';
import { userResponder } from '../../../on-call/responding/acknowledgement-requests.ts';
import type { Caller } from '../../access/caller.ts';
import { CurrentCaller } from '../../access/current-caller.decorator.ts';
import { EXT_BODY } from '../../http/body-limits.ts';
import { Endpoint } from '../../http/endpoint.ts';
import { invalid } from '../common/errors.ts';
import { ExtController } from '../common/ext-controller.ts';
import { EscalationsService } from '../../../on-call/responding/incidents/escalations.service.ts';

const UNKNOWN_TARGET = 'No team or person has the name in `to`.';

@ExtController('escalations')
export class EscalationsController {
  constructor(
    private readonly service: EscalationsService,
    private readonly alerts: AlertLookup,
    private readonly groups: ActiveGroups,
    private readonly slices: TimeSlices,
  ) {}

  @Get('targets')
  @Endpoint({
    summary: 'List the teams and people that alerts can be reassigned to',
    role: 'viewer',
    response: targetsResponseSchema,
  })
  targets(): TargetsResponse {
    return { targets: this.service.targets };
  }

  @Post('preview')
  @HttpCode(200)
  @Endpoint({
    summary: 'Preview the next escalation step of alerts, or their reassignment',
    role: 'viewer',
    bodyLimits: EXT_BODY,
    response: escalationPreviewSchema,
    errors: { 404: UNKNOWN_TARGET },
  })
  async preview(
    @Body({ schema: escalationPreviewRequest }) { alerts, by = '', to }: EscalationPreviewRequest,
    @CurrentCaller() caller: Caller,
  ): Promise<EscalationPreview> {
    const requester = caller.author(by.trim()) || caller.identity?.name;
    const responder = userResponder(caller, requester);
    return this.service.preview(await this.#find(alerts), requester, to, responder);
  }

  @Post()
  @HttpCode(204)
  @Endpoint({
    summary: 'Escalate or reassign alerts now',
    description:
      'Idempotent. Notifies the steps and ends the acknowledgements that the preview lists.',
    role: 'responder',
    bodyLimits: EXT_BODY,
    errors: {
      404: UNKNOWN_TARGET,
      409: 'There is nobody to notify, or the preview is outdated.',
    },
  })
  async escalate(
    @Body({ schema: escalateRequest }) body: EscalateRequest,
    @CurrentCaller() caller: Caller,
  ): Promise<void> {
    const { preview, to, note } = body;
    if (note !== undefined && to === undefined) throw invalid('body', '"note" requires "to"');
    const by = caller.requiredAuthor(body.by);
    const isAssignee = assigneeTest(caller.identity?.person, this.groups.current.escalation);
    const authorize = (affected: readonly Alert[]): void =>
      caller.checkAlerts(affected.filter((each) => !isAssignee(each)));
    await this.service.escalate(
      await this.#find(body.alerts),
      {
        preview,
        by,
        to,
        note,
        responder: userResponder(caller, by),
        allowsAnonymousPreview: true,
        authorize,
      },
      caller,
    );
  }

  async #find(fingerprints: readonly string[]): Promise<readonly Alert[]> {
    return [...(await this.slices.run(this.alerts.findAll(fingerprints))).values()];
  }
}
