import { Injectable } from '@nestjs/common';
import { StateCompleteness } from '../../alerts/completeness/state-completeness.ts';
import { isManualPage } from '../../alerts/sources/manual-page.ts';
import { TimeSlices } from '../../base/time-slices.ts';
import { groupFacts } from '../ext/alerts/group-facts.ts';
import { StorageStatus } from '../storage-status.ts';
import type { FormValues } from './form.ts';
import { LinkAcknowledgements } from './link-acknowledgements.ts';
import { LinkEscalations } from './link-escalations.ts';
import {
  type LinkedAlerts,
  LinkedAlertsLookup,
} from '../../on-call/responding/answers/linked-alerts.ts';
import type { AckSubject } from './page.ts';

/** Collects the state that the acknowledgement page shows. */
@Injectable()
export class AckSubjects {
  constructor(
    private readonly lookup: LinkedAlertsLookup,
    private readonly acknowledgements: LinkAcknowledgements,
    private readonly escalations: LinkEscalations,
    private readonly storage: StorageStatus,
    private readonly completeness: StateCompleteness,
    private readonly slices: TimeSlices,
  ) {}

  /** `changedId` is the acknowledgement that the user has just created or undone. */
  async of(linked: LinkedAlerts, values: FormValues, changedId?: string): Promise<AckSubject> {
    const { labels, alerts, muted } = linked;
    const view = this.acknowledgements.view(linked, values.by, changedId);
    const group = { labels, alerts: alerts.map((alert) => ({ alert })) };
    const { differing } = await this.slices.run(groupFacts({ facts: new Map() }, group));
    return {
      ...view,
      labels,
      ended: alerts.length === 0 ? await this.lookup.ended(linked) : undefined,
      escalation: await this.escalations.preview(linked, values.by),
      reassignment: await this.escalations.reassignment(linked, values.by, values.to),
      pages: alerts.filter(isManualPage),
      muted,
      differing,
      values,
      isUnsaved: this.storage.unsaved !== undefined,
      mayLackAlerts: this.completeness.defersToOwner,
    };
  }
}
