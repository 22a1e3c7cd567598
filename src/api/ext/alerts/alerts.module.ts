import { Module } from '@nestjs/common';
import { CompletenessModule } from '../../../alerts/completeness/completeness.module.ts';
import { AlertsModule } from '../../../alerts/alerts.module.ts';
import { ConfigModule } from '../../../config/config.module.ts';
import { ExplainModule } from '../../../explain/explain.module.ts';
import { LabelsModule } from '../../../labels/labels.module.ts';
import { AcknowledgementsModule } from '../../../on-call/acknowledgements/acknowledgements.module.ts';
import { SilencesModule } from '../../../muting/silences/silences.module.ts';
import { AlertChanges } from './alert-changes.ts';
import { AlertsController } from './alerts.controller.ts';
import { AlertsService } from './alerts.service.ts';
import { OnCallModule } from '../../../on-call/wiring/on-call.module.ts';

@Module({
  imports: [
    CompletenessModule,
    AcknowledgementsModule,
    AlertsModule,
    ConfigModule,
    ExplainModule,
    LabelsModule,
    OnCallModule,
    SilencesModule,
  ],
  controllers: [AlertsController],
  providers: [AlertChanges, AlertsService],
  exports: [AlertChanges, AlertsService],
})
export class AlertsApiModule {}
