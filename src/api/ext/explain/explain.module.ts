import { Module } from '@nestjs/common';
import { ExplainModule } from '../../../explain/explain.module.ts';
import { ExplainController } from './explain.controller.ts';
import { OnCallModule } from '../../../on-call/wiring/on-call.module.ts';

@Module({ imports: [ExplainModule, OnCallModule], controllers: [ExplainController] })
export class ExplainApiModule {}
