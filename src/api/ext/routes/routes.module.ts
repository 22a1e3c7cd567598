import { Module } from '@nestjs/common';
import { ConfigModule } from '../../../config/config.module.ts';
import { RoutingModule } from '../../../generation/routing.module.ts';
import { RoutesController } from './routes.controller.ts';

@Module({ imports: [ConfigModule, RoutingModule], controllers: [RoutesController] })
export class RoutesApiModule {}
