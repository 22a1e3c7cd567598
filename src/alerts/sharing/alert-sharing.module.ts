import { Module } from '@nestjs/common';
import { RecordsModule } from '../../cluster/records/records.module.ts';
import { LabelsModule } from '../../labels/labels.module.ts';
import { AlertsModule } from '../alerts.module.ts';
import { AlertSharing } from './alert-sharing.ts';

/** An alert fires while any replica receives it, and resolves on all of them. */
@Module({
  imports: [AlertsModule, RecordsModule, LabelsModule],
  providers: [AlertSharing],
  exports: [AlertSharing],
})
export class AlertSharingModule {}
