import { Module } from '@nestjs/common';
import { StateModule } from '../state/state.module.ts';
import { Records } from './records/records.ts';
import { RecordsMetrics } from './records/records.metrics.ts';

@Module({
  imports: [StateModule],
  providers: [Records, RecordsMetrics],
  exports: [Records],
})
export class ClusterModule {}
