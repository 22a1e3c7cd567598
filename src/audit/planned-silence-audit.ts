import { Injectable } from '@nestjs/common';
import { PlannedSilenceReconciler } from '../muting/planned-silences/reconciler.ts';
import { Audit, silenceOperation } from './audit.ts';

/** Records the silences that the reconciler creates, updates or expires. */
@Injectable()
export class PlannedSilenceAudit {
  constructor(reconciler: PlannedSilenceReconciler, audit: Audit) {
    reconciler.onChange((record, change, previous) => {
      // The user who removed the plan may not be its creator, and is audited separately.
      const by = change === 'expire silence' ? 'tocsin' : record.createdBy;
      void audit.recordSystem(by, silenceOperation(record, change, previous));
    });
  }
}
