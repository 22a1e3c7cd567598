import type { NotifiedAlert } from '../alerts/urgency.ts';
import { ZERO_TIME_MS } from '../alerts/alert.ts';
import { MINUTE_MS } from '../base/duration.ts';
import { LabelSet } from '../labels/label-set.ts';
import { Pairs } from '../labels/pairs.ts';
import type { TemplateInput } from './values/notification-data.ts';

const GROUP = { alertname: 'InstanceDown', cluster: 'sample' };

/** `notifications` as an integration without `send_resolved` gets them. */
export function withoutResolved(notifications: readonly TemplateInput[]): readonly TemplateInput[] {
  return notifications
    .map((each) => ({ ...each, alerts: each.alerts.filter(({ status }) => status === 'firing') }))
    .filter(({ alerts }) => alerts.length > 0);
}

/**
 * Sample notifications for checking templates: one with two firing alerts and a resolved one, and
 * one with only resolved alerts. They have the labels and annotations that templates commonly use.
 */
export function sampleNotifications(
  receiver: string,
  nowMs: number,
  routeLabels = Pairs.empty,
): readonly TemplateInput[] {
  const notification = (
    reason: string,
    statuses: readonly NotifiedAlert['status'][],
  ): TemplateInput => ({
    receiver,
    groupKey: '{}:{alertname="InstanceDown", cluster="sample"}',
    groupLabels: Pairs.of(GROUP),
    routeLabels,
    reason,
    alerts: statuses.map((status, i) => sampleAlert(status, i + 1, nowMs)),
  });
  return [
    notification('new alerts added', ['firing', 'firing', 'resolved']),
    notification('all alerts resolved', ['resolved', 'resolved']),
  ];
}

function sampleAlert(
  status: NotifiedAlert['status'],
  number: number,
  nowMs: number,
): NotifiedAlert {
  const instance = `host-${number}.example.com:9100`;
  return {
    status,
    alert: {
      labels: LabelSet.of({
        ...GROUP,
        severity: number === 1 ? 'critical' : 'warning',
        instance,
        job: 'node',
        namespace: 'default',
        service: 'sample',
        pod: `sample-${number}`,
        team: 'sample',
      }),
      annotations: Pairs.of({
        summary: `Instance ${instance} down`,
        description: `${instance} of job node has been down for more than 5 minutes.`,
        message: `${instance} is down`,
        runbook_url: 'https://runbooks.example.com/InstanceDown',
        dashboard_url: 'https://dashboards.example.com/d/sample',
        value: '0',
      }),
      startsAtMs: nowMs - 10 * MINUTE_MS,
      startsAtDetail: undefined,
      endsAtMs: status === 'firing' ? ZERO_TIME_MS : nowMs - MINUTE_MS,
      endsAtDetail: undefined,
      updatedAtMs: nowMs,
      generatorUrl: 'http://prometheus.example.com:9090/graph?g0.expr=up+%3D%3D+0&g0.tab=1',
      timeout: false,
    },
  };
}
