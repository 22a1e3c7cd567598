import { Module } from '@nestjs/common';
import { AlertsModule } from '../../../alerts/alerts.module.ts';
import { SourcesModule } from '../../../alerts/sources/sources.module.ts';
import { ExplainModule } from '../../../explain/explain.module.ts';
import { LabelsModule } from '../../../labels/labels.module.ts';
import { AcknowledgementsModule } from '../../../on-call/acknowledgements/acknowledgements.module.ts';
import { RespondingModule } from '../../../on-call/responding/responding.module.ts';
import { AuditModule } from '../../audit/audit.module.ts';
import { EscalationPlanner } from './escalation-planner.ts';
import { EscalationsController } from './escalations.controller.ts';
import { EscalationsService } from './escalations.service.ts';
import { PagesController } from './pages.controller.ts';
import { PagesService } from './pages.service.ts';
import { OnCallModule } from '../../../on-call/wiring/on-call.module.ts';

@Module({
  imports: [
    AcknowledgementsModule,
    AlertsModule,
    AuditModule,
    ExplainModule,
    LabelsModule,
    OnCallModule,
    RespondingModule,
    SourcesModule,
  ],
  controllers: [EscalationsController, PagesController],
  providers: [EscalationPlanner, EscalationsService, PagesService],
  exports: [EscalationsService],
})
export class IncidentActionsApiModule {}
