import { Module } from '@nestjs/common';
import { AccessControl } from '../access/access-control.ts';
import { AccessModule } from '../access/access.module.ts';
import { AlertsModule } from '../alerts/alerts.module.ts';
import { ExpectedAlertsModule } from '../alerts/expected/expected-alerts.module.ts';
import { ExpectedAlerts } from '../alerts/expected/expected-alerts.ts';
import { KeepFiringModule } from '../alerts/keep-firing/keep-firing.module.ts';
import { KeepFiring } from '../alerts/keep-firing/keep-firing.ts';
import { AlertSharingModule } from '../alerts/sharing/alert-sharing.module.ts';
import { SourcesModule } from '../alerts/sources/sources.module.ts';
import { Sources } from '../alerts/sources/sources.ts';
import { provide } from '../base/provide.ts';
import { EventRecorderModule } from '../history/event-recorder/event-recorder.module.ts';
import { EventRecording } from '../history/event-recorder/event-recording.ts';
import { AcknowledgementsModule } from '../on-call/acknowledgements/acknowledgements.module.ts';
import { AckLinks } from '../on-call/acknowledgements/links.ts';
import { PlannedSilencesModule } from '../muting/planned-silences/planned-silences.module.ts';
import { PlannedSilenceScheduler } from '../muting/planned-silences/scheduler.ts';
import { HandoversModule } from '../on-call/messages/handovers.module.ts';
import { RelayModule } from '../receivers/relay/relay.module.ts';
import { Relay } from '../receivers/relay/relay.ts';
import { AcknowledgementEnds } from '../on-call/messages/acknowledgement-ends.ts';
import { AnnouncementsModule } from '../on-call/messages/announcements/announcements.module.ts';
import { Announcer } from '../on-call/messages/announcements/announcer.ts';
import { EventDispatcher } from '../on-call/messages/events/event-dispatcher.ts';
import { EventsModule } from '../on-call/messages/events/events.module.ts';
import { NoticeDispatcher } from '../on-call/messages/notices/notice-dispatcher.ts';
import { NoticesModule } from '../on-call/messages/notices/notices.module.ts';
import { Handovers } from '../on-call/messages/handovers.ts';
import { DestinationMonitor } from '../generation/destination-monitor.ts';
import { Router } from '../generation/router.ts';
import { GenerationModule } from '../generation/generation.module.ts';
import { TracingModule } from '../telemetry/tracing/tracing.module.ts';
import { Tracing } from '../telemetry/tracing/tracing.ts';
import { ActiveConfig } from './active-config.ts';
import { ChangedFiles } from './changed-files.ts';
import { ClusterReloadStatus } from './cluster-reload-status.ts';
import { ConfigDrift } from './config-drift.ts';
import { ConfigMetrics } from './config.metrics.ts';
import { ConfigReloader, ReloadableFeatures } from './reloader.ts';

/**
 * The features that follow the configuration, in the order of their commits. Planned silences and
 * acknowledgement links must be in effect before the router flushes by the new configuration.
 */
const RELOADABLE = [
  ActiveConfig,
  AccessControl,
  PlannedSilenceScheduler,
  AckLinks,
  Announcer,
  Tracing,
  EventRecording,
  DestinationMonitor,
  Router,
  Handovers,
  NoticeDispatcher,
  EventDispatcher,
  AcknowledgementEnds,
  Sources,
  ExpectedAlerts,
  KeepFiring,
  Relay,
] as const;

@Module({
  imports: [
    AccessModule,
    AcknowledgementsModule,
    AlertsModule,
    AlertSharingModule,
    AnnouncementsModule,
    EventRecorderModule,
    EventsModule,
    ExpectedAlertsModule,
    KeepFiringModule,
    NoticesModule,
    PlannedSilencesModule,
    RelayModule,
    HandoversModule,
    GenerationModule,
    SourcesModule,
    TracingModule,
  ],
  providers: [
    ActiveConfig,
    provide(ReloadableFeatures, RELOADABLE, (...all) => ({ all })),
    ChangedFiles,
    ClusterReloadStatus,
    ConfigDrift,
    ConfigMetrics,
    ConfigReloader,
  ],
  exports: [ActiveConfig, ChangedFiles, ClusterReloadStatus, ConfigDrift, ConfigReloader],
})
export class ConfigModule {}
