import { Module } from '@nestjs/common';
import { AlertsModule } from '../alerts/alerts.module.ts';
import { AlertSharingModule } from '../alerts/sharing/alert-sharing.module.ts';
import { ClusterModule } from '../cluster/cluster.module.ts';
import { AcknowledgementsModule } from '../on-call/acknowledgements/acknowledgements.module.ts';
import { InhibitionModule } from '../muting/inhibition/inhibition.module.ts';
import { SilencesModule } from '../muting/silences/silences.module.ts';
import { NotifyModule } from '../notify/notify.module.ts';
import { EscalationModule } from '../on-call/escalation/escalation.module.ts';
import { SchedulesModule } from '../on-call/schedules/schedules.module.ts';
import { ReceiversModule } from './receivers.module.ts';
import { StateModule } from '../state/state.module.ts';
import { TracingModule } from '../telemetry/tracing/tracing.module.ts';
import { DispatchMetrics } from '../routing/dispatch/dispatch.metrics.ts';
import { DispatcherBuilder } from './dispatcher-builder.ts';
import { GenerationBuilder } from './generation-builder.ts';
import { MuterBuilder } from './muter-builder.ts';
import { RoutingJournal } from './routing-journal.ts';

/** Turns a configuration into a routing tree, a dispatcher and a notification pipeline. */
@Module({
  imports: [
    AcknowledgementsModule,
    AlertSharingModule,
    AlertsModule,
    ClusterModule,
    EscalationModule,
    InhibitionModule,
    NotifyModule,
    ReceiversModule,
    SchedulesModule,
    SilencesModule,
    StateModule,
    TracingModule,
  ],
  providers: [DispatchMetrics, RoutingJournal, MuterBuilder, DispatcherBuilder, GenerationBuilder],
  exports: [EscalationModule, SchedulesModule, DispatchMetrics, GenerationBuilder, RoutingJournal],
})
export class GenerationModule {}
