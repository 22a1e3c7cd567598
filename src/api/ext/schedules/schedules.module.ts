import { Module } from '@nestjs/common';
import { ConfigModule } from '../../../config/config.module.ts';
import { NoticesModule } from '../../../on-call/messages/notices/notices.module.ts';
import { RoutingModule } from '../../../generation/routing.module.ts';
import { AuditModule } from '../../audit/audit.module.ts';
import { CalendarController } from './calendar.controller.ts';
import { FeedLinks } from './feed-links.ts';
import { SchedulesController } from './schedules.controller.ts';
import { SchedulesService } from './schedules.service.ts';

@Module({
  imports: [AuditModule, ConfigModule, NoticesModule, RoutingModule],
  controllers: [CalendarController, SchedulesController],
  providers: [FeedLinks, SchedulesService],
})
export class SchedulesApiModule {}
