import { Module } from '@nestjs/common';
import { CompletenessModule } from '../../alerts/completeness/completeness.module.ts';
import { AuditModule } from '../../audit/audit.module.ts';
import { ConfigModule } from '../../config/config.module.ts';
import { ExplainModule } from '../../explain/explain.module.ts';
import { AcknowledgementsModule } from '../acknowledgements/acknowledgements.module.ts';
import { InclusionsModule } from '../messages/inclusions/inclusions.module.ts';
import { AcknowledgementRequests } from './acknowledgement-requests.ts';
import { Acknowledger } from './acknowledger.ts';
import { ReturnAudit } from './return-audit.ts';
import { OnCallModule } from '../wiring/on-call.module.ts';
import { CallAcknowledger } from './answers/call-acknowledger.ts';
import { CallStatuses } from './answers/call-statuses.ts';
import { CheckConfirmations } from './answers/check-confirmations.ts';
import { LinkedAlertsLookup } from './answers/linked-alerts.ts';
import { NotifiedGroups } from './answers/notified-groups.ts';
import { EscalationPlanner } from './incidents/escalation-planner.ts';
import { EscalationsService } from './incidents/escalations.service.ts';
import { PagesService } from './incidents/pages.service.ts';
import { FeedLinks } from './schedules/feed-links.ts';
import { PastDuties } from './schedules/past-duties.ts';
import { ScheduleChangesService } from './schedules/schedule-changes.service.ts';
import { SchedulesService } from './schedules/schedules.service.ts';
import { AlertsModule } from '../../alerts/alerts.module.ts';
import { CallsModule } from '../../notify/calls/calls.module.ts';
import { HandoversModule } from '../messages/handovers.module.ts';
import { LabelsModule } from '../../labels/labels.module.ts';
import { NoticesModule } from '../messages/notices/notices.module.ts';
import { NotificationLogModule } from '../../notify/log/notification-log.module.ts';
import { SourcesModule } from '../../alerts/sources/sources.module.ts';

/** What people do about pages and shifts, whichever channel they use. */
@Module({
  imports: [
    AcknowledgementsModule,
    AlertsModule,
    AuditModule,
    CallsModule,
    CompletenessModule,
    ConfigModule,
    ExplainModule,
    HandoversModule,
    InclusionsModule,
    LabelsModule,
    NoticesModule,
    NotificationLogModule,
    OnCallModule,
    SourcesModule,
  ],
  providers: [
    Acknowledger,
    AcknowledgementRequests,
    ReturnAudit,
    CallAcknowledger,
    CallStatuses,
    CheckConfirmations,
    LinkedAlertsLookup,
    NotifiedGroups,
    EscalationPlanner,
    EscalationsService,
    PagesService,
    FeedLinks,
    PastDuties,
    ScheduleChangesService,
    SchedulesService,
  ],
  exports: [
    Acknowledger,
    AcknowledgementRequests,
    CallAcknowledger,
    CallStatuses,
    CheckConfirmations,
    LinkedAlertsLookup,
    EscalationsService,
    PagesService,
    FeedLinks,
    ScheduleChangesService,
    SchedulesService,
  ],
})
export class RespondingModule {}
