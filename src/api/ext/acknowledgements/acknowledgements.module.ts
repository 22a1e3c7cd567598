import { Module } from '@nestjs/common';
import { ConfigModule } from '../../../config/config.module.ts';
import { AcknowledgementsModule } from '../../../on-call/acknowledgements/acknowledgements.module.ts';
import { InclusionsModule } from '../../../on-call/messages/inclusions/inclusions.module.ts';
import { GenerationModule } from '../../../generation/generation.module.ts';
import { AuditModule } from '../../audit/audit.module.ts';
import { AcknowledgementsController } from './acknowledgements.controller.ts';

@Module({
  imports: [AcknowledgementsModule, AuditModule, ConfigModule, InclusionsModule, GenerationModule],
  controllers: [AcknowledgementsController],
})
export class AcknowledgementsApiModule {}
