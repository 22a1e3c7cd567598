import { Module } from '@nestjs/common';
import { ExplainModule } from '../../../explain/explain.module.ts';
import { RespondingModule } from '../../../on-call/responding/responding.module.ts';
import { EscalationsController } from './escalations.controller.ts';
import { PagesController } from './pages.controller.ts';
import { OnCallModule } from '../../../on-call/wiring/on-call.module.ts';

@Module({
  imports: [ExplainModule, OnCallModule, RespondingModule],
  controllers: [EscalationsController, PagesController],
})
export class IncidentActionsApiModule {}
