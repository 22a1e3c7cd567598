import { Module } from '@nestjs/common';
import { RecordsModule } from '../../cluster/records/records.module.ts';
import { GenerationModule } from '../../generation/generation.module.ts';
import { AcknowledgementsModule } from '../acknowledgements/acknowledgements.module.ts';
import { SchedulesModule } from '../schedules/schedules.module.ts';
import { AcknowledgementEnds } from './acknowledgement-ends.ts';
import { Handovers } from './handovers.ts';
import { OnCallMetrics } from './on-call.metrics.ts';

/** Pages at once when a shift begins or an acknowledgement ends. */
@Module({
  imports: [AcknowledgementsModule, RecordsModule, GenerationModule, SchedulesModule],
  providers: [Handovers, AcknowledgementEnds, OnCallMetrics],
  exports: [Handovers, AcknowledgementEnds],
})
export class OnCallModule {}
