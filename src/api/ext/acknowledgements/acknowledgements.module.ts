import { Module } from '@nestjs/common';
import { ConfigModule } from '../../../config/config.module.ts';
import { AcknowledgementsModule } from '../../../on-call/acknowledgements/acknowledgements.module.ts';
import { RespondingModule } from '../../../on-call/responding/responding.module.ts';
import { AcknowledgementPreviewsController } from './acknowledgement-previews.controller.ts';
import { AcknowledgementsController } from './acknowledgements.controller.ts';
import { OnCallModule } from '../../../on-call/wiring/on-call.module.ts';

@Module({
  imports: [AcknowledgementsModule, ConfigModule, OnCallModule, RespondingModule],
  controllers: [AcknowledgementsController, AcknowledgementPreviewsController],
})
export class AcknowledgementsApiModule {}
