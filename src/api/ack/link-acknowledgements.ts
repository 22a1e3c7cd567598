import { Injectable } from '@nestjs/common';
import type { Alert } from '../../alerts/alert.ts';
import { StateCompleteness } from '../../alerts/completeness/state-completeness.ts';
import { ActiveConfig } from '../../config/active-config.ts';
import {
  AcknowledgementsService,
  canUndoByLink,
} from '../../on-call/acknowledgements/acknowledgements.service.ts';
import { requestIdOf } from '../../on-call/acknowledgements/repeated-request.ts';
import { hasApplied } from '../../on-call/acknowledgements/updates.ts';
import { IncidentAcknowledgements } from '../../on-call/messages/inclusions/incident-acknowledgements.ts';
import type { Caller } from '../access/caller.ts';
import { acknowledgementState, Audit } from '../audit/audit.ts';
import type { Outcome, SubmittedForm } from './form.ts';
import type { LinkedAlerts } from './linked-alerts.ts';
import type { AckSubject, Notice } from './page.ts';

type AcknowledgementsView = Pick<
  AckSubject,
  'open' | 'acknowledged' | 'covered' | 'undoable' | 'updatable' | 'canIncludeNew' | 'forMs'
>;

/** "Acknowledge", and the updates and "Undo" of an acknowledgement, on the page behind an acknowledgement link. */
@Injectable()
export class LinkAcknowledgements {
  constructor(
    private readonly service: AcknowledgementsService,
    private readonly incidents: IncidentAcknowledgements,
    private readonly config: ActiveConfig,
    private readonly audit: Audit,
    private readonly completeness: StateCompleteness,
  ) {}

  /** `changedId` gets an undo button even if the browser does not keep the name cookie. */
  view(linked: LinkedAlerts, by: string, changedId: string | undefined): AcknowledgementsView {
    const { open, acknowledged } = this.service.byAcknowledgement(linked.alerts);
    const undoable = acknowledged
      .map(([each]) => each)
      .filter((each) => canUndoByLink(each, each.id === changedId ? each.by : by));
    return {
      open,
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

  async add(
    { alerts, groups }: LinkedAlerts,
    form: SubmittedForm,
    caller: Caller,
  ): Promise<Outcome> {
    const { by, comment, error, seenAtMs } = form;
    if (error !== undefined) return { error };
    const { acknowledgeForMs: forMs } = this.config.current;
    const inclusionsOf =
      form.includeNew === true ? this.incidents.planner({ groups, seenAtMs }) : undefined;
    const request = { fingerprints: form.alerts, seenAtMs, by, comment, forMs, inclusionsOf };
    const result = await this.service.acknowledgeByLink(alerts, {
      ...request,
      requestId: formId(form),
    });
    if (result === undefined) {
      const { open } = this.service.byAcknowledgement(alerts);
      if (open.some(({ labels }) => form.alerts.has(labels.fingerprint)))
        return { error: 'firedAgain' };
      return { error: this.completeness.defersToOwner ? 'unavailable' : 'nothingToAcknowledge' };
    }
    const { acknowledgement, isNew } = result;
    // After a double tap, the browser shows the response to the second request.
    if (!isNew) return { id: acknowledgement.id };
    await this.audit.record(caller, {
      action: 'alerts acknowledged',
      target: acknowledgement.id,
      claimedUser: by,
      after: acknowledgementState(acknowledgement),
    });
    return { id: acknowledgement.id };
  }

  async update(
    id: string,
    linked: LinkedAlerts,
    form: SubmittedForm,
    caller: Caller,
  ): Promise<Outcome> {
    const { by, comment, takeOver, extend, error } = form;
    if (error !== undefined) return { error };
    if (!takeOver && !extend && comment === '') return { error: 'noNote' };
    if (!this.#updatable(linked).has(id)) return { error: 'nothingToUpdate' };
    const forMs = extend ? this.config.current.acknowledgeForMs : undefined;
    const update = { by, via: 'link', comment, takeOver, forMs, requestId: formId(form) } as const;
    const result = await this.service.update(id, update);
    if (extend && result.after === result.before && !hasApplied(result.after, update.requestId))
      return { error: 'notExtended' };
    await this.audit.recordAcknowledgementUpdate(caller, update, result);
    return { id };
  }

  async undo(
    id: string,
    alerts: readonly Alert[],
    { by }: SubmittedForm,
    caller: Caller,
  ): Promise<Outcome> {
    const ended = await this.service.undoByLink(alerts, id, by);
    // After a double tap, the browser shows the response to the second request.
    if (ended === undefined) return this.service.hasEnded(id) ? { id } : { error: 'nothingToUndo' };
    await this.audit.record(caller, {
      action: 'acknowledgement withdrawn',
      target: ended.id,
      claimedUser: by,
      before: acknowledgementState(ended),
    });
    return { id: ended.id };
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
