import { Module } from '@nestjs/common';
import { AlertsModule } from '../../alerts/alerts.module.ts';
import { AlertSharingModule } from '../../alerts/sharing/alert-sharing.module.ts';
import { ConfigModule } from '../../config/config.module.ts';
import { LabelsModule } from '../../labels/labels.module.ts';
import { AlertIntake } from './alert-intake.ts';
import { IngestionController } from './ingestion.controller.ts';

/** Receives alerts from Prometheus, validates them and puts them into the alert store. */
@Module({
  imports: [AlertSharingModule, AlertsModule, ConfigModule, LabelsModule],
  controllers: [IngestionController],
  providers: [AlertIntake],
})
export class IngestionModule {}
