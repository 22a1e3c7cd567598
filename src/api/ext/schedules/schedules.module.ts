import { Module } from '@nestjs/common';
import { HandoversModule } from '../../../on-call/messages/handovers.module.ts';
import { AbsencesController } from './absences.controller.ts';
import { CalendarController } from './calendar.controller.ts';
import { ReportController } from './report.controller.ts';
import { SchedulesController } from './schedules.controller.ts';
import { OnCallModule } from '../../../on-call/wiring/on-call.module.ts';
import { RespondingModule } from '../../../on-call/responding/responding.module.ts';

@Module({
  imports: [HandoversModule, OnCallModule, RespondingModule],
  controllers: [AbsencesController, CalendarController, ReportController, SchedulesController],
})
export class SchedulesApiModule {}
