import { Module } from '@nestjs/common';
import { AlertsModule } from '../../alerts/alerts.module.ts';
import { CompletenessModule } from '../../alerts/completeness/completeness.module.ts';
import { AlertSharingModule } from '../../alerts/sharing/alert-sharing.module.ts';
import { RecordsModule } from '../../cluster/records/records.module.ts';
import { AcknowledgementsModule } from '../acknowledgements/acknowledgements.module.ts';
import { EscalationRequests } from './escalation-requests.ts';
import { EscalatorBuilder } from './escalator-builder.ts';
import { IncidentRecords } from './incident-records.ts';
import { LegacyClocks } from './legacy/legacy-clocks.ts';
import { Reassignments } from './reassignments.ts';

/** Escalates incidents that are not acknowledged or not delivered in time. */
@Module({
  imports: [
    AcknowledgementsModule,
    AlertsModule,
    AlertSharingModule,
    CompletenessModule,
    RecordsModule,
  ],
  providers: [IncidentRecords, LegacyClocks, EscalatorBuilder, EscalationRequests, Reassignments],
  exports: [IncidentRecords, EscalatorBuilder, EscalationRequests, Reassignments],
})
export class EscalationModule {}
