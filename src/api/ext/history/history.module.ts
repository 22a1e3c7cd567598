import { Module } from '@nestjs/common';
import { ExplainModule } from '../../../explain/explain.module.ts';
import { LabelsModule } from '../../../labels/labels.module.ts';
import { HistoryController } from './history.controller.ts';
import { OnCallModule } from '../../../on-call/wiring/on-call.module.ts';

@Module({
  imports: [ExplainModule, LabelsModule, OnCallModule],
  controllers: [HistoryController],
})
export class HistoryApiModule {}
