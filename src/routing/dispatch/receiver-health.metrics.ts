import { Gauge, type Registry } from '@prometheus-io/client';
import { severityOf } from '../../alerts/severity.ts';
import type { Steps, TimeSlices } from '../../base/time-slices.ts';
import type { ReportedHealth } from './receiver-health.ts';

const LABELS = ['receiver', 'integration'];

/** Exposes `GET /api/ext/v1/receivers/health` as metrics, computed at scrape time. */
export function receiverHealthMetrics(
  registry: Registry,
  health: { receiverHealth(): Steps<readonly ReportedHealth[]> },
  slices: TimeSlices,
): void {
  const registers = [registry];
  let pending: Promise<readonly ReportedHealth[]> | undefined;
  /** A scrape collects both gauges concurrently, so they share one computation. */
  const all = (): Promise<readonly ReportedHealth[]> =>
    (pending ??= slices.run(health.receiverHealth()).finally(() => {
      pending = undefined;
    }));
  new Gauge({
    name: 'tocsin_integration_failing_since_timestamp_seconds',
    help: 'Time when the integration started failing. Absent while it is healthy.',
    labelNames: LABELS,
    registers,
    async collect() {
      const found = await all();
      this.reset();
      for (const { integration, failingSinceMs } of found)
        if (failingSinceMs !== undefined) this.set(labelsOf(integration), failingSinceMs / 1000);
    },
  });
  new Gauge({
    name: 'tocsin_integration_undelivered_alerts',
    help: 'Number of firing alerts that could not be delivered to the integration, by whether they are critical. Absent while there are none.',
    labelNames: [...LABELS, 'critical'],
    registers,
    async collect() {
      const found = await all();
      this.reset();
      for (const { integration, failingSinceMs, undelivered } of found) {
        // Alerting rules read this gauge, so it omits the failures that may be transient.
        if (failingSinceMs === undefined || undelivered.size === 0) continue;
        const labels = labelsOf(integration);
        const critical = [...undelivered].filter((each) => severityOf(each) === 'critical').length;
        this.inc({ ...labels, critical: 'true' }, critical);
        this.inc({ ...labels, critical: 'false' }, undelivered.size - critical);
      }
    },
  });
}

function labelsOf({
  receiver,
  name,
}: ReportedHealth['integration']): Record<'receiver' | 'integration', string> {
  return { receiver, integration: name };
}
