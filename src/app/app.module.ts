import { type DynamicModule, Module } from '@nestjs/common';
import { AlertsModule } from '../alerts/alerts.module.ts';
import { ExpectedAlertsModule } from '../alerts/expected/expected-alerts.module.ts';
import { AlertSharingModule } from '../alerts/sharing/alert-sharing.module.ts';
import { SourcesModule } from '../alerts/sources/sources.module.ts';
import { ApiModule } from '../api/api.module.ts';
import { ClusterModule } from '../cluster/cluster.module.ts';
import { RecordsModule } from '../cluster/records/records.module.ts';
import { ConfigModule } from '../config/config.module.ts';
import { ExplainModule } from '../explain/explain.module.ts';
import { EventRecorderModule } from '../history/event-recorder/event-recorder.module.ts';
import { HistoryModule } from '../history/history.module.ts';
import { AcknowledgementsModule } from '../on-call/acknowledgements/acknowledgements.module.ts';
import { InclusionsModule } from '../on-call/messages/inclusions/inclusions.module.ts';
import { InhibitionModule } from '../muting/inhibition/inhibition.module.ts';
import { PlannedSilencesModule } from '../muting/planned-silences/planned-silences.module.ts';
import { SilencesModule } from '../muting/silences/silences.module.ts';
import { NotificationLogModule } from '../notify/log/notification-log.module.ts';
import { NotifyModule } from '../notify/notify.module.ts';
import { ReceiversModule } from '../receivers/receivers.module.ts';
import { RelayModule } from '../receivers/relay/relay.module.ts';
import { RoutingModule } from '../routing/routing.module.ts';
import { GenerationModule } from '../generation/generation.module.ts';
import { StateModule } from '../state/state.module.ts';
import { TracingModule } from '../telemetry/tracing/tracing.module.ts';
import { type Adapters, AdaptersModule } from './adapters.module.ts';
import { AlertmanagerExporter } from './alertmanager-exporter.ts';
import { OnCallModule } from '../on-call/wiring/on-call.module.ts';

@Module({
  imports: [
    StateModule,
    RecordsModule,
    TracingModule,
    AlertsModule,
    AlertSharingModule,
    SourcesModule,
    ExpectedAlertsModule,
    NotifyModule,
    NotificationLogModule,
    SilencesModule,
    PlannedSilencesModule,
    InhibitionModule,
    AcknowledgementsModule,
    ReceiversModule,
    RelayModule,
    RoutingModule,
    GenerationModule,
    OnCallModule,
    InclusionsModule,
    HistoryModule,
    EventRecorderModule,
    ExplainModule,
    ConfigModule,
  ],
  providers: [AlertmanagerExporter],
})
export class AppModule {
  /** Without the API, construction takes half as long. That matters to `tocsin test`, which does it for each test. */
  static forRoot(adapters: Adapters, { hasApi = true } = {}): DynamicModule {
    const imports = [
      ...(hasApi ? [ApiModule] : []),
      AdaptersModule.forRoot(adapters),
      ClusterModule.forRoot(adapters.cluster),
    ];
    return { module: AppModule, imports };
  }
}
