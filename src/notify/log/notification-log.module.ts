import { Module } from '@nestjs/common';
import { RecordsModule } from '../../cluster/records/records.module.ts';
import { NotificationLeaseLog } from './lease-log.ts';
import { NotificationLogMetrics } from './notification-log.metrics.ts';
import { NotificationLog } from './notification-log.ts';

@Module({
  imports: [RecordsModule],
  providers: [NotificationLeaseLog, NotificationLogMetrics, NotificationLog],
  exports: [NotificationLog, NotificationLogMetrics],
})
export class NotificationLogModule {}
