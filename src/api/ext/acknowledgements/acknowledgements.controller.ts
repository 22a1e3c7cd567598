import { Body, Delete, Get, HttpCode, Param, Post, Query } from '@nestjs/common';
import * as z from 'zod/mini';
import { type Alert, isResolvedAt } from '../../../alerts/alert.ts';
import { StateCompleteness } from '../../../alerts/completeness/state-completeness.ts';
import { Clock } from '../../../base/clock.ts';
import { ActiveConfig } from '../../../config/active-config.ts';
import {
  type Acknowledgement,
  openInclusions,
} from '../../../on-call/acknowledgements/acknowledgement.ts';
import { Acknowledgements } from '../../../on-call/acknowledgements/acknowledgements.ts';
import { requiredLabels } from '../../../on-call/acknowledgements/inclusion.ts';
import { requestIdOf } from '../../../on-call/acknowledgements/repeated-request.ts';
import { IncidentAcknowledgements } from '../../../on-call/messages/inclusions/incident-acknowledgements.ts';
import { coveredByRequest } from '../../../contract/answer-scope.ts';
import { candidateReader } from '../../../explain/answer-candidates.ts';
import { assigneeTest } from '../../../explain/reassignments.ts';
import { ActiveGroups } from '../../../generation/active-groups.ts';
import type { Caller } from '../../access/caller.ts';
import { CurrentCaller } from '../../access/current-caller.decorator.ts';
import { ScopeMarker } from '../../access/out-of-scope.ts';
import { acknowledgementState, Audit } from '../../audit/audit.ts';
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
import { ApiError } from '../../http/api-error.ts';
import { EXT_BODY } from '../../http/body-limits.ts';
import { Endpoint } from '../../http/endpoint.ts';
import { invalid } from '../common/errors.ts';
import { ExtController } from '../common/ext-controller.ts';
import { singleParam } from '../common/query-params.ts';
import { acknowledgementView } from './acknowledgement-view.ts';
import { wasShown } from '../../../on-call/acknowledgements/coverage.ts';
import { AcknowledgementsService } from '../../../on-call/acknowledgements/acknowledgements.service.ts';

const listQuery = z.object({
  state: singleParam(z._default(z.enum(['active', 'ended']), 'active'), 'The state to list.'),
});

interface Selection {
  readonly selected: readonly Alert[];
  /** The request names a group in which every alert is muted. */
  readonly allMuted: boolean;
}

@ExtController('acknowledgements')
export class AcknowledgementsController {
  constructor(
    private readonly service: AcknowledgementsService,
    private readonly acknowledgements: Acknowledgements,
    private readonly incidents: IncidentAcknowledgements,
    private readonly groups: ActiveGroups,
    private readonly config: ActiveConfig,
    private readonly audit: Audit,
    private readonly completeness: StateCompleteness,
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
      409: 'None of the alerts is firing, all have fired again since `startedBy`, or `includeNew` is set and none is in an incident.',
      503: 'The server is waiting for the data directory, and has received none of the alerts.',
    },
  })
  async create(
    @Body({ schema: acknowledgeRequest }) body: AcknowledgeRequest,
    @CurrentCaller() caller: Caller,
  ): Promise<AcknowledgementView> {
    const by = caller.requiredAuthor(body.by);
    const requestId = body.key === undefined ? undefined : requestIdOf([by, body]);
    const known = requestId === undefined ? undefined : this.acknowledgements.get(requestId);
    if (known !== undefined) return this.#view(known);
    const { comment = '', via = 'api', forMs = this.config.current.acknowledgeForMs } = body;
    const startedByMs = body.startedBy === undefined ? Infinity : Date.parse(body.startedBy);
    const { selected, allMuted } = this.#selectAlerts(body, caller);
    const alerts = selected.filter((each) => wasShown(each, startedByMs));
    if (alerts.length === 0 && selected.length > 0)
      throw ApiError.withCode(
        409,
        'these alerts have fired again; reload and acknowledge them',
      ).withReason({ type: 'firedAgain' });
    if (this.#haveEnded(alerts, body.alerts))
      throw ApiError.withCode(409, 'none of these alerts is firing').withReason({
        type: 'notFiring',
      });
    // A reassignment gives no access to the alerts that follow.
    if (body.includeNew === true) caller.checkAlerts(alerts);
    const inclusionsOf =
      body.includeNew === true
        ? this.incidents.planner({
            scopeLabels: (labels) => caller.permissions?.scopeLabels(labels) ?? [],
          })
        : undefined;
    const created = await this.service.acknowledge({
      alerts,
      by,
      via,
      comment,
      forMs,
      inclusionsOf,
      requestId,
    });
    await this.audit.record(caller, {
      action: 'alerts acknowledged',
      target: created.id,
      claimedUser: by,
      after: acknowledgementState(created),
    });
    return { ...this.#view(created), ...(allMuted && { allMuted }) };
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
    const { takeOver = false, forMs, via = 'api' } = body;
    const comment = body.comment?.trim() ?? '';
    if (!takeOver && forMs === undefined && comment === '')
      throw invalid('body', 'expected "takeOver", "forMs" or "comment"');
    const by = caller.requiredAuthor(body.by);
    const requestId = body.key === undefined ? undefined : requestIdOf([by, body]);
    const update = { by, via, comment, takeOver, forMs, requestId };
    this.#authorize(id, caller, { isExtension: forMs !== undefined });
    const result = await this.service.update(id, update);
    await this.audit.recordAcknowledgementUpdate(caller, update, result);
    return this.#view(result.after);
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
    this.#authorize(id, caller, { isExtension: false });
    const before = acknowledgementState(await this.service.withdraw(id));
    await this.audit.record(caller, { action: 'acknowledgement withdrawn', target: id, before });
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
    const covered = this.service.coveredAlerts().get(id) ?? [];
    const alert = covered.find(({ labels }) => labels.fingerprint === fingerprint);
    if (alert === undefined)
      throw ApiError.withCode(404, 'active acknowledgement of this alert not found').withReason({
        type: 'acknowledgementEnded',
      });
    this.#checkResponder([alert], caller);
    const ended = await this.service.withdraw(id, covered.length > 1 ? alert : undefined);
    const split = ended.id === id ? {} : { splitId: ended.id };
    const before = { ...acknowledgementState(ended), ...split };
    await this.audit.record(caller, { action: 'acknowledgement withdrawn', target: id, before });
  }

  #checkResponder(alerts: readonly Alert[], caller: Caller): void {
    const isAssignee = assigneeTest(caller.identity?.person, this.groups.current.escalation);
    caller.checkAlerts(alerts.filter((each) => !isAssignee(each)));
  }

  /** An extension also applies to future alerts. While no alert is firing, they decide for every change. */
  #authorize(id: string, caller: Caller, { isExtension }: { readonly isExtension: boolean }): void {
    const firing = this.service.coveredAlerts().get(id) ?? [];
    this.#checkResponder(firing, caller);
    const acknowledgement = this.acknowledgements.get(id);
    if (acknowledgement === undefined || (!isExtension && firing.length > 0)) return;
    for (const each of openInclusions(acknowledgement, this.clock.now()))
      caller.checkFutureAlerts(requiredLabels(each));
  }

  /** An alert that this replica lacks may be firing on a peer. */
  #haveEnded(found: readonly Alert[], requested: readonly string[] | undefined): boolean {
    const isComplete = this.completeness.isInformed || found.length === requested?.length;
    return isComplete && found.every((alert) => isResolvedAt(alert, this.clock.now()));
  }

  /** Shows the current version, which may have included alerts since `saved`. */
  #view(saved: Acknowledgement): AcknowledgementView {
    const current = this.acknowledgements.get(saved.id) ?? saved;
    const { escalation } = this.groups.current;
    return acknowledgementView(current, this.service.coveredAlerts(), escalation, this.clock.now());
  }

  #selectAlerts({ alerts, group }: AcknowledgeRequest, caller: Caller): Selection {
    if ((alerts === undefined) === (group === undefined))
      throw invalid('body', 'expected either "alerts" or "group"');
    if (group !== undefined) return this.#alertsOfGroup(group, caller);
    const named = this.service.findAlerts(alerts ?? []);
    this.#checkResponder(named, caller);
    return { selected: named, allMuted: false };
  }

  #alertsOfGroup(id: string, caller: Caller): Selection {
    const groups = this.groups.current;
    const candidateOf = candidateReader(groups.routes, this.clock.now());
    const all = [...(groups.findById(id)?.group.alerts() ?? [])];
    const isAssignee = assigneeTest(caller.identity?.person, groups.escalation);
    const permitted = all.some(isAssignee)
      ? all.filter(
          (each) => isAssignee(each) || caller.permissions?.coversAlert(each.labels) !== false,
        )
      : caller.alertsInScope(all);
    const firing = permitted.flatMap((alert) => candidateOf(alert) ?? []);
    const { covered, allMuted } = coveredByRequest(firing);
    return { selected: covered.map(({ alert }) => alert), allMuted };
  }
}
