import { Module } from '@nestjs/common';
import { StateModule } from '../../state/state.module.ts';
import { ClusterKey } from './cluster-key.ts';
import { Records } from './records.ts';
import { RecordsMetrics } from './records.metrics.ts';

/** Stores records, such as silences and the notification log, and replicates them to the other replicas. */
@Module({
  imports: [StateModule],
  providers: [Records, RecordsMetrics, ClusterKey],
  exports: [Records],
})
export class RecordsModule {}
