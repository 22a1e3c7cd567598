import { Module } from '@nestjs/common';
import { AlertsModule } from '../../../alerts/alerts.module.ts';
import { CompletenessModule } from '../../../alerts/completeness/completeness.module.ts';
import { AlertSharingModule } from '../../../alerts/sharing/alert-sharing.module.ts';
import { RecordsModule } from '../../../cluster/records/records.module.ts';
import { LabelsModule } from '../../../labels/labels.module.ts';
import { AcknowledgementsModule } from '../../acknowledgements/acknowledgements.module.ts';
import { AnsweredIncidents } from './answered-incidents.ts';
import { IncidentAcknowledgements } from './incident-acknowledgements.ts';
import { OnCallModule } from '../../wiring/on-call.module.ts';

/** Acknowledgements that include the alerts which join their incident. */
@Module({
  imports: [
    AcknowledgementsModule,
    AlertsModule,
    AlertSharingModule,
    CompletenessModule,
    RecordsModule,
    LabelsModule,
    OnCallModule,
  ],
  providers: [IncidentAcknowledgements, AnsweredIncidents],
  exports: [IncidentAcknowledgements],
})
export class InclusionsModule {}
