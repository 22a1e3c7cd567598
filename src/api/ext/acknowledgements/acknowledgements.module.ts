import { Module } from '@nestjs/common';
import { ConfigModule } from '../../../config/config.module.ts';
import { AcknowledgementsModule } from '../../../on-call/acknowledgements/acknowledgements.module.ts';
import { InclusionsModule } from '../../../on-call/messages/inclusions/inclusions.module.ts';
import { RoutingModule } from '../../../generation/routing.module.ts';
import { AuditModule } from '../../audit/audit.module.ts';
import { AcknowledgementsController } from './acknowledgements.controller.ts';

@Module({
  imports: [AcknowledgementsModule, AuditModule, ConfigModule, InclusionsModule, RoutingModule],
  controllers: [AcknowledgementsController],
})
export class AcknowledgementsApiModule {}
