import { Module } from '@nestjs/common';
import { GenerationModule } from '../../../generation/generation.module.ts';
import { CallsModule } from '../../../notify/calls/calls.module.ts';
import { AuditModule } from '../../audit/audit.module.ts';
import { ReceiversController } from './receivers.controller.ts';

@Module({
  imports: [AuditModule, CallsModule, GenerationModule],
  controllers: [ReceiversController],
})
export class ReceiversApiModule {}
