import { Module } from '@nestjs/common';
import { AlertsModule } from '../../alerts/alerts.module.ts';
import { ConfigModule } from '../../config/config.module.ts';
import { LabelsModule } from '../../labels/labels.module.ts';
import { PlannedSilencesModule } from '../../muting/planned-silences/planned-silences.module.ts';
import { SilencesModule } from '../../muting/silences/silences.module.ts';
import { GenerationModule } from '../../generation/generation.module.ts';
import { AuditModule } from '../../audit/audit.module.ts';
import { ServerInfoModule } from '../server-info.module.ts';
import { AlertsController } from './alerts.controller.ts';
import { GeneralController } from './general.controller.ts';
import { SilenceAuthorizer } from './silence-authorizer.ts';
import { SilencesController } from './silences.controller.ts';

@Module({
  imports: [
    AlertsModule,
    AuditModule,
    ConfigModule,
    LabelsModule,
    PlannedSilencesModule,
    GenerationModule,
    ServerInfoModule,
    SilencesModule,
  ],
  controllers: [AlertsController, GeneralController, SilencesController],
  providers: [SilenceAuthorizer],
})
export class V2Module {}
