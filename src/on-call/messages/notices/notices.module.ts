import { Module } from '@nestjs/common';
import { CompletenessModule } from '../../../alerts/completeness/completeness.module.ts';
import { RecordsModule } from '../../../cluster/records/records.module.ts';
import { AcknowledgementsModule } from '../../acknowledgements/acknowledgements.module.ts';
import { CallsModule } from '../../../notify/calls/calls.module.ts';
import { NotificationLogModule } from '../../../notify/log/notification-log.module.ts';
import { AnnouncementsModule } from '../announcements/announcements.module.ts';
import { HandoversModule } from '../handovers.module.ts';
import { NoticeDispatcher } from './notice-dispatcher.ts';
import { NoticeSender } from './notice-sender.ts';
import { NoticesMetrics } from './notices.metrics.ts';
import { ShiftNotices } from './shift-notices.ts';
import { OnCallModule } from '../../wiring/on-call.module.ts';

@Module({
  imports: [
    AcknowledgementsModule,
    AnnouncementsModule,
    CallsModule,
    CompletenessModule,
    RecordsModule,
    NotificationLogModule,
    HandoversModule,
    OnCallModule,
  ],
  providers: [ShiftNotices, NoticesMetrics, NoticeSender, NoticeDispatcher],
  exports: [ShiftNotices, NoticeDispatcher],
})
export class NoticesModule {}
