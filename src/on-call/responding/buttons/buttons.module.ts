import { Module } from '@nestjs/common';
import { CompletenessModule } from '../../../alerts/completeness/completeness.module.ts';
import { ConfigModule } from '../../../config/config.module.ts';
import { HttpClientModule } from '../../../go/http-client/http-client.module.ts';
import { AcknowledgementsModule } from '../../acknowledgements/acknowledgements.module.ts';
import { AnnouncementsModule } from '../../messages/announcements/announcements.module.ts';
import { ButtonConnections } from './button-connections.ts';
import { ButtonsMetrics } from './buttons.metrics.ts';
import { PressHandler } from './press-handler.ts';
import { RespondingModule } from '../responding.module.ts';

@Module({
  imports: [
    AcknowledgementsModule,
    AnnouncementsModule,
    CompletenessModule,
    ConfigModule,
    HttpClientModule,
    RespondingModule,
  ],
  providers: [ButtonConnections, ButtonsMetrics, PressHandler],
  exports: [ButtonConnections],
})
export class ButtonsModule {}
