import { Module } from '@nestjs/common';
import { ConfigModule } from '../../../config/config.module.ts';
import { RoutesController } from './routes.controller.ts';
import { OnCallModule } from '../../../on-call/wiring/on-call.module.ts';

@Module({ imports: [ConfigModule, OnCallModule], controllers: [RoutesController] })
export class RoutesApiModule {}
