import { Module } from '@nestjs/common';
import { ConfigModule } from '../../../config/config.module.ts';
import { CallsModule } from '../../../notify/calls/calls.module.ts';
import { AuditModule } from '../../../audit/audit.module.ts';
import { ReceiversController } from './receivers.controller.ts';
import { OnCallModule } from '../../../on-call/wiring/on-call.module.ts';

@Module({
  imports: [AuditModule, CallsModule, ConfigModule, OnCallModule],
  controllers: [ReceiversController],
})
export class ReceiversApiModule {}
