import { Module } from '@nestjs/common';
import { ExpectedAlertsModule } from '../../../alerts/expected/expected-alerts.module.ts';
import { AuditModule } from '../../../audit/audit.module.ts';
import { ExpectedAlertsController } from './expected-alerts.controller.ts';

@Module({ imports: [AuditModule, ExpectedAlertsModule], controllers: [ExpectedAlertsController] })
export class ExpectedAlertsApiModule {}
