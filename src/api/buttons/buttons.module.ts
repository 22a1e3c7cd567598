import { Module } from '@nestjs/common';
import { CompletenessModule } from '../../alerts/completeness/completeness.module.ts';
import { ConfigModule } from '../../config/config.module.ts';
import { HttpClientModule } from '../../go/http-client/http-client.module.ts';
import { AcknowledgementsModule } from '../../on-call/acknowledgements/acknowledgements.module.ts';
import { AnnouncementsModule } from '../../on-call/messages/announcements/announcements.module.ts';
import { AckPageModule } from '../ack/ack.module.ts';
import { ButtonConnections } from './button-connections.ts';
import { ButtonsMetrics } from './buttons.metrics.ts';
import { PressHandler } from './press-handler.ts';

@Module({
  imports: [
    AcknowledgementsModule,
    AckPageModule,
    AnnouncementsModule,
    CompletenessModule,
    ConfigModule,
    HttpClientModule,
  ],
  providers: [ButtonConnections, ButtonsMetrics, PressHandler],
  exports: [ButtonConnections],
})
export class ButtonsModule {}
