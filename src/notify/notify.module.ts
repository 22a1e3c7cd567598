import { Module } from '@nestjs/common';
import { CompletenessModule } from '../alerts/completeness/completeness.module.ts';
import { AlertSharingModule } from '../alerts/sharing/alert-sharing.module.ts';
import { CallsModule } from './calls/calls.module.ts';
import { DeliveryModule } from './delivery/delivery.module.ts';
import { NotificationLogModule } from './log/notification-log.module.ts';
import { NotifyMetrics } from './notify.metrics.ts';
import { PipelineBuilder } from './pipeline-builder.ts';

@Module({
  imports: [
    AlertSharingModule,
    CallsModule,
    CompletenessModule,
    DeliveryModule,
    NotificationLogModule,
  ],
  providers: [NotifyMetrics, PipelineBuilder],
  exports: [CallsModule, DeliveryModule, NotifyMetrics, PipelineBuilder],
})
export class NotifyModule {}
