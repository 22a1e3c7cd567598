import { Module } from '@nestjs/common';
import { Registry } from '@prometheus-io/client';
import { AlertStore } from '../alerts/alert-store.ts';
import { AlertsModule } from '../alerts/alerts.module.ts';
import { Clock } from '../base/clock.ts';
import { Flags } from '../base/flags/flags.ts';
import { Logger } from '../base/logger.ts';
import { provide } from '../base/provide.ts';
import { ClusterConnection } from '../cluster/cluster-connection.ts';
import { LabelInterner } from '../labels/interner.ts';
import { LabelsModule } from '../labels/labels.module.ts';
import { Router } from '../routing/router.ts';
import { RoutingModule } from '../routing/routing.module.ts';
import { ClusterHistory } from './cluster/cluster-history.ts';
import { HistoryStore } from './history-store.ts';
import { HistoryMetrics } from './history.metrics.ts';
import { History } from './history.ts';
import { historyLimitsOf } from './open-history-store.ts';
import { AlertFacts } from './timeline/alert-facts.ts';

/** Records when alerts fire and resolve, the outcome of each flush, and the audit log. */
@Module({
  imports: [AlertsModule, LabelsModule, RoutingModule],
  providers: [
    provide(
      History,
      [
        HistoryStore,
        Router,
        AlertStore,
        LabelInterner,
        ClusterConnection,
        Flags,
        Registry,
        Clock,
        Logger,
      ],
      (store, router, alerts, interner, { database }, flags, registry, clock, logger) => {
        const history = new History({
          store,
          limits: historyLimitsOf(flags),
          metrics: new HistoryMetrics(registry),
          clock,
          logger: logger.with({ component: 'history' }),
        });
        history.follow(alerts, (labels) => alerts.get(interner.intern(labels)), database?.position);
        router.onFlush((flush, report, { dispatcher }) => {
          history.recordRoutes(dispatcher.allRoutes);
          history.record(flush, report, clock.now());
        });
        return history;
      },
    ),
    provide(
      ClusterHistory,
      [History, ClusterConnection, Clock, Logger],
      (local, { cluster, database }, clock, logger) => {
        const link = database === undefined ? cluster?.link : undefined;
        return new ClusterHistory({ local, link, clock, logger });
      },
    ),
    provide(
      AlertFacts,
      [History, Router, LabelInterner, ClusterConnection, Clock, Logger],
      (history, router, interner, { cluster, database }, clock, logger) =>
        new AlertFacts({
          history,
          router,
          interner,
          link: cluster?.link,
          isStoreShared: database !== undefined,
          clock,
          logger,
        }),
    ),
  ],
  exports: [AlertFacts, ClusterHistory, History],
})
export class HistoryModule {}
