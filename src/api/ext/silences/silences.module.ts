import { Module } from '@nestjs/common';
import { ExplainModule } from '../../../explain/explain.module.ts';
import { LabelsModule } from '../../../labels/labels.module.ts';
import { PlannedSilencesModule } from '../../../muting/planned-silences/planned-silences.module.ts';
import { SilencesModule } from '../../../muting/silences/silences.module.ts';
import { AuditModule } from '../../../audit/audit.module.ts';
import { SilenceAuthorizer } from '../../v2/silence-authorizer.ts';
import { AlertsApiModule } from '../alerts/alerts.module.ts';
import { MachinesService } from './machines.service.ts';
import { MatchersController } from './matchers.controller.ts';
import { SilenceSaver } from './silence-saver.ts';
import { SilencesController } from './silences.controller.ts';
import { SilencesService } from './silences.service.ts';

@Module({
  imports: [
    AlertsApiModule,
    AuditModule,
    ExplainModule,
    LabelsModule,
    PlannedSilencesModule,
    SilencesModule,
  ],
  controllers: [MatchersController, SilencesController],
  providers: [MachinesService, SilenceAuthorizer, SilenceSaver, SilencesService],
})
export class SilencesApiModule {}
