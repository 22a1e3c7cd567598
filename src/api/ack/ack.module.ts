import { Module } from '@nestjs/common';
import { AlertsModule } from '../../alerts/alerts.module.ts';
import { CompletenessModule } from '../../alerts/completeness/completeness.module.ts';
import { ConfigModule } from '../../config/config.module.ts';
import { CallsModule } from '../../notify/calls/calls.module.ts';
import { ExplainModule } from '../../explain/explain.module.ts';
import { NotificationLogModule } from '../../notify/log/notification-log.module.ts';
import { AcknowledgementsModule } from '../../on-call/acknowledgements/acknowledgements.module.ts';
import { InclusionsModule } from '../../on-call/messages/inclusions/inclusions.module.ts';
import { NoticesModule } from '../../on-call/messages/notices/notices.module.ts';
import { RespondingModule } from '../../on-call/responding/responding.module.ts';
import { AuditModule } from '../audit/audit.module.ts';
import { IncidentActionsApiModule } from '../ext/incident-actions/incident-actions.module.ts';
import { SourcesApiModule } from '../ext/sources/sources.module.ts';
import { StorageStatusModule } from '../storage-status.module.ts';
import { AckResponses } from './ack-responses.ts';
import { AckSubjects } from './ack-subjects.ts';
import { AckController } from './ack.controller.ts';
import { AnswersMetrics } from './answers.metrics.ts';
import { AnswersService } from './answers.service.ts';
import { CallAcknowledger } from './call-acknowledger.ts';
import { CallStatuses } from './call-statuses.ts';
import { CheckConfirmations } from './check-confirmations.ts';
import { LinkAcknowledgements } from './link-acknowledgements.ts';
import { LinkEscalations } from './link-escalations.ts';
import { LinkPages } from './link-pages.ts';
import { LinkReader } from './link-reader.ts';
import { LinkResults } from './link-results.ts';
import { LinkSubmissions } from './link-submissions.ts';
import { LinkedAlertsLookup } from './linked-alerts.ts';
import { NotifiedGroups } from './notified-groups.ts';
import { OnCallModule } from '../../on-call/wiring/on-call.module.ts';

@Module({
  imports: [
    AcknowledgementsModule,
    AlertsModule,
    AuditModule,
    CallsModule,
    CompletenessModule,
    ConfigModule,
    ExplainModule,
    InclusionsModule,
    IncidentActionsApiModule,
    NoticesModule,
    NotificationLogModule,
    OnCallModule,
    RespondingModule,
    SourcesApiModule,
    StorageStatusModule,
  ],
  controllers: [AckController],
  providers: [
    AckResponses,
    AckSubjects,
    LinkAcknowledgements,
    LinkEscalations,
    LinkPages,
    LinkReader,
    LinkResults,
    LinkSubmissions,
    LinkedAlertsLookup,
    NotifiedGroups,
    AnswersMetrics,
    AnswersService,
    CallAcknowledger,
    CallStatuses,
    CheckConfirmations,
  ],
  exports: [CallAcknowledger],
})
export class AckPageModule {}
