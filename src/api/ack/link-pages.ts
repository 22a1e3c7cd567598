import { Injectable } from '@nestjs/common';
import { type Alert, isResolvedAt } from '../../alerts/alert.ts';
import { isManualPage } from '../../alerts/sources/manual-page.ts';
import { Clock } from '../../base/clock.ts';
import { AlertLookup } from '../../explain/alert-lookup.ts';
import type { Caller } from '../access/caller.ts';
import { SourceAlertsService } from '../ext/sources/source-alerts.service.ts';
import type { Outcome, SubmittedForm } from './form.ts';

/** "Resolve" on the page behind an acknowledgement link. Only manual pages, which no sender resolves, offer it. */
@Injectable()
export class LinkPages {
  constructor(
    private readonly service: SourceAlertsService,
    private readonly alerts: AlertLookup,
    private readonly clock: Clock,
  ) {}

  async isResolved(fingerprint: string | undefined): Promise<boolean> {
    const alert = fingerprint === undefined ? undefined : await this.alerts.find(fingerprint);
    return alert !== undefined && isManualPage(alert) && isResolvedAt(alert, this.clock.now());
  }

  async resolve(
    id: string,
    linked: readonly Alert[],
    { by, comment, error }: SubmittedForm,
    caller: Caller,
  ): Promise<Outcome> {
    if (error !== undefined) return { error };
    const page = linked.find((alert) => alert.labels.fingerprint === id && isManualPage(alert));
    // After a double tap, the browser shows the response to the second request.
    if (page === undefined) return (await this.isResolved(id)) ? { id } : { error: 'notResolved' };
    await this.service.resolve(page, { by, comment }, caller);
    return { id };
  }
}
