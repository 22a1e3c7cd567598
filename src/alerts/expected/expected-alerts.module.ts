import { Module } from '@nestjs/common';
import { RecordsModule } from '../../cluster/records/records.module.ts';
import { LabelsModule } from '../../labels/labels.module.ts';
import { AlertsModule } from '../alerts.module.ts';
import { CompletenessModule } from '../completeness/completeness.module.ts';
import { ExpectedAlerts } from './expected-alerts.ts';
import { ExpectedMetrics } from './expected.metrics.ts';

/** Heartbeat monitoring: fires an alert when an expected one stops arriving. */
@Module({
  imports: [AlertsModule, CompletenessModule, RecordsModule, LabelsModule],
  providers: [ExpectedMetrics, ExpectedAlerts],
  exports: [ExpectedAlerts],
})
export class ExpectedAlertsModule {}
