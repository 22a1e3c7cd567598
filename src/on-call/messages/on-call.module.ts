import { Module } from '@nestjs/common';
import { ClusterModule } from '../../cluster/cluster.module.ts';
import { RoutingModule } from '../../generation/routing.module.ts';
import { AcknowledgementsModule } from '../acknowledgements/acknowledgements.module.ts';
import { SchedulesModule } from '../schedules/schedules.module.ts';
import { AcknowledgementEnds } from './acknowledgement-ends.ts';
import { Handovers } from './handovers.ts';
import { OnCallMetrics } from './on-call.metrics.ts';

/** Pages at once when a shift begins or an acknowledgement ends. */
@Module({
  imports: [AcknowledgementsModule, ClusterModule, RoutingModule, SchedulesModule],
  providers: [Handovers, AcknowledgementEnds, OnCallMetrics],
  exports: [Handovers, AcknowledgementEnds],
})
export class OnCallModule {}
