import { Module } from '@nestjs/common';
import { ClusterModule } from '../../cluster/cluster.module.ts';
import { Overrides } from './overrides.ts';
import { ShiftTracker } from './shift-tracker.ts';

/** The state of on-call schedules that outlives a configuration. */
@Module({
  imports: [ClusterModule],
  providers: [Overrides, ShiftTracker],
  exports: [Overrides, ShiftTracker],
})
export class SchedulesModule {}
