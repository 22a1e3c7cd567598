import { Injectable } from '@nestjs/common';
import { type Alert, isResolvedAt } from '../../alerts/alert.ts';
import { Audit, type AuditedCaller } from '../../audit/audit.ts';
import { Clock } from '../../base/clock.ts';
import { RejectedChange } from '../../base/errors.ts';
import { formatRfc3339Millis } from '../../base/time/time-format.ts';
import { ActiveConfig } from '../../config/active-config.ts';
import type { AuditedState } from '../../contract/audit.ts';
import { holderNames } from '../../explain/reassignments.ts';
import { ActiveGroups } from '../readers/active-groups.ts';
import type { Acknowledgement } from '../acknowledgements/acknowledgement.ts';
import { AcknowledgementsService } from '../acknowledgements/acknowledgements.service.ts';
import type { AcknowledgeRequest, UpdateResult } from '../acknowledgements/acknowledgements.ts';
import type { UpdateRequest } from '../acknowledgements/updates.ts';
import type { HeldByOthers, Responder } from '../escalation/holders.ts';
import { IncidentAcknowledgements } from '../messages/inclusions/incident-acknowledgements.ts';
import type { InclusionScope } from '../messages/inclusions/plan-inclusions.ts';

/** Per audit entry. */
const MAX_FINGERPRINTS = 20;

interface Acknowledging extends Omit<AcknowledgeRequest, 'forMs' | 'inclusionsOf'> {
  /** Defaults to `acknowledge.for`. */
  readonly forMs?: number | undefined;
  /** Set to include the alerts that join the incidents. */
  readonly includeNew?: InclusionScope | undefined;
  readonly responder: Responder;
  /** What to do with the alerts that others hold. `if alone` covers them if the request names no other alerts. */
  readonly others: 'skip' | 'cover' | 'if alone';
}

export interface Acknowledged {
  readonly acknowledgement: Acknowledgement;
  readonly skipped: HeldByOthers;
}

/** Changes acknowledgements and writes their audit entries, for the API, links, buttons and calls. */
@Injectable()
export class Acknowledger {
  constructor(
    private readonly service: AcknowledgementsService,
    private readonly incidents: IncidentAcknowledgements,
    private readonly groups: ActiveGroups,
    private readonly config: ActiveConfig,
    private readonly audit: Audit,
    private readonly clock: Clock,
  ) {}

  /** @throws CodedError `conflict`, `unavailable`, `LIMIT_EXCEEDED` */
  async acknowledge(acknowledging: Acknowledging, caller: AuditedCaller): Promise<Acknowledged> {
    const { responder, others, includeNew, forMs, ...request } = acknowledging;
    const alerts = request.alerts.filter(
      (alert) => request.includeResolved === true || !isResolvedAt(alert, this.clock.now()),
    );
    const held = this.groups.current.heldByOthers(alerts, responder);
    const isAlone = held.size === alerts.length;
    const isCovered = others === 'cover' || (others === 'if alone' && isAlone);
    const skipped: HeldByOthers = isCovered ? new Map() : held;
    if (isAlone && skipped.size > 0) throw heldByOthersError(skipped);
    const created = await this.service.acknowledge({
      ...request,
      alerts: alerts.filter((alert) => !skipped.has(alert)),
      forMs: forMs ?? this.config.current.acknowledgeForMs,
      inclusionsOf: includeNew && this.incidents.planner(includeNew),
    });
    await this.audit.record(caller, {
      action: 'alerts acknowledged',
      target: created.id,
      claimedUser: request.by,
      after: acknowledgementState(created),
    });
    return { acknowledgement: created, skipped };
  }

  /** A request that changes nothing is not audited. @throws CodedError `not_found`, `LIMIT_EXCEEDED` */
  async update(id: string, request: UpdateRequest, caller: AuditedCaller): Promise<UpdateResult> {
    const { by, comment } = request;
    const result = await this.service.update(id, request);
    const { before, after } = result;
    if (after !== before)
      await this.audit.record(caller, {
        action: 'acknowledgement changed',
        target: after.id,
        claimedUser: by,
        before: acknowledgementState(before),
        after: { ...acknowledgementState(after), ...(comment !== '' && { note: comment }) },
      });
    return result;
  }

  /** With `alert`, ends it only for that alert. Resolves to false if it had already ended. */
  async withdraw(
    id: string,
    { alert, by = '' }: { readonly alert?: Alert | undefined; readonly by?: string },
    caller: AuditedCaller,
  ): Promise<boolean> {
    const ended = await this.service.withdraw(id, alert);
    if (ended === undefined) return false;
    await this.audit.record(caller, {
      action: 'acknowledgement withdrawn',
      target: id,
      claimedUser: by,
      before: { ...acknowledgementState(ended), ...(ended.id !== id && { splitId: ended.id }) },
    });
    return true;
  }
}

function heldByOthersError(held: HeldByOthers): RejectedChange {
  const name = holderNames(held).join(', ');
  return new RejectedChange(
    'conflict',
    `not acknowledged: these alerts are with ${name}; set includeReassigned to stop their escalation`,
    { type: 'reassigned', name },
  );
}

export function acknowledgementState(acknowledgement: Acknowledgement): AuditedState {
  const { by, via, comment, alerts, untilMs, inclusions } = acknowledgement;
  return {
    comment,
    alerts: alerts.length,
    fingerprints: alerts.slice(0, MAX_FINGERPRINTS),
    by,
    via,
    ...(untilMs === undefined ? {} : { until: formatRfc3339Millis(untilMs, undefined) }),
    ...(inclusions !== undefined && { includeNew: true }),
  };
}
