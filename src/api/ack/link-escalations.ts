import { Injectable } from '@nestjs/common';
import type { Alert } from '../../alerts/alert.ts';
import { CodedError } from '../../base/errors.ts';
import { type EscalationPreview, MAX_ESCALATED_ALERTS } from '../../contract/incident-actions.ts';
import type { Caller } from '../access/caller.ts';
import { EscalationsService } from '../ext/incident-actions/escalations.service.ts';
import type { Outcome, SubmittedForm } from './form.ts';
import type { LinkedAlerts } from './linked-alerts.ts';

/** "Escalate now" on the page behind an acknowledgement link. */
@Injectable()
export class LinkEscalations {
  constructor(private readonly service: EscalationsService) {}

  preview(linked: readonly Alert[], by: string): Promise<EscalationPreview> {
    return this.service.preview(linked.slice(0, MAX_ESCALATED_ALERTS), by);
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
    caller: Caller,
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
      await this.service.escalate(alerts, { preview, by: form.by, authorize }, caller);
      return { id: preview };
    } catch (error) {
      if (error instanceof CodedError && error.code === 'conflict')
        return { error: 'notEscalated' };
      throw error;
    }
  }
}
