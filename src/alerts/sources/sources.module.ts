import { Module } from '@nestjs/common';
import { HttpClientModule } from '../../go/http-client/http-client.module.ts';
import { LabelsModule } from '../../labels/labels.module.ts';
import { StateModule } from '../../state/state.module.ts';
import { AlertsModule } from '../alerts.module.ts';
import { AlertSharingModule } from '../sharing/alert-sharing.module.ts';
import { SourceIntake } from './source-intake.ts';
import { SourcesMetrics } from './sources.metrics.ts';
import { Sources } from './sources.ts';

/** Alerts from senders that have their own format, such as Grafana and Zabbix. */
@Module({
  imports: [AlertsModule, AlertSharingModule, HttpClientModule, LabelsModule, StateModule],
  providers: [SourcesMetrics, Sources, SourceIntake],
  exports: [Sources, SourceIntake],
})
export class SourcesModule {}
