import { Module } from '@nestjs/common';
import { Registry } from '@prometheus-io/client';
import { AlertStore } from '../../alerts/alert-store.ts';
import { AlertsModule } from '../../alerts/alerts.module.ts';
import { Clock } from '../../base/clock.ts';
import { Flags } from '../../base/flags/flags.ts';
import { Logger } from '../../base/logger.ts';
import { StandardOutput } from '../../base/node/standard-output.ts';
import { provide } from '../../base/provide.ts';
import { TimeSlices } from '../../base/time-slices.ts';
import { ClusterConnection } from '../../cluster/cluster-connection.ts';
import { HttpClientModule } from '../../go/http-client/http-client.module.ts';
import { HttpClients } from '../../go/http-client/http-clients.ts';
import { SilencesModule } from '../../muting/silences/silences.module.ts';
import { Silences } from '../../muting/silences/silences.ts';
import { ActiveRoutes } from '../../generation/active-routes.ts';
import { Router } from '../../generation/router.ts';
import { GenerationModule } from '../../generation/generation.module.ts';
import { HistoryRecorder } from '../history-recorder.ts';
import { HistoryModule } from '../history.module.ts';
import {
  DisabledEventRecording,
  EnabledEventRecording,
  EventRecording,
} from './event-recording.ts';

/** Alertmanager's event recorder (`--enable-feature=event-recorder`). */
@Module({
  imports: [AlertsModule, HistoryModule, HttpClientModule, GenerationModule, SilencesModule],
  providers: [
    provide(
      EventRecording,
      [
        Router,
        ActiveRoutes,
        AlertStore,
        Silences,
        HttpClients,
        ClusterConnection,
        StandardOutput,
        Flags,
        Registry,
        TimeSlices,
        Clock,
        Logger,
        // Only for the order of construction: the history receives each flush first.
        HistoryRecorder,
      ],
      (
        router,
        routes,
        store,
        silences,
        { deps: http },
        { cluster },
        output,
        flags,
        registry,
        slices,
        clock,
        logger,
      ) =>
        flags.features.has('event-recorder')
          ? new EnabledEventRecording({
              router,
              routes,
              store,
              silences,
              http,
              cluster,
              output,
              registry,
              slices,
              clock,
              logger,
            })
          : new DisabledEventRecording(logger),
    ),
  ],
  exports: [EventRecording],
})
export class EventRecorderModule {}
