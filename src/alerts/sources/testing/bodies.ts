import type { SourceFormat } from '../schema.ts';

/** A shortened request body from a service's documentation, and the alerts that it maps to at 2026-03-01T10:00:00Z. */
export interface Body {
  readonly title: string;
  readonly format: SourceFormat;
  readonly body: unknown;
  readonly contentType?: string;
  readonly alerts: readonly unknown[];
}

const NOW = '2026-03-01T10:00:00Z';

const GRAFANA_ALERT = {
  status: 'firing',
  labels: { alertname: 'High memory usage', team: 'blue', zone: 'us-1' },
  annotations: { summary: 'This alert was triggered for zone us-1', __panelId__: '2' },
  startsAt: '2021-10-12T09:51:03.157076+02:00',
  endsAt: '0001-01-01T00:00:00Z',
  generatorURL: 'https://play.grafana.org/alerting/1afz29v7z/edit',
  fingerprint: 'c6eadffa33fcdf37',
  silenceURL: 'https://play.grafana.org/alerting/silence/new?alertmanager=grafana',
  dashboardURL: 'https://play.grafana.org/d/abc',
  panelURL: '',
  values: { B: 44.23943737541908, C: 1 },
};

const KUMA_MONITOR = {
  id: 29,
  name: 'Shop',
  url: 'https://shop.example',
  tags: [{ tag_id: 1, name: 'team', value: 'web', color: '#fff' }],
};

const ALARM = {
  AlarmName: 'NetworkOut high',
  AlarmDescription: 'Too much traffic',
  AWSAccountId: '123456789012',
  NewStateReason: 'Threshold Crossed: 1 out of the last 1 datapoints',
  StateChangeTime: '2015-06-03T17:43:27.123+0000',
  Region: 'EU (Ireland)',
  Trigger: {
    MetricName: 'NetworkOut',
    Namespace: 'AWS/EC2',
    Dimensions: [{ value: 'i-0123', name: 'InstanceId' }],
  },
};
const ALARM_ALERT = {
  labels: {
    InstanceId: 'i-0123',
    alertname: 'NetworkOut high',
    namespace: 'AWS/EC2',
    metric: 'NetworkOut',
    region: 'EU (Ireland)',
    account: '123456789012',
    source: 'x',
  },
  annotations: {
    summary: 'ALARM: "NetworkOut high"',
    description: 'Too much traffic',
    reason: 'Threshold Crossed: 1 out of the last 1 datapoints',
  },
};
const sns = (state: string): unknown => ({
  Type: 'Notification',
  TopicArn: 'arn:aws:sns:eu-west-1:123456789012:alarms',
  Subject: 'ALARM: "NetworkOut high"',
  Message: JSON.stringify({ ...ALARM, NewStateValue: state }),
});

const cloudMonitor = (state: string): string =>
  new URLSearchParams({
    alertName: 'CPU high',
    alertState: state,
    curValue: '97.39',
    dimensions: '{userId=12****, instanceId=i-12****}',
    expression: '$value>=95',
    instanceName: 'shop-1',
    metricName: 'CPUUtilization',
    metricProject: 'acs_ecs_dashboard',
    ruleId: 'applyTemplate8ab8',
    timestamp: '1508136760000',
    triggerLevel: 'WARN',
  }).toString();
const CLOUD_MONITOR_ALERT = {
  labels: {
    userId: '12****',
    instanceId: 'i-12****',
    alertname: 'CPU high',
    instance: 'shop-1',
    namespace: 'acs_ecs_dashboard',
    metric: 'CPUUtilization',
    rule_id: 'applyTemplate8ab8',
    source: 'x',
  },
  annotations: { summary: 'CPU high: $value>=95', value: '97.39', level: 'warning' },
};

const zabbix = (value: string): unknown => ({
  event_value: value,
  event_update_status: '0',
  event_name: 'High CPU utilization',
  event_nseverity: '4',
  event_tags: '[{"tag":"scope","value":"performance"}]',
  host_name: 'db-1',
  trigger_id: '17042',
  alert_subject: 'Problem: High CPU utilization',
  alert_message: 'Started at 10:00',
  event_opdata: '97 %',
  trigger_url: '',
});
const ZABBIX_ALERT = {
  labels: {
    scope: 'performance',
    alertname: 'High CPU utilization',
    host: 'db-1',
    trigger_id: '17042',
    severity: 'critical',
    source: 'x',
  },
  annotations: {
    summary: 'Problem: High CPU utilization',
    description: 'Started at 10:00',
    value: '97 %',
  },
};

/** One sample per format, both firing and resolved. */
export const BODIES: readonly Body[] = [
  {
    title: 'Grafana, firing',
    format: { kind: 'grafana' },
    body: { receiver: 'My Super Webhook', status: 'firing', orgId: 1, alerts: [GRAFANA_ALERT] },
    alerts: [
      {
        labels: { alertname: 'High memory usage', team: 'blue', zone: 'us-1', source: 'x' },
        annotations: {
          summary: 'This alert was triggered for zone us-1',
          dashboard_url: 'https://play.grafana.org/d/abc',
          values: 'B=44.23943737541908, C=1',
        },
        startsAt: '2021-10-12T09:51:03.157076+02:00',
        generatorURL: 'https://play.grafana.org/alerting/1afz29v7z/edit',
      },
    ],
  },
  {
    title: 'Grafana, resolved',
    format: { kind: 'grafana' },
    body: {
      orgId: 7,
      alerts: [
        { ...GRAFANA_ALERT, status: 'resolved', endsAt: '2021-10-12T10:00:00+02:00', values: null },
      ],
    },
    alerts: [
      {
        labels: { alertname: 'High memory usage', team: 'blue', zone: 'us-1', source: 'x' },
        annotations: {
          summary: 'This alert was triggered for zone us-1',
          dashboard_url: 'https://play.grafana.org/d/abc',
          grafana_org: '7',
        },
        startsAt: '2021-10-12T09:51:03.157076+02:00',
        endsAt: '2021-10-12T10:00:00+02:00',
        generatorURL: 'https://play.grafana.org/alerting/1afz29v7z/edit',
      },
    ],
  },
  ...['alerting', 'ok'].map((state) => ({
    title: `Grafana’s former alerting, ${state}`,
    format: { kind: 'grafana' } as const,
    body: {
      ruleName: 'Panel Title alert',
      ruleId: 1,
      ruleUrl:
        'http://localhost:3000/d/hZ7BuVbWz/test-dashboard?fullscreen&edit&tab=alert&panelId=2',
      state,
      title: 'Panel Title alert',
      message: 'Notification Message',
      tags: { team: 'blue' },
      evalMatches: state === 'ok' ? [] : [{ value: 1, metric: 'Count', tags: {} }],
    },
    alerts: [
      {
        labels: { team: 'blue', alertname: 'Panel Title alert', grafana_rule: '1', source: 'x' },
        annotations: {
          summary: 'Panel Title alert',
          description: 'Notification Message',
          ...(state === 'ok' ? {} : { values: 'Count=1' }),
          dashboard_url:
            'http://localhost:3000/d/hZ7BuVbWz/test-dashboard?fullscreen&edit&tab=alert&panelId=2',
        },
        ...(state === 'ok' ? { endsAt: NOW } : {}),
        generatorURL:
          'http://localhost:3000/d/hZ7BuVbWz/test-dashboard?fullscreen&edit&tab=alert&panelId=2',
      },
    ],
  })),
  {
    title: 'another Alertmanager',
    format: { kind: 'alertmanager' },
    body: {
      version: '4',
      truncatedAlerts: 2,
      alerts: [
        {
          status: 'resolved',
          labels: { alertname: 'A' },
          annotations: {},
          startsAt: '2026-03-01T09:00:00Z',
          endsAt: '2026-03-01T09:30:00Z',
          generatorURL: '',
          fingerprint: 'a',
        },
      ],
    },
    alerts: [
      {
        labels: { alertname: 'A', source: 'x' },
        annotations: {},
        startsAt: '2026-03-01T09:00:00Z',
        endsAt: '2026-03-01T09:30:00Z',
      },
    ],
  },
  ...[0, 1].map((status) => ({
    title: `Uptime Kuma, status ${status}`,
    format: { kind: 'service', service: 'uptime_kuma' } as const,
    body: {
      heartbeat: { monitorID: 29, status, msg: 'getaddrinfo ENOTFOUND', important: true },
      monitor: KUMA_MONITOR,
      msg: '[Shop] [Down] getaddrinfo ENOTFOUND',
    },
    alerts: [
      {
        labels: {
          team: 'web',
          alertname: 'MonitorDown',
          monitor: 'Shop',
          monitor_id: '29',
          source: 'x',
        },
        annotations: {
          summary: '[Shop] [Down] getaddrinfo ENOTFOUND',
          description: 'getaddrinfo ENOTFOUND',
          url: 'https://shop.example',
        },
        ...(status === 1 ? { endsAt: NOW } : {}),
      },
    ],
  })),
  {
    title: 'Uptime Kuma, a test',
    format: { kind: 'service', service: 'uptime_kuma' },
    body: { heartbeat: null, monitor: null, msg: 'Testing' },
    alerts: [],
  },
  {
    title: 'Graylog',
    format: { kind: 'service', service: 'graylog' },
    body: {
      event_definition_id: 'this-is-a-test-notification',
      event_definition_title: 'Many failed logins',
      event_definition_description: 'Somebody guesses',
      event: {
        timestamp: '2026-03-01T09:59:00.000Z',
        message: 'Many failed logins: 12',
        source: 'graylog.example',
        key: 'root',
        priority: 3,
        alert: true,
        fields: { user: 'root' },
        group_by_fields: { host: 'db-1' },
      },
      backlog: [],
    },
    alerts: [
      {
        labels: {
          host: 'db-1',
          alertname: 'Many failed logins',
          severity: 'critical',
          event_key: 'root',
          source: 'x',
        },
        annotations: {
          user: 'root',
          summary: 'Many failed logins: 12',
          description: 'Somebody guesses',
          event_source: 'graylog.example',
        },
        startsAt: '2026-03-01T09:59:00Z',
      },
    ],
  },
  ...['1', '0'].map((value) => ({
    title: `Zabbix, value ${value}`,
    format: { kind: 'service', service: 'zabbix' } as const,
    body: zabbix(value),
    alerts: [{ ...ZABBIX_ALERT, ...(value === '0' ? { endsAt: NOW } : {}) }],
  })),
  {
    title: 'an alarm of CloudWatch by SNS',
    format: { kind: 'service', service: 'aws_sns' },
    contentType: 'text/plain; charset=UTF-8',
    body: sns('ALARM'),
    alerts: [ALARM_ALERT],
  },
  {
    title: 'its end',
    format: { kind: 'service', service: 'aws_sns' },
    body: sns('OK'),
    alerts: [{ ...ALARM_ALERT, endsAt: NOW }],
  },
  {
    title: 'an alarm of CloudWatch without data',
    format: { kind: 'service', service: 'aws_sns' },
    body: sns('INSUFFICIENT_DATA'),
    alerts: [],
  },
  ...['ALERT', 'OK'].map((state) => ({
    title: `Alibaba Cloud Monitor, ${state}`,
    format: { kind: 'service', service: 'alibaba_cloud_monitor' } as const,
    contentType: 'application/x-www-form-urlencoded',
    body: cloudMonitor(state),
    alerts: [{ ...CLOUD_MONITOR_ALERT, ...(state === 'OK' ? { endsAt: NOW } : {}) }],
  })),
];
