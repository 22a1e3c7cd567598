import { Module } from '@nestjs/common';
import { AlertsModule } from '../alerts/alerts.module.ts';
import { AlertSharingModule } from '../alerts/sharing/alert-sharing.module.ts';
import { RecordsModule } from '../cluster/records/records.module.ts';
import { Clock } from '../base/clock.ts';
import { Logger } from '../base/logger.ts';
import { provide } from '../base/provide.ts';
import { LabelsModule } from '../labels/labels.module.ts';
import { InhibitionModule } from '../muting/inhibition/inhibition.module.ts';
import { SilencesModule } from '../muting/silences/silences.module.ts';
import { NotifyModule } from '../notify/notify.module.ts';
import { ReceiverTester } from '../receivers/receiver-test.ts';
import { ReceiversModule } from '../receivers/receivers.module.ts';
import { RoutingModule } from '../routing/routing.module.ts';
import { TracingModule } from '../telemetry/tracing/tracing.module.ts';
import { ActiveReceivers } from './active-receivers.ts';
import { ActiveRoutes } from './active-routes.ts';
import { ClusterReceiverHealth } from './cluster-receiver-health.ts';
import { DestinationMonitor } from './destination-monitor.ts';
import { FlushStages } from './flush-stages.ts';
import { GenerationBuilder } from './generation-builder.ts';
import { HeapLimitCollector } from './heap-limit-collector.ts';
import { MuterBuilder } from './muter-builder.ts';
import { ReceiverMonitor } from './receiver-monitor.ts';
import { ReceiverTests } from './receiver-tests.ts';
import { Router } from './router.ts';
import { RoutingMaintenance } from './routing-maintenance.ts';
import { RoutingMetrics } from './routing.metrics.ts';

/** Composes routing, muting and receivers for each configuration, and swaps the result in. */
@Module({
  imports: [
    AlertsModule,
    AlertSharingModule,
    InhibitionModule,
    LabelsModule,
    NotifyModule,
    ReceiversModule,
    RecordsModule,
    RoutingModule,
    SilencesModule,
    TracingModule,
  ],
  providers: [
    Router,
    GenerationBuilder,
    FlushStages,
    MuterBuilder,
    ActiveReceivers,
    ActiveRoutes,
    ReceiverMonitor,
    ReceiverTests,
    ClusterReceiverHealth,
    DestinationMonitor,
    RoutingMaintenance,
    HeapLimitCollector,
    RoutingMetrics,
    // A factory, because receivers are a layer below this one and cannot import `Router`.
    provide(
      ReceiverTester,
      [Router, Clock, Logger],
      (router, clock, logger) =>
        new ReceiverTester({ clock, logger, source: () => router.generation.integrationPool }),
    ),
  ],
  exports: [
    Router,
    ActiveReceivers,
    ActiveRoutes,
    ClusterReceiverHealth,
    DestinationMonitor,
    ReceiverMonitor,
    ReceiverTests,
  ],
})
export class GenerationModule {}
