import { Module } from '@nestjs/common';
import { Clock } from '../../base/clock.ts';
import { provide } from '../../base/provide.ts';
import { Random } from '../../base/random.ts';
import { Scheduler } from '../../base/scheduler.ts';
import { StateModule } from '../../state/state.module.ts';
import { ClusterConnection } from '../cluster-connection.ts';
import { ClusterKey } from './cluster-key.ts';
import { Records } from './records.ts';
import { RecordsMetrics } from './records.metrics.ts';

/** Stores records, such as silences and the notification log, and replicates them to the other replicas. */
@Module({
  imports: [StateModule],
  providers: [
    Records,
    RecordsMetrics,
    provide(
      ClusterKey,
      [Records, Scheduler, ClusterConnection, Clock, Random],
      (...deps) => new ClusterKey(...deps),
    ),
  ],
  exports: [Records],
})
export class RecordsModule {}
