import { Module } from '@nestjs/common';
import { ConfigModule } from '../../../config/config.module.ts';
import { LabelsModule } from '../../../labels/labels.module.ts';
import { PlannedSilencesModule } from '../../../muting/planned-silences/planned-silences.module.ts';
import { AuditModule } from '../../../audit/audit.module.ts';
import { PlannedSilencesController } from './planned-silences.controller.ts';
import { PlannedSilencesService } from './planned-silences.service.ts';

@Module({
  imports: [AuditModule, ConfigModule, LabelsModule, PlannedSilencesModule],
  controllers: [PlannedSilencesController],
  providers: [PlannedSilencesService],
})
export class PlannedSilencesApiModule {}
