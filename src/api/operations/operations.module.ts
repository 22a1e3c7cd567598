import { Module } from '@nestjs/common';
import { ConfigModule } from '../../config/config.module.ts';
import { AuditModule } from '../../audit/audit.module.ts';
import { OperationsController } from './operations.controller.ts';

@Module({ imports: [AuditModule, ConfigModule], controllers: [OperationsController] })
export class OperationsModule {}
