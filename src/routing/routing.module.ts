import { Inject, Module } from '@nestjs/common';
import { Registry } from '@prometheus-io/client';
import { AlertStore } from '../alerts/alert-store.ts';
import { AlertsModule } from '../alerts/alerts.module.ts';
import { Clock } from '../base/clock.ts';
import { Flags } from '../base/flags/flags.ts';
import { Logger } from '../base/logger.ts';
import { provide } from '../base/provide.ts';
import { Scheduler } from '../base/scheduler.ts';
import { TimeSlices } from '../base/time-slices.ts';
import { WatchedClock } from '../base/watched-clock.ts';
import { ClusterConnection } from '../cluster/cluster-connection.ts';
import { AlertHasher } from '../labels/alert-hash.ts';
import { LabelInterner } from '../labels/interner.ts';
import { LabelsModule } from '../labels/labels.module.ts';
import { AcknowledgementsModule } from '../muting/acknowledgements/acknowledgements.module.ts';
import { unacknowledgedMetrics } from '../muting/acknowledgements/acknowledgements.metrics.ts';
import { Acknowledgements } from '../muting/acknowledgements/acknowledgements.ts';
import { InhibitionModule } from '../muting/inhibition/inhibition.module.ts';
import { Inhibition } from '../muting/inhibition/inhibition.ts';
import { NotifyMetrics } from '../notify/notify.metrics.ts';
import { NotifyModule } from '../notify/notify.module.ts';
import { ReceiverTester } from '../receivers/receiver-test.ts';
import { ClusterReceiverHealth } from './cluster-receiver-health.ts';
import { DispatchMetrics } from './dispatch/dispatch.metrics.ts';
import type { Dispatcher } from './dispatch/dispatcher.ts';
import { ClockRecords } from './dispatch/escalation/clock-records.ts';
import { receiverHealthMetrics } from './dispatch/receiver-health.metrics.ts';
import { GenerationBuilder } from './generation-builder.ts';
import { GenerationModule } from './generation.module.ts';
import { ReceiverMonitor } from './receiver-monitor.ts';
import { Router } from './router.ts';
import { RoutingJournal } from './routing-journal.ts';

/** Routes alerts into aggregation groups and flushes them by the active configuration. */
@Module({
  imports: [
    AcknowledgementsModule,
    AlertsModule,
    GenerationModule,
    InhibitionModule,
    LabelsModule,
    NotifyModule,
  ],
  providers: [
    provide(
      Router,
      [
        GenerationBuilder,
        AlertStore,
        LabelInterner,
        Inhibition,
        RoutingJournal,
        NotifyMetrics,
        TimeSlices,
        Clock,
        Logger,
      ],
      (builder, store, interner, inhibition, journal, notifyMetrics, slices, clock, logger) =>
        new Router({
          builder,
          store,
          interner,
          inhibition,
          journal,
          notifyMetrics,
          slices,
          clock,
          logger,
        }),
    ),
    provide(
      ReceiverMonitor,
      [Router, AlertHasher, Registry, TimeSlices, Clock],
      (router, { hash }, registry, slices, clock) => {
        const monitor = new ReceiverMonitor(router, hash, clock);
        receiverHealthMetrics(registry, monitor, slices);
        return monitor;
      },
    ),
    provide(
      ClusterReceiverHealth,
      [ReceiverMonitor, ClusterConnection, TimeSlices, Clock, Logger],
      (monitor, { cluster }, slices, clock, logger) => {
        const local = () => slices.run(monitor.receiverHealth());
        return new ClusterReceiverHealth({ local, link: cluster?.link, clock, logger });
      },
    ),
    provide(
      ReceiverTester,
      [Router, Clock, Logger],
      (router, clock, logger) =>
        new ReceiverTester({ clock, logger, source: () => router.generation.testPool }),
    ),
  ],
  exports: [Router, ClusterReceiverHealth, ReceiverMonitor, ReceiverTester, GenerationModule],
})
export class RoutingModule {
  constructor(
    @Inject(Router) router: Router,
    @Inject(Acknowledgements) acknowledgements: Acknowledgements,
    @Inject(ClockRecords) clockRecords: ClockRecords,
    @Inject(DispatchMetrics) metrics: DispatchMetrics,
    @Inject(Scheduler) scheduler: Scheduler,
    @Inject(Flags) flags: Flags,
    @Inject(Registry) registry: Registry,
    @Inject(TimeSlices) slices: TimeSlices,
    @Inject(WatchedClock) clock: WatchedClock,
  ) {
    const dispatcher = (): Dispatcher => router.generation.dispatcher;
    metrics.countAlertsBy(() => slices.run(dispatcher().alertCounts()));
    unacknowledgedMetrics(registry, { acknowledgements, dispatcher, clock, slices });
    clockRecords.onOutOfSync((recordKey) => dispatcher().syncClocks(recordKey));
    clock.onStep((step) => router.onClockStep(step));
    scheduler.every('alerts', flags.alertsGcIntervalMs, () => router.collectAlerts(clock.now()));
    scheduler.every('aggregation groups', flags.dispatchMaintenanceIntervalMs, () =>
      dispatcher().sweep(),
    );
  }
}
