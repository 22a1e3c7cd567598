import { Module } from '@nestjs/common';
import { RecordsModule } from '../../cluster/records/records.module.ts';
import { Overrides } from './overrides.ts';
import { ShiftLog } from './record/shift-log.ts';
import { Uptime } from './record/uptime.ts';
import { ShiftTracker } from './shift-tracker.ts';

/** The state of on-call schedules that outlives a configuration. */
@Module({
  imports: [RecordsModule],
  providers: [Overrides, ShiftLog, ShiftTracker, Uptime],
  exports: [Overrides, ShiftLog, ShiftTracker, Uptime],
})
export class SchedulesModule {}
