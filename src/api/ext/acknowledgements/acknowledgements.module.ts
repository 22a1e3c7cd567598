import { Module } from '@nestjs/common';
import { CompletenessModule } from '../../../alerts/completeness/completeness.module.ts';
import { ConfigModule } from '../../../config/config.module.ts';
import { AcknowledgementsModule } from '../../../on-call/acknowledgements/acknowledgements.module.ts';
import { InclusionsModule } from '../../../on-call/messages/inclusions/inclusions.module.ts';
import { GenerationModule } from '../../../generation/generation.module.ts';
import { AuditModule } from '../../audit/audit.module.ts';
import { AcknowledgementPreviewsController } from './acknowledgement-previews.controller.ts';
import { AcknowledgementsController } from './acknowledgements.controller.ts';

@Module({
  imports: [
    AcknowledgementsModule,
    AuditModule,
    CompletenessModule,
    ConfigModule,
    InclusionsModule,
    GenerationModule,
  ],
  controllers: [AcknowledgementsController, AcknowledgementPreviewsController],
})
export class AcknowledgementsApiModule {}
