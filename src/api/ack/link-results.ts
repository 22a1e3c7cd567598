import { Injectable } from '@nestjs/common';
import { Clock } from '../../base/clock.ts';
import { Acknowledgements } from '../../on-call/acknowledgements/acknowledgements.ts';
import type { QueryValues } from '../http/query-string.ts';
import { CheckConfirmations } from '../../on-call/responding/answers/check-confirmations.ts';
import type { SubmittedForm } from './form.ts';
import { LinkAcknowledgements } from './link-acknowledgements.ts';
import { LinkEscalations } from './link-escalations.ts';
import { LinkPages } from './link-pages.ts';
import { LinkReader } from './link-reader.ts';
import type { LinkedAlerts } from '../../on-call/responding/answers/linked-alerts.ts';
import type { AckSubject, Notice } from './page.ts';
import { awaitReplication } from '../../on-call/responding/answers/replication-wait.ts';

/** The redirect after a submission can reach another replica, so its query names the change that the page must show. */
@Injectable()
export class LinkResults {
  constructor(
    private readonly reader: LinkReader,
    private readonly records: Acknowledgements,
    private readonly acknowledgements: LinkAcknowledgements,
    private readonly escalations: LinkEscalations,
    private readonly pages: LinkPages,
    private readonly checks: CheckConfirmations,
    private readonly clock: Clock,
  ) {}

  /** `id` is that of the form's `Outcome`. */
  queryOf({ escalate, to, resolve, update, undo }: SubmittedForm, id: string): string {
    const value = encodeURIComponent(id);
    if (escalate !== undefined)
      return `escalated=${value}${to === undefined ? '' : '&reassigned=1'}`;
    if (resolve !== undefined) return `resolved=${value}`;
    if (update !== undefined) return `updated=${value}&updates=${this.#updateCount(id)}`;
    return undo === undefined ? `changed=${value}` : `changed=${value}&undone=1`;
  }

  /** Waits briefly while this replica lacks the change that the query names. */
  async awaitChange(token: string, query: QueryValues): Promise<void> {
    await awaitReplication(
      this.clock,
      () => this.#isMissing(token, query),
      (isMissing) => !isMissing,
    );
  }

  /** Derived from the current state, so that a reloaded or edited URL cannot make the page claim anything else. */
  async noticeOf(
    query: QueryValues,
    linked: LinkedAlerts,
    about: AckSubject,
  ): Promise<Notice | undefined> {
    if (this.escalations.wasApplied(linked.alerts, query['escalated']?.[0]))
      return { kind: query['reassigned'] === undefined ? 'escalated' : 'reassigned' };
    if (await this.pages.isResolved(query['resolved']?.[0])) return { kind: 'resolved' };
    const { changed: [changedId] = [], updated: [updatedId] = [] } = query;
    if (about.acknowledged.some(([{ id, updates }]) => id === updatedId && updates !== undefined))
      return { kind: 'updated' };
    return changedId === undefined
      ? undefined
      : this.acknowledgements.changeNotice(changedId, about);
  }

  async #isMissing(token: string, query: QueryValues): Promise<boolean> {
    if (!this.reader.isValid(token)) return false;
    if (query['confirmed'] !== undefined) {
      const check = this.checks.ofLink(token);
      return check !== 'obsolete' && check?.record.confirmation === undefined;
    }
    const { escalated: [preview] = [], resolved: [fingerprint] = [] } = query;
    if (preview !== undefined) {
      const linked = await this.reader.alertsOf(token);
      return typeof linked !== 'string' && !this.escalations.wasApplied(linked.alerts, preview);
    }
    if (fingerprint !== undefined) return !(await this.pages.isResolved(fingerprint));
    const { changed: [changedId] = [], updated: [updatedId] = [], updates: [count] = [] } = query;
    if (updatedId !== undefined) return this.#updateCount(updatedId) < Number(count);
    if (changedId === undefined) return false;
    const record = this.records.record(changedId);
    return (query['undone'] === undefined ? record : record?.endedAtMs) === undefined;
  }

  #updateCount(id: string): number {
    return this.records.record(id)?.updates?.length ?? 0;
  }
}
