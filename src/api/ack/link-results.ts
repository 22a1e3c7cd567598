import { Injectable } from '@nestjs/common';
import { Acknowledgements } from '../../on-call/acknowledgements/acknowledgements.ts';
import type { QueryValues } from '../http/query-string.ts';
import type { SubmittedForm } from './form.ts';
import { LinkEscalations } from './link-escalations.ts';
import { LinkPages } from './link-pages.ts';
import type { LinkedAlerts } from './linked-alerts.ts';

/** The redirect after a submission can reach another replica, so its query names the change that the page must show. */
@Injectable()
export class LinkResults {
  constructor(
    private readonly acknowledgements: Acknowledgements,
    private readonly escalations: LinkEscalations,
    private readonly pages: LinkPages,
  ) {}

  /** `id` is that of the form's `Outcome`. */
  queryOf({ escalate, resolve, update, undo }: SubmittedForm, id: string): string {
    const value = encodeURIComponent(id);
    if (escalate !== undefined) return `escalated=${value}`;
    if (resolve !== undefined) return `resolved=${value}`;
    if (update !== undefined) return `updated=${value}&updates=${this.#updateCount(id)}`;
    return undo === undefined ? `changed=${value}` : `changed=${value}&undone=1`;
  }

  /** Whether this replica lacks the change that the query names. `readLink` scans all groups. */
  async isMissing(
    query: QueryValues,
    readLink: () => Promise<LinkedAlerts | string>,
  ): Promise<boolean> {
    const { escalated: [preview] = [], resolved: [fingerprint] = [] } = query;
    if (preview !== undefined) {
      const linked = await readLink();
      return typeof linked !== 'string' && !this.escalations.wasApplied(linked.alerts, preview);
    }
    if (fingerprint !== undefined) return !(await this.pages.isResolved(fingerprint));
    const { changed: [changedId] = [], updated: [updatedId] = [], updates: [count] = [] } = query;
    if (updatedId !== undefined) return this.#updateCount(updatedId) < Number(count);
    if (changedId === undefined) return false;
    const record = this.acknowledgements.record(changedId);
    return (query['undone'] === undefined ? record : record?.endedAtMs) === undefined;
  }

  #updateCount(id: string): number {
    return this.acknowledgements.record(id)?.updates?.length ?? 0;
  }
}
