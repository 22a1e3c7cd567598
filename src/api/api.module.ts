import { Module } from '@nestjs/common';
import { AccessApiModule } from './access/access.module.ts';
import { AckPageModule } from './ack/ack.module.ts';
import { ButtonsModule } from '../on-call/responding/buttons/buttons.module.ts';
import { AcknowledgementsApiModule } from './ext/acknowledgements/acknowledgements.module.ts';
import { AlertsApiModule } from './ext/alerts/alerts.module.ts';
import { AuditApiModule } from './ext/audit/audit.module.ts';
import { ExpectedAlertsApiModule } from './ext/expected-alerts/expected-alerts.module.ts';
import { ExplainApiModule } from './ext/explain/explain.module.ts';
import { HistoryApiModule } from './ext/history/history.module.ts';
import { IncidentActionsApiModule } from './ext/incident-actions/incident-actions.module.ts';
import { LabelsApiModule } from './ext/labels/labels.module.ts';
import { OpenApiModule } from './ext/openapi/openapi.module.ts';
import { PlannedSilencesApiModule } from './ext/planned-silences/planned-silences.module.ts';
import { ReceiversApiModule } from './ext/receivers/receivers.module.ts';
import { ReviewApiModule } from './ext/review/review.module.ts';
import { RoutesApiModule } from './ext/routes/routes.module.ts';
import { SchedulesApiModule } from './ext/schedules/schedules.module.ts';
import { SilencesApiModule } from './ext/silences/silences.module.ts';
import { SourcesApiModule } from './ext/sources/sources.module.ts';
import { StatusApiModule } from './ext/status/status.module.ts';
import { TimelineApiModule } from './ext/timeline/timeline.module.ts';
import { RouteTableModule } from './http/route-table.module.ts';
import { IngestionModule } from './ingestion/ingestion.module.ts';
import { OperationsModule } from './operations/operations.module.ts';
import { RelayApiModule } from './relay/relay.module.ts';
import { V1Module } from './v1/v1.module.ts';
import { V2Module } from './v2/v2.module.ts';

@Module({
  imports: [
    RouteTableModule,
    AccessApiModule,
    V1Module,
    IngestionModule,
    V2Module,
    AcknowledgementsApiModule,
    AlertsApiModule,
    AuditApiModule,
    ExpectedAlertsApiModule,
    ExplainApiModule,
    HistoryApiModule,
    ReviewApiModule,
    LabelsApiModule,
    OpenApiModule,
    PlannedSilencesApiModule,
    ReceiversApiModule,
    RoutesApiModule,
    SchedulesApiModule,
    IncidentActionsApiModule,
    SilencesApiModule,
    SourcesApiModule,
    StatusApiModule,
    TimelineApiModule,
    AckPageModule,
    ButtonsModule,
    OperationsModule,
    RelayApiModule,
  ],
})
export class ApiModule {}
