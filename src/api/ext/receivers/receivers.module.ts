import { Module } from '@nestjs/common';
import { RoutingModule } from '../../../generation/routing.module.ts';
import { AuditModule } from '../../audit/audit.module.ts';
import { ReceiversController } from './receivers.controller.ts';

@Module({ imports: [AuditModule, RoutingModule], controllers: [ReceiversController] })
export class ReceiversApiModule {}
