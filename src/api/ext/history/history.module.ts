import { Module } from '@nestjs/common';
import { ExplainModule } from '../../../explain/explain.module.ts';
import { LabelsModule } from '../../../labels/labels.module.ts';
import { RoutingModule } from '../../../generation/routing.module.ts';
import { HistoryController } from './history.controller.ts';

@Module({ imports: [ExplainModule, LabelsModule, RoutingModule], controllers: [HistoryController] })
export class HistoryApiModule {}
