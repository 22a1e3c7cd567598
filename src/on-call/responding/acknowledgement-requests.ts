import { Injectable } from '@nestjs/common';
import type { Permissions } from '../../access/permissions.ts';
import { type Alert, isResolvedAt } from '../../alerts/alert.ts';
import { StateCompleteness } from '../../alerts/completeness/state-completeness.ts';
import type { AuditedCaller } from '../../audit/audit.ts';
import { Clock } from '../../base/clock.ts';
import { RejectedChange } from '../../base/errors.ts';
import type {
  AcknowledgeRequest,
  UpdateAcknowledgementRequest,
} from '../../contract/acknowledgements.ts';
import { coveredByRequest } from '../../contract/answer-scope.ts';
import { candidateReader } from '../../explain/answer-candidates.ts';
import { assigneeTest } from '../../explain/reassignments.ts';
import { ActiveGroups } from '../readers/active-groups.ts';
import { type Acknowledgement, openInclusions } from '../acknowledgements/acknowledgement.ts';
import {
  AcknowledgementsService,
  acknowledgementNotFound,
} from '../acknowledgements/acknowledgements.service.ts';
import { Acknowledgements } from '../acknowledgements/acknowledgements.ts';
import { wasShown } from '../acknowledgements/coverage.ts';
import { requiredLabels } from '../acknowledgements/inclusion.ts';
import { requestIdOf } from '../acknowledgements/repeated-request.ts';
import type { Responder } from '../escalation/holders.ts';
import { type Acknowledged, Acknowledger } from './acknowledger.ts';

/** A client of the API. Its methods throw if it lacks a name or the scope. */
export interface ScopedCaller extends AuditedCaller {
  /** Undefined without access control. */
  readonly permissions: Permissions | undefined;
  requiredAuthor(claimed?: string): string;
  checkAlerts(alerts: readonly Alert[]): void;
  checkFutureAlerts(labels: Readonly<Record<string, string>>): void;
  alertsInScope(alerts: readonly Alert[]): readonly Alert[];
}

interface Selection {
  readonly selected: readonly Alert[];
  /** The request names a group in which every alert is muted. */
  readonly allMuted: boolean;
}

type Created = Acknowledged & Pick<Selection, 'allMuted'>;

/** A verified person takes precedence over the name `by`, which may be a display name. */
export function userResponder({ identity }: AuditedCaller, by: string | undefined): Responder {
  return { kind: 'user', name: identity?.person ?? by };
}

/** Selects and authorizes the alerts of the API's requests to change acknowledgements. */
@Injectable()
export class AcknowledgementRequests {
  constructor(
    private readonly acknowledger: Acknowledger,
    private readonly service: AcknowledgementsService,
    private readonly acknowledgements: Acknowledgements,
    private readonly groups: ActiveGroups,
    private readonly completeness: StateCompleteness,
    private readonly clock: Clock,
  ) {}

  /** @throws CodedError `conflict`, `unavailable`, `LIMIT_EXCEEDED` */
  async create(request: AcknowledgeRequest, caller: ScopedCaller): Promise<Created> {
    const by = caller.requiredAuthor(request.by);
    const requestId = request.key === undefined ? undefined : requestIdOf([by, request]);
    const known = requestId === undefined ? undefined : this.acknowledgements.get(requestId);
    if (known !== undefined) return { acknowledgement: known, skipped: new Map(), allMuted: false };
    const { comment = '', via = 'api', forMs, startedBy, includeReassigned } = request;
    const chosen = includeReassigned === true ? 'cover' : 'skip';
    const startedByMs = startedBy === undefined ? Infinity : Date.parse(startedBy);
    const { selected, allMuted } = this.#select(request, caller);
    const alerts = selected.filter((each) => wasShown(each, startedByMs));
    if (alerts.length === 0 && selected.length > 0)
      throw new RejectedChange(
        'conflict',
        'these alerts have fired again; reload and acknowledge them',
        { type: 'firedAgain' },
      );
    if (this.#haveEnded(alerts, request.alerts))
      throw new RejectedChange('conflict', 'none of these alerts is firing', { type: 'notFiring' });
    // A reassignment gives no access to the alerts that follow.
    if (request.includeNew === true) caller.checkAlerts(alerts);
    const acknowledged = await this.acknowledger.acknowledge(
      {
        alerts,
        by,
        via,
        comment,
        forMs,
        requestId,
        responder: userResponder(caller, by),
        others: includeReassigned === undefined ? 'if alone' : chosen,
        ...(request.includeNew === true && {
          includeNew: { scopeLabels: (labels) => caller.permissions?.scopeLabels(labels) ?? [] },
        }),
      },
      caller,
    );
    return { ...acknowledged, allMuted };
  }

  /** @throws CodedError `not_found`, `LIMIT_EXCEEDED` */
  async update(
    id: string,
    request: UpdateAcknowledgementRequest,
    caller: ScopedCaller,
  ): Promise<Acknowledgement> {
    const { takeOver = false, forMs, via = 'api', comment = '' } = request;
    const by = caller.requiredAuthor(request.by);
    const requestId = request.key === undefined ? undefined : requestIdOf([by, request]);
    this.#authorize(id, caller, { isExtension: forMs !== undefined });
    const update = { by, via, comment: comment.trim(), takeOver, forMs, requestId };
    return (await this.acknowledger.update(id, update, caller)).after;
  }

  /** @throws CodedError `not_found` */
  async withdraw(id: string, caller: ScopedCaller): Promise<void> {
    this.#authorize(id, caller, { isExtension: false });
    if (!(await this.acknowledger.withdraw(id, {}, caller))) throw acknowledgementNotFound();
  }

  /** @throws CodedError `not_found` */
  async withdrawAlert(id: string, fingerprint: string, caller: ScopedCaller): Promise<void> {
    const covered = this.service.coveredAlerts().get(id) ?? [];
    const found = covered.find(({ labels }) => labels.fingerprint === fingerprint);
    if (found === undefined)
      throw new RejectedChange('not_found', 'active acknowledgement of this alert not found', {
        type: 'acknowledgementEnded',
      });
    this.#checkResponder([found], caller);
    const alert = covered.length > 1 ? found : undefined;
    if (!(await this.acknowledger.withdraw(id, { alert }, caller))) throw acknowledgementNotFound();
  }

  #checkResponder(alerts: readonly Alert[], caller: ScopedCaller): void {
    const isAssignee = assigneeTest(caller.identity?.person, this.groups.current.escalation);
    caller.checkAlerts(alerts.filter((each) => !isAssignee(each)));
  }

  /** An extension also applies to future alerts. While no alert is firing, they decide for every change. */
  #authorize(
    id: string,
    caller: ScopedCaller,
    { isExtension }: { readonly isExtension: boolean },
  ): void {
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

  #select({ alerts = [], group }: AcknowledgeRequest, caller: ScopedCaller): Selection {
    if (group !== undefined) return this.#alertsOfGroup(group, caller);
    const named = this.service.findAlerts(alerts);
    this.#checkResponder(named, caller);
    return { selected: named, allMuted: false };
  }

  #alertsOfGroup(id: string, caller: ScopedCaller): Selection {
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
