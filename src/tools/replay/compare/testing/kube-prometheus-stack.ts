// The chart's default configuration after a team has added its receivers, and two hours of its alerts.
import type { Firing } from '../../recording/recording.ts';
import { firing } from './compare.ts';

/** Every secret contains `s3cr3t`. */
export const STACK_CONFIG = `global:
  resolve_timeout: 5m
  slack_api_url: https://hooks.slack.com/services/T0/B0/s3cr3t-slack
  smtp_smarthost: smtp.example.org:587
  smtp_from: alerts@example.org
  smtp_auth_username: alerts
  smtp_auth_password: s3cr3t-smtp
inhibit_rules:
  - source_matchers: [severity = critical]
    target_matchers: [severity =~ warning|info]
    equal: [namespace, alertname]
  - source_matchers: [severity = warning]
    target_matchers: [severity = info]
    equal: [namespace, alertname]
  - source_matchers: [alertname = InfoInhibitor]
    target_matchers: [severity = info]
    equal: [namespace]
  - target_matchers: [alertname = InfoInhibitor]
route:
  receiver: slack
  group_by: [namespace]
  group_wait: 30s
  group_interval: 5m
  repeat_interval: 12h
  routes:
    - receiver: heartbeat
      matchers: [alertname = Watchdog]
      group_interval: 1m
      repeat_interval: 2m
    - receiver: 'null'
      matchers: [alertname = InfoInhibitor]
    - receiver: pager
      matchers: [severity = critical]
      repeat_interval: 30m
      continue: true
    - receiver: database
      matchers: [namespace =~ postgres|redis]
    - receiver: payments
      matchers: [namespace = payments]
    - receiver: security
      matchers: [namespace = falco]
receivers:
  - name: 'null'
  - name: heartbeat
    webhook_configs:
      - { url: 'https://hc.example.org/ping/s3cr3t-ping', send_resolved: false }
  - name: slack
    slack_configs:
      - { channel: '#alerts', send_resolved: true, title: '{{ .CommonLabels.alertname }}' }
  - name: pager
    pagerduty_configs:
      - { routing_key: s3cr3t-pagerduty }
    slack_configs:
      - { channel: '#incidents' }
  - name: database
    email_configs:
      - { to: 'ann@example.org, bob@example.org' }
  - name: payments
    opsgenie_configs:
      - api_key_file: /etc/alertmanager/secrets/opsgenie/key
        responders: [{ type: team, name: payments }, { type: team, name: billing }]
    webhook_configs:
      - url: https://bot:s3cr3t-basic@tickets.example.org/hook?token=s3cr3t-query
        http_config:
          tls_config: { ca_file: certs/ca.pem }
          http_headers: { X-Api-Key: { values: [s3cr3t-header] } }
  - name: security
    slack_configs:
      - { channel: '#security' }
time_intervals:
  - name: weekend
    time_intervals: [{ weekdays: [saturday, sunday] }]
  - name: night
    time_intervals: [{ times: [{ start_time: '00:00', end_time: '09:00' }] }]
`;

/** Pages the people of the `database` receiver. */
export const STACK_EXTENSIONS = `people:
  - { name: ann, phone: '+15555550101' }
  - { name: bob, phone: '+15555550102' }
contact_methods:
  - name: sms
    webhook_configs: [{ url: 'https://sms.example.org/s3cr3t-sms?to=\${person.phone}' }]
schedules:
  - name: dba
    location: UTC
    rotations: [{ start: '2026-01-05T00:00', every: 1w, members: [ann, bob] }]
    notices: [{ name: reminder, before: 1d, receiver: slack }]
receivers:
  - name: database
    escalation: { schedule: dba, steps: [{ by: sms }, { after: 10m, by: sms, to: backup }] }
expected_alerts:
  - { name: prometheus, matchers: [alertname = Watchdog], for: 5m }
sources:
  - { name: grafana, kind: grafana, token: s3cr3t-grafana-token }
  - name: builds
    kind: json
    token_file: secrets/builds
    mapping: { labels: { alertname: BuildFailed, severity: critical } }
`;

function alert(
  alertname: string,
  namespace: string,
  severity: string,
  pod = 'a',
): Firing['labels'] {
  return { alertname, namespace, severity, pod, prometheus: 'monitoring/k8s' };
}

export const STACK_FIRINGS: readonly Firing[] = [
  firing({ alertname: 'Watchdog', severity: 'none' }, -5),
  firing(alert('KubeDeploymentReplicasMismatch', 'shop', 'warning'), -5),
  firing(alert('KubeAPIErrorBudgetBurn', 'kube-system', 'critical'), 10, 110),
  firing(alert('KubeAPIErrorBudgetBurn', 'kube-system', 'warning'), 12, 100),
  firing(alert('TargetDown', 'kube-system', 'warning'), 20, 45),
  firing(alert('KubePersistentVolumeFillingUp', 'postgres', 'critical'), 30, 55),
  firing(alert('KubeStatefulSetReplicasMismatch', 'postgres', 'warning'), 35, 50),
  firing(alert('RedisMemoryHigh', 'redis', 'warning'), 62, 90),
  firing(alert('PaymentErrors', 'payments', 'critical'), 70, 78),
  firing(alert('KubeJobFailed', 'payments', 'warning'), 15, 65),
  firing(alert('InfoInhibitor', 'monitoring', 'none'), 40, 80),
  firing(alert('CPUThrottlingHigh', 'monitoring', 'info'), 40, 80),
  // Shorter than group_interval, so the phase of the flushes decides which of them are notified.
  ...[4, 17, 29, 43, 56, 69, 84, 97].map((start) =>
    firing(alert('KubePodCrashLooping', 'shop', 'warning', `web-${start}`), start, start + 2),
  ),
  // Inhibited two minutes after it starts, so the phase decides whether it is notified then or 18 minutes later.
  firing(alert('KubeQuotaAlmostFull', 'shop', 'warning'), 49, 100),
  firing(alert('KubeQuotaAlmostFull', 'shop', 'critical'), 51, 69),
];
