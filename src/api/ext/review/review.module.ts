import { Module } from '@nestjs/common';
import { ExplainModule } from '../../../explain/explain.module.ts';
import { LabelsModule } from '../../../labels/labels.module.ts';
import { RoutingModule } from '../../../generation/routing.module.ts';
import { ReviewController } from './review.controller.ts';

@Module({ imports: [ExplainModule, LabelsModule, RoutingModule], controllers: [ReviewController] })
export class ReviewApiModule {}
