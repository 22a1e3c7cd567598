import { Injectable } from '@nestjs/common';
import type { Alert } from '../../alerts/alert.ts';
import { CodedError } from '../../base/errors.ts';
import { type EscalationPreview, MAX_ESCALATED_ALERTS } from '../../contract/incident-actions.ts';
import { targetId } from '../../on-call/escalation/targets.ts';
import type { AuditedCaller } from '../../audit/audit.ts';
import { EscalationsService } from '../../on-call/responding/incidents/escalations.service.ts';
import type { Outcome, SubmittedForm } from './form.ts';
import type { LinkedAlerts } from '../../on-call/responding/answers/linked-alerts.ts';
import type { ReassignmentChoice } from './escalation-forms.ts';

/** "Escalate now" and "Reassign" on the page behind an acknowledgement link. */
@Injectable()
export class LinkEscalations {
  constructor(private readonly service: EscalationsService) {}

  preview(
    { alerts, responder }: LinkedAlerts,
    by: string,
    to?: string,
  ): Promise<EscalationPreview> {
    return this.service.preview(alerts.slice(0, MAX_ESCALATED_ALERTS), by, to, responder);
  }

  /** `to` is the user's choice: undefined before one, and empty for the list of all targets. */
  async reassignment(
    linked: LinkedAlerts,
    by: string,
    to: string | undefined,
  ): Promise<ReassignmentChoice> {
    const { targets } = this.service;
    if (!targets.some((each) => targetId(each) === to))
      return { targets, listsAll: to !== undefined };
    return { targets, preview: await this.preview(linked, by, to) };
  }

  wasApplied(linked: readonly Alert[], preview: string | undefined): boolean {
    return (
      preview !== undefined &&
      this.service.wasApplied(linked.slice(0, MAX_ESCALATED_ALERTS), preview)
    );
  }

  async submit(
    preview: string,
    linked: LinkedAlerts,
    form: SubmittedForm,
    caller: AuditedCaller,
  ): Promise<Outcome> {
    if (form.error !== undefined) return { error: form.error };
    const alerts = linked.alerts
      .filter(({ labels }) => form.alerts.has(labels.fingerprint))
      .slice(0, MAX_ESCALATED_ALERTS);
    const selected = new Set(alerts);
    const authorize = (affected: readonly Alert[]): void => {
      if (affected.some((each) => !selected.has(each) && !linked.muted.has(each.labels)))
        throw new CodedError('conflict', 'a link cannot end the acknowledgement of other alerts');
    };
    try {
      const { by, to, comment: note } = form;
      await this.service.escalate(
        alerts,
        { preview, by, to, note, responder: linked.responder, authorize },
        caller,
      );
      return { id: preview };
    } catch (error) {
      if (error instanceof CodedError && ['conflict', 'not_found'].includes(error.code))
        return { error: form.to === undefined ? 'notEscalated' : 'notReassigned' };
      throw error;
    }
  }
}
