import { Module } from '@nestjs/common';
import { AlertsModule } from '../../../alerts/alerts.module.ts';
import { AlertSharingModule } from '../../../alerts/sharing/alert-sharing.module.ts';
import { ConfigModule } from '../../../config/config.module.ts';
import { ExplainModule } from '../../../explain/explain.module.ts';
import { HistoryModule } from '../../../history/history.module.ts';
import { AcknowledgementsModule } from '../../../on-call/acknowledgements/acknowledgements.module.ts';
import { SilencesModule } from '../../../muting/silences/silences.module.ts';
import { ButtonsModule } from '../../../on-call/responding/buttons/buttons.module.ts';
import { ServerInfoModule } from '../../server-info.module.ts';
import { StorageStatusModule } from '../../storage-status.module.ts';
import { AlertsApiModule } from '../alerts/alerts.module.ts';
import { ChangesController } from './changes.controller.ts';
import { MeController } from './me.controller.ts';
import { ReloadFailuresController } from './reload-failures.controller.ts';
import { StatusController } from './status.controller.ts';
import { OnCallModule } from '../../../on-call/wiring/on-call.module.ts';

@Module({
  imports: [
    AcknowledgementsModule,
    AlertsApiModule,
    AlertSharingModule,
    AlertsModule,
    ButtonsModule,
    ConfigModule,
    ExplainModule,
    HistoryModule,
    OnCallModule,
    ServerInfoModule,
    SilencesModule,
    StorageStatusModule,
  ],
  controllers: [MeController, ChangesController, ReloadFailuresController, StatusController],
})
export class StatusApiModule {}
