import { Module } from '@nestjs/common';
import { AlertsModule } from '../../../alerts/alerts.module.ts';
import { CompletenessModule } from '../../../alerts/completeness/completeness.module.ts';
import { RecordsModule } from '../../../cluster/records/records.module.ts';
import { AcknowledgementsModule } from '../../acknowledgements/acknowledgements.module.ts';
import { EscalationModule } from '../../escalation/escalation.module.ts';
import { SchedulesModule } from '../../schedules/schedules.module.ts';
import { AnnouncementsModule } from '../announcements/announcements.module.ts';
import { EventDispatcher } from './event-dispatcher.ts';
import { EventHealth } from './event-health.ts';
import { EventQueue } from './event-queue.ts';
import { EventsMetrics } from './events.metrics.ts';
import { IncidentEvents } from './incident-events.ts';
import { OnCallEvents } from './on-call-events.ts';
import { OnCallModule } from '../../wiring/on-call.module.ts';

@Module({
  imports: [
    AcknowledgementsModule,
    AlertsModule,
    AnnouncementsModule,
    CompletenessModule,
    EscalationModule,
    OnCallModule,
    RecordsModule,
    SchedulesModule,
  ],
  providers: [
    EventsMetrics,
    EventQueue,
    EventHealth,
    IncidentEvents,
    OnCallEvents,
    EventDispatcher,
  ],
  exports: [EventDispatcher],
})
export class EventsModule {}
