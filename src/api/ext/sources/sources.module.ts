import { Module } from '@nestjs/common';
import { AlertsModule } from '../../../alerts/alerts.module.ts';
import { SourcesModule } from '../../../alerts/sources/sources.module.ts';
import { ExplainModule } from '../../../explain/explain.module.ts';
import { LabelsModule } from '../../../labels/labels.module.ts';
import { AuditModule } from '../../../audit/audit.module.ts';
import { AuthenticatedUsersModule } from '../../web-auth/authenticated-users.module.ts';
import { SourceAlertsController } from './source-alerts.controller.ts';
import { SourceAlertsService } from './source-alerts.service.ts';
import { SourcesController } from './sources.controller.ts';

@Module({
  imports: [
    AlertsModule,
    AuditModule,
    AuthenticatedUsersModule,
    ExplainModule,
    LabelsModule,
    SourcesModule,
  ],
  controllers: [SourceAlertsController, SourcesController],
  providers: [SourceAlertsService],
  exports: [SourceAlertsService],
})
export class SourcesApiModule {}
