import { Module } from '@nestjs/common';
import { ExplainModule } from '../../../explain/explain.module.ts';
import { GenerationModule } from '../../../generation/generation.module.ts';
import { ExplainController } from './explain.controller.ts';

@Module({ imports: [ExplainModule, GenerationModule], controllers: [ExplainController] })
export class ExplainApiModule {}
