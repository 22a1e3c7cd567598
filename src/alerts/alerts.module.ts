import { Module } from '@nestjs/common';
import { AlertStore } from './alert-store.ts';
import { AlertsMetrics } from './alerts.metrics.ts';
import { HeapLimit } from './heap-limit.ts';
import { SourceAlertIndex } from './source-alert-index.ts';
import { SourceReserve } from './source-reserve.ts';

@Module({
  providers: [AlertsMetrics, AlertStore, HeapLimit, SourceAlertIndex, SourceReserve],
  exports: [AlertsMetrics, AlertStore, HeapLimit, SourceAlertIndex, SourceReserve],
})
export class AlertsModule {}
