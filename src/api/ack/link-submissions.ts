import { Injectable } from '@nestjs/common';
import { CodedError, RejectedChange } from '../../base/errors.ts';
import { Logger } from '../../base/logger.ts';
import { LIMIT_EXCEEDED } from '../../on-call/acknowledgements/capacity.ts';
import type { Caller } from '../access/caller.ts';
import type { Outcome, SubmittedForm } from './form.ts';
import { LinkAcknowledgements } from './link-acknowledgements.ts';
import { LinkEscalations } from './link-escalations.ts';
import { LinkPages } from './link-pages.ts';
import type { LinkedAlerts } from '../../on-call/responding/answers/linked-alerts.ts';

/** Runs the action of the button that submitted the form. */
@Injectable()
export class LinkSubmissions {
  readonly #logger: Logger;

  constructor(
    private readonly acknowledgements: LinkAcknowledgements,
    private readonly escalations: LinkEscalations,
    private readonly pages: LinkPages,
    logger: Logger,
  ) {
    this.#logger = logger.with({ component: 'acknowledgements' });
  }

  /** Never rejects, so that the page can show every failure. */
  async submit(linked: LinkedAlerts, form: SubmittedForm, caller: Caller): Promise<Outcome> {
    const { alerts } = linked;
    try {
      if (form.escalate !== undefined)
        return await this.escalations.submit(form.escalate, linked, form, caller);
      if (form.resolve !== undefined)
        return await this.pages.resolve(form.resolve, alerts, form, caller);
      if (form.update !== undefined)
        return await this.acknowledgements.update(form.update, linked, form, caller);
      return form.undo === undefined
        ? await this.acknowledgements.add(linked, form, caller)
        : await this.acknowledgements.undo(form.undo, alerts, form, caller);
    } catch (error) {
      if (error instanceof CodedError && error.code === LIMIT_EXCEEDED) return { error: 'limit' };
      if (error instanceof RejectedChange && error.reason?.type === 'reassigned')
        return { error: 'reassigned' };
      if (error instanceof CodedError && error.code === 'conflict') return { error: 'noIncident' };
      this.#logger.error('failed to save acknowledgement', { err: error });
      return { error: 'saveFailed' };
    }
  }
}
