import { Module } from '@nestjs/common';
import { CompletenessModule } from '../../../alerts/completeness/completeness.module.ts';
import { RecordsModule } from '../../../cluster/records/records.module.ts';
import { AcknowledgementsModule } from '../../acknowledgements/acknowledgements.module.ts';
import { DeliveryModule } from '../../../notify/delivery/delivery.module.ts';
import { EscalationModule } from '../../escalation/escalation.module.ts';
import { HandoversModule } from '../handovers.module.ts';
import { AnnouncementLog } from './announcement-log.ts';
import { AnnouncementSender } from './announcement-sender.ts';
import { AnnouncementsMetrics } from './announcements.metrics.ts';
import { Announcer } from './announcer.ts';
import { IdleSender } from './idle-sender.ts';
import { OnCallModule } from '../../wiring/on-call.module.ts';

@Module({
  imports: [
    AcknowledgementsModule,
    CompletenessModule,
    RecordsModule,
    DeliveryModule,
    EscalationModule,
    HandoversModule,
    OnCallModule,
  ],
  providers: [AnnouncementsMetrics, AnnouncementLog, IdleSender, AnnouncementSender, Announcer],
  exports: [Announcer, IdleSender],
})
export class AnnouncementsModule {}
