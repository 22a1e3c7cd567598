import { Module } from '@nestjs/common';
import { ConfigModule } from '../../../config/config.module.ts';
import { GenerationModule } from '../../../generation/generation.module.ts';
import { RoutesController } from './routes.controller.ts';

@Module({ imports: [ConfigModule, GenerationModule], controllers: [RoutesController] })
export class RoutesApiModule {}
