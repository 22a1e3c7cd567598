import { Module } from '@nestjs/common';
import { AlertsModule } from '../alerts/alerts.module.ts';
import { LabelsModule } from '../labels/labels.module.ts';
import { ClusterHistory } from './cluster/cluster-history.ts';
import { DepartedReplicas } from './cluster/departed-replicas.ts';
import { HistoryRecorder } from './history-recorder.ts';
import { HistoryMetrics } from './history.metrics.ts';
import { History } from './history.ts';
import { ClusterTallies } from './review/cluster-tallies.ts';
import { AlertFacts } from './timeline/alert-facts.ts';
import { OnCallModule } from '../on-call/wiring/on-call.module.ts';

/** Records when alerts fire and resolve, the outcome of each flush, and the audit log. */
@Module({
  imports: [AlertsModule, LabelsModule, OnCallModule],
  providers: [
    HistoryMetrics,
    HistoryRecorder,
    History,
    ClusterHistory,
    ClusterTallies,
    DepartedReplicas,
    AlertFacts,
  ],
  exports: [AlertFacts, ClusterHistory, ClusterTallies, DepartedReplicas, History, HistoryRecorder],
})
export class HistoryModule {}
