import { Module } from '@nestjs/common';
import { RecordsModule } from '../../cluster/records/records.module.ts';
import { Overrides } from './overrides.ts';
import { ShiftTracker } from './shift-tracker.ts';

/** The state of on-call schedules that outlives a configuration. */
@Module({
  imports: [RecordsModule],
  providers: [Overrides, ShiftTracker],
  exports: [Overrides, ShiftTracker],
})
export class SchedulesModule {}
