import { Module } from '@nestjs/common';
import { AlertsModule } from '../../../alerts/alerts.module.ts';
import { ClusterModule } from '../../../cluster/cluster.module.ts';
import { RoutingModule } from '../../../generation/routing.module.ts';
import { LabelsModule } from '../../../labels/labels.module.ts';
import { AcknowledgementsModule } from '../../acknowledgements/acknowledgements.module.ts';
import { AnsweredIncidents } from './answered-incidents.ts';
import { IncidentAcknowledgements } from './incident-acknowledgements.ts';

/** Acknowledgements that include the alerts which join their incident. */
@Module({
  imports: [AcknowledgementsModule, AlertsModule, ClusterModule, LabelsModule, RoutingModule],
  providers: [IncidentAcknowledgements, AnsweredIncidents],
  exports: [IncidentAcknowledgements],
})
export class InclusionsModule {}
