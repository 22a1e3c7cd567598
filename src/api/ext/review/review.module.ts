import { Module } from '@nestjs/common';
import { ExplainModule } from '../../../explain/explain.module.ts';
import { LabelsModule } from '../../../labels/labels.module.ts';
import { GenerationModule } from '../../../generation/generation.module.ts';
import { ReviewController } from './review.controller.ts';

@Module({
  imports: [ExplainModule, LabelsModule, GenerationModule],
  controllers: [ReviewController],
})
export class ReviewApiModule {}
