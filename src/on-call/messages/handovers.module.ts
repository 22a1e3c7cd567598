import { Module } from '@nestjs/common';
import { CompletenessModule } from '../../alerts/completeness/completeness.module.ts';
import { RecordsModule } from '../../cluster/records/records.module.ts';
import { AcknowledgementsModule } from '../acknowledgements/acknowledgements.module.ts';
import { SchedulesModule } from '../schedules/schedules.module.ts';
import { AcknowledgementEnds } from './acknowledgement-ends.ts';
import { Handovers } from './handovers.ts';
import { OnCallMetrics } from './on-call.metrics.ts';
import { PageCounter } from './page-counter.ts';
import { ShiftRecorder } from './shift-recorder.ts';
import { OnCallModule } from '../wiring/on-call.module.ts';

/** Pages at once when a shift begins or an acknowledgement ends, and records shifts and pages. */
@Module({
  imports: [
    AcknowledgementsModule,
    CompletenessModule,
    RecordsModule,
    OnCallModule,
    SchedulesModule,
  ],
  providers: [Handovers, AcknowledgementEnds, OnCallMetrics, PageCounter, ShiftRecorder],
  exports: [Handovers, AcknowledgementEnds, PageCounter, ShiftRecorder],
})
export class HandoversModule {}
