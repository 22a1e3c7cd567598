import { Module } from '@nestjs/common';
import { ClusterModule } from '../../cluster/cluster.module.ts';
import { AcknowledgementsModule } from '../acknowledgements/acknowledgements.module.ts';
import { ClockRecords } from './clock-records.ts';
import { EscalationRequests } from './escalation-requests.ts';

/** Escalates incidents that are not acknowledged or not delivered in time. */
@Module({
  imports: [AcknowledgementsModule, ClusterModule],
  providers: [ClockRecords, EscalationRequests],
  exports: [ClockRecords, EscalationRequests],
})
export class EscalationModule {}
