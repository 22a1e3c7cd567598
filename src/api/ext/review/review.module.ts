import { Module } from '@nestjs/common';
import { ExplainModule } from '../../../explain/explain.module.ts';
import { LabelsModule } from '../../../labels/labels.module.ts';
import { ReviewController } from './review.controller.ts';
import { OnCallModule } from '../../../on-call/wiring/on-call.module.ts';

@Module({
  imports: [ExplainModule, LabelsModule, OnCallModule],
  controllers: [ReviewController],
})
export class ReviewApiModule {}
