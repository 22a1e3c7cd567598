import { Injectable } from '@nestjs/common';
import { type Alert, isResolvedAt } from '../../alerts/alert.ts';
import { StateCompleteness } from '../../alerts/completeness/state-completeness.ts';
import { firingOf, hadBegunBy } from '../../alerts/firing/firing.ts';
import { Clock } from '../../base/clock.ts';
import { ActiveConfig } from '../../config/active-config.ts';
import {
  AcknowledgementsService,
  canUndoByLink,
} from '../../on-call/acknowledgements/acknowledgements.service.ts';
import { requestIdOf } from '../../on-call/acknowledgements/repeated-request.ts';
import { hasApplied } from '../../on-call/acknowledgements/updates.ts';
import { IncidentAcknowledgements } from '../../on-call/messages/inclusions/incident-acknowledgements.ts';
import { Acknowledger } from '../../on-call/responding/acknowledger.ts';
import type { AuditedCaller } from '../../audit/audit.ts';
import type { Outcome, SubmittedForm } from './form.ts';
import type { LinkedAlerts } from '../../on-call/responding/answers/linked-alerts.ts';
import type { AckSubject, Notice } from './page.ts';

type AcknowledgementsView = Pick<
  AckSubject,
  | 'open'
  | 'others'
  | 'acknowledged'
  | 'covered'
  | 'undoable'
  | 'updatable'
  | 'canIncludeNew'
  | 'forMs'
>;

/** "Acknowledge", and the updates and "Undo" of an acknowledgement, on the page behind an acknowledgement link. */
@Injectable()
export class LinkAcknowledgements {
  constructor(
    private readonly service: AcknowledgementsService,
    private readonly incidents: IncidentAcknowledgements,
    private readonly config: ActiveConfig,
    private readonly acknowledger: Acknowledger,
    private readonly completeness: StateCompleteness,
    private readonly clock: Clock,
  ) {}

  /** `changedId` gets an undo button even if the browser does not keep the name cookie. */
  view(linked: LinkedAlerts, by: string, changedId: string | undefined): AcknowledgementsView {
    const { open: all, acknowledged } = this.service.byAcknowledgement(linked.alerts);
    const open = all.filter((alert) => !linked.others.has(alert));
    const others = all.filter((alert) => linked.others.has(alert));
    const undoable = acknowledged
      .map(([each]) => each)
      .filter((each) => canUndoByLink(each, each.id === changedId ? each.by : by));
    return {
      open,
      others: Map.groupBy(others, (alert) => linked.others.get(alert) ?? ''),
      acknowledged,
      covered: this.service.coveredAlerts(),
      undoable: new Set(undoable.map(({ id }) => id)),
      updatable: this.#updatable(linked),
      canIncludeNew: this.incidents.plan(open, { groups: linked.groups }).length > 0,
      forMs: this.config.current.acknowledgeForMs,
    };
  }

  changeNotice(id: string, { acknowledged }: AckSubject): Notice | undefined {
    const [, alerts] = acknowledged.find(([each]) => each.id === id) ?? [];
    if (alerts !== undefined) return { kind: 'done', alerts: alerts.length };
    return this.service.hasEnded(id) ? { kind: 'undone' } : undefined;
  }

  /** Acknowledges the selected alerts that are still unacknowledged, so a repeated submission has no effect. */
  async add(
    { alerts, groups, responder, others: held }: LinkedAlerts,
    form: SubmittedForm,
    caller: AuditedCaller,
  ): Promise<Outcome> {
    const { by, comment, error, seenAtMs } = form;
    if (error !== undefined) return { error };
    const selected = alerts.filter(({ labels }) => form.alerts.has(labels.fingerprint));
    const { open, acknowledged } = this.service.byAcknowledgement(
      selected.filter((alert) => hadBegunBy(firingOf(alert), seenAtMs)),
    );
    // After a double tap, the browser shows the response to the second request.
    const [own] = acknowledged.find(([each]) => canUndoByLink(each, by)) ?? [];
    const isRepeated =
      own !== undefined && !form.includeReassigned && open.every((alert) => held.has(alert));
    if (!isRepeated && open.some((alert) => !isResolvedAt(alert, this.clock.now()))) {
      const includeNew = form.includeNew === true ? { groups, seenAtMs } : undefined;
      const request = { alerts: open, by, comment, includeNew, requestId: formId(form) };
      const others = form.includeReassigned ? 'cover' : 'skip';
      const { acknowledgement } = await this.acknowledger.acknowledge(
        { ...request, via: 'link', responder, others },
        caller,
      );
      return { id: acknowledgement.id };
    }
    if (own !== undefined) return { id: own.id };
    if (this.service.byAcknowledgement(selected).open.length > 0) return { error: 'firedAgain' };
    return { error: this.completeness.defersToOwner ? 'unavailable' : 'nothingToAcknowledge' };
  }

  async update(
    id: string,
    linked: LinkedAlerts,
    form: SubmittedForm,
    caller: AuditedCaller,
  ): Promise<Outcome> {
    const { by, comment, takeOver, extend, error } = form;
    if (error !== undefined) return { error };
    if (!takeOver && !extend && comment === '') return { error: 'noNote' };
    if (!this.#updatable(linked).has(id)) return { error: 'nothingToUpdate' };
    const forMs = extend ? this.config.current.acknowledgeForMs : undefined;
    const update = { by, via: 'link', comment, takeOver, forMs, requestId: formId(form) } as const;
    const result = await this.acknowledger.update(id, update, caller);
    if (extend && result.after === result.before && !hasApplied(result.after, update.requestId))
      return { error: 'notExtended' };
    return { id };
  }

  async undo(
    id: string,
    alerts: readonly Alert[],
    { by }: SubmittedForm,
    caller: AuditedCaller,
  ): Promise<Outcome> {
    const { acknowledged } = this.service.byAcknowledgement(alerts);
    if (acknowledged.some(([each]) => each.id === id && canUndoByLink(each, by)))
      await this.acknowledger.withdraw(id, { by }, caller);
    // After a double tap, the browser shows the response to the second request.
    return this.service.hasEnded(id) ? { id } : { error: 'nothingToUndo' };
  }

  #updatable({ alerts, groups }: LinkedAlerts): ReadonlySet<string> {
    const wider = this.incidents.includingOthers(groups);
    return new Set([...this.service.updatableByLink(alerts)].filter((id) => !wider.has(id)));
  }
}

/** The time at which the page was rendered serves as its idempotency key. */
function formId(form: SubmittedForm): string | undefined {
  return Number.isNaN(form.seenAtMs) ? undefined : requestIdOf([form, [...form.alerts]]);
}
