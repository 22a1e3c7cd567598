import { Module } from '@nestjs/common';
import { AlertsModule } from '../alerts/alerts.module.ts';
import { ClusterModule } from '../cluster/cluster.module.ts';
import { Clock } from '../base/clock.ts';
import { Logger } from '../base/logger.ts';
import { provide } from '../base/provide.ts';
import { LabelsModule } from '../labels/labels.module.ts';
import { AcknowledgementsModule } from '../on-call/acknowledgements/acknowledgements.module.ts';
import { InhibitionModule } from '../muting/inhibition/inhibition.module.ts';
import { NotifyModule } from '../notify/notify.module.ts';
import { ReceiverTester } from '../receivers/receiver-test.ts';
import { ActiveGroups } from './active-groups.ts';
import { ActiveReceivers } from './active-receivers.ts';
import { ActiveRoster } from './active-roster.ts';
import { ActiveRoutes } from './active-routes.ts';
import { CallTriggers } from './call-triggers.ts';
import { ClusterReceiverHealth } from './cluster-receiver-health.ts';
import { EscalationTriggers } from './escalation-triggers.ts';
import { GenerationModule } from './generation.module.ts';
import { HeapLimitCollector } from './heap-limit-collector.ts';
import { ReceiverMonitor } from './receiver-monitor.ts';
import { ReceiversModule } from './receivers.module.ts';
import { Router } from './router.ts';
import { RoutingMaintenance } from './routing-maintenance.ts';
import { RoutingMetrics } from './routing.metrics.ts';

/** Routes alerts into aggregation groups and flushes them by the active configuration. */
@Module({
  imports: [
    ClusterModule,
    AcknowledgementsModule,
    AlertsModule,
    GenerationModule,
    InhibitionModule,
    LabelsModule,
    NotifyModule,
    ReceiversModule,
  ],
  providers: [
    Router,
    ActiveGroups,
    ActiveReceivers,
    ActiveRoster,
    ActiveRoutes,
    ReceiverMonitor,
    ClusterReceiverHealth,
    RoutingMaintenance,
    EscalationTriggers,
    CallTriggers,
    HeapLimitCollector,
    RoutingMetrics,
    // A factory, because receivers are a layer below routing and cannot import `Router`.
    provide(
      ReceiverTester,
      [Router, Clock, Logger],
      (router, clock, logger) =>
        new ReceiverTester({ clock, logger, source: () => router.generation.integrationPool }),
    ),
  ],
  exports: [
    Router,
    ActiveGroups,
    ActiveReceivers,
    ActiveRoster,
    ActiveRoutes,
    ClusterReceiverHealth,
    ReceiverMonitor,
    ReceiverTester,
    GenerationModule,
  ],
})
export class RoutingModule {}
