import { Body, Delete, Get, HttpCode, Param, Post, Query } from '@nestjs/common';
import * as z from 'zod/mini';
import { Clock } from '../../../base/clock.ts';
import { ActiveConfig } from '../../../config/active-config.ts';
import type { Acknowledgement } from '../../../on-call/acknowledgements/acknowledgement.ts';
import { Acknowledgements } from '../../../on-call/acknowledgements/acknowledgements.ts';
import { AcknowledgementRequests } from '../../../on-call/responding/acknowledgement-requests.ts';
import { othersView } from '../../../explain/reassignments.ts';
import { ActiveGroups } from '../../../on-call/readers/active-groups.ts';
import type { Caller } from '../../access/caller.ts';
import { CurrentCaller } from '../../access/current-caller.decorator.ts';
import { ScopeMarker } from '../../access/out-of-scope.ts';
import {
  type AcknowledgementsResponse,
  acknowledgementsResponseSchema,
  type AcknowledgementView,
  acknowledgementViewSchema,
  acknowledgeRequest,
  type AcknowledgeRequest,
  updateAcknowledgementRequest,
  type UpdateAcknowledgementRequest,
} from '../../../contract/acknowledgements.ts';
import { EXT_BODY } from '../../http/body-limits.ts';
import { Endpoint } from '../../http/endpoint.ts';
import { invalid } from '../common/errors.ts';
import { ExtController } from '../common/ext-controller.ts';
import { singleParam } from '../common/query-params.ts';
import { acknowledgementView } from './acknowledgement-view.ts';
import { AcknowledgementsService } from '../../../on-call/acknowledgements/acknowledgements.service.ts';

const listQuery = z.object({
  state: singleParam(z._default(z.enum(['active', 'ended']), 'active'), 'The state to list.'),
});

@ExtController('acknowledgements')
export class AcknowledgementsController {
  constructor(
    private readonly service: AcknowledgementsService,
    private readonly acknowledgements: Acknowledgements,
    private readonly requests: AcknowledgementRequests,
    private readonly groups: ActiveGroups,
    private readonly config: ActiveConfig,
    private readonly clock: Clock,
  ) {}

  @Get()
  @Endpoint({
    summary: 'List acknowledgements',
    role: 'viewer',
    response: acknowledgementsResponseSchema,
  })
  list(
    @Query({ schema: listQuery }) { state }: z.infer<typeof listQuery>,
    @CurrentCaller() caller: Caller,
  ): AcknowledgementsResponse {
    const covered = this.service.coveredAlerts();
    const { escalation } = this.groups.current;
    const marker = ScopeMarker.for(caller, escalation);
    const views = Array.from(this.acknowledgements.all, (each) =>
      acknowledgementView(each, covered, escalation, this.clock.now(), marker),
    );
    return {
      forMs: this.config.current.acknowledgeForMs,
      acknowledgements: views
        .filter((each) => each.state === state)
        .sort((a, b) => Date.parse(a.at) - Date.parse(b.at)),
    };
  }

  @Post()
  @Endpoint({
    summary: 'Acknowledge alerts',
    role: 'responder',
    bodyLimits: EXT_BODY,
    response: acknowledgementViewSchema,
    errors: {
      409: 'None of the alerts is firing, all have fired again since `startedBy` or are with others, or `includeNew` is set and none is in an incident.',
      503: 'The server is waiting for the data directory, and has received none of the alerts.',
    },
  })
  async create(
    @Body({ schema: acknowledgeRequest }) body: AcknowledgeRequest,
    @CurrentCaller() caller: Caller,
  ): Promise<AcknowledgementView> {
    if ((body.alerts === undefined) === (body.group === undefined))
      throw invalid('body', 'expected either "alerts" or "group"');
    const { acknowledgement, allMuted, skipped } = await this.requests.create(body, caller);
    return {
      ...this.#view(acknowledgement),
      ...(allMuted && { allMuted }),
      ...(skipped.size > 0 && { skipped: othersView(skipped) }),
    };
  }

  @Post(':id/updates')
  @HttpCode(200)
  @Endpoint({
    summary: 'Take over or extend an acknowledgement, or add a note',
    role: 'responder',
    bodyLimits: EXT_BODY,
    response: acknowledgementViewSchema,
    errors: {
      404: 'No active acknowledgement has this ID.',
    },
  })
  async update(
    @Param('id') id: string,
    @Body({ schema: updateAcknowledgementRequest }) body: UpdateAcknowledgementRequest,
    @CurrentCaller() caller: Caller,
  ): Promise<AcknowledgementView> {
    const { takeOver = false, forMs, comment = '' } = body;
    if (!takeOver && forMs === undefined && comment.trim() === '')
      throw invalid('body', 'expected "takeOver", "forMs" or "comment"');
    return this.#view(await this.requests.update(id, body, caller));
  }

  @Delete(':id')
  @HttpCode(204)
  @Endpoint({
    summary: 'Remove an acknowledgement',
    role: 'responder',
    errors: {
      404: 'No active acknowledgement has this ID.',
    },
  })
  async remove(@Param('id') id: string, @CurrentCaller() caller: Caller): Promise<void> {
    await this.requests.withdraw(id, caller);
  }

  @Delete(':id/alerts/:fingerprint')
  @HttpCode(204)
  @Endpoint({
    summary: 'Remove one alert from an acknowledgement',
    role: 'responder',
    errors: {
      404: 'No active acknowledgement with this ID covers this firing alert.',
    },
  })
  async removeAlert(
    @Param('id') id: string,
    @Param('fingerprint') fingerprint: string,
    @CurrentCaller() caller: Caller,
  ): Promise<void> {
    await this.requests.withdrawAlert(id, fingerprint, caller);
  }

  /** Shows the current version, which may have included alerts since `saved`. */
  #view(saved: Acknowledgement): AcknowledgementView {
    const current = this.acknowledgements.get(saved.id) ?? saved;
    const { escalation } = this.groups.current;
    return acknowledgementView(current, this.service.coveredAlerts(), escalation, this.clock.now());
  }
}
