import { Counter, type Registry } from '@prometheus-io/client';

export interface RenderingMetrics {
  readonly failures: Counter<'receiver' | 'outcome'>;
  readonly omittedAlerts: Counter<'receiver'>;
}

export function renderingMetrics(registry: Registry): RenderingMetrics {
  return {
    failures: new Counter({
      name: 'tocsin_template_failures_total',
      help: 'Number of notifications with a failed template, by outcome.',
      labelNames: ['receiver', 'outcome'],
      registers: [registry],
    }),
    omittedAlerts: new Counter({
      name: 'tocsin_notification_alerts_left_out_total',
      help: 'Number of alerts omitted from messages because of a size limit.',
      labelNames: ['receiver'],
      registers: [registry],
    }),
  };
}
