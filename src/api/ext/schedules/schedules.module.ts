import { Module } from '@nestjs/common';
import { ConfigModule } from '../../../config/config.module.ts';
import { NoticesModule } from '../../../on-call/messages/notices/notices.module.ts';
import { HandoversModule } from '../../../on-call/messages/handovers.module.ts';
import { AuditModule } from '../../audit/audit.module.ts';
import { AbsencesController } from './absences.controller.ts';
import { CalendarController } from './calendar.controller.ts';
import { FeedLinks } from './feed-links.ts';
import { PastDuties } from './past-duties.ts';
import { ReportController } from './report.controller.ts';
import { ScheduleChangesService } from './schedule-changes.service.ts';
import { SchedulesController } from './schedules.controller.ts';
import { SchedulesService } from './schedules.service.ts';
import { OnCallModule } from '../../../on-call/wiring/on-call.module.ts';

@Module({
  imports: [AuditModule, ConfigModule, NoticesModule, HandoversModule, OnCallModule],
  controllers: [AbsencesController, CalendarController, ReportController, SchedulesController],
  providers: [FeedLinks, PastDuties, ScheduleChangesService, SchedulesService],
})
export class SchedulesApiModule {}
