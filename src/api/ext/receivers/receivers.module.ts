import { Module } from '@nestjs/common';
import { RoutingModule } from '../../../generation/routing.module.ts';
import { CallsModule } from '../../../notify/calls/calls.module.ts';
import { AuditModule } from '../../audit/audit.module.ts';
import { ReceiversController } from './receivers.controller.ts';

@Module({ imports: [AuditModule, CallsModule, RoutingModule], controllers: [ReceiversController] })
export class ReceiversApiModule {}
