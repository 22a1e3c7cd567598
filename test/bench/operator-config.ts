const KINDS = ['prod-critical', 'prod-warning', 'staging-critical', 'staging-warning'];

/** What the Prometheus Operator generates from one AlertmanagerConfig per team: about 2.8 kB and four receivers each. */
export function operatorConfig(teamCount: number, sinkPort: number, caFile?: string): string {
  const teams = Array.from({ length: teamCount }, (_, index) => `team-${index}`);
  const receivers = teams.flatMap((team) => KINDS.map((kind) => receiver(team, kind, sinkPort)));
  return `global:
  http_config: ${JSON.stringify({ tls_config: { ca_file: caFile } })}
  smtp_smarthost: 127.0.0.1:${sinkPort}
  smtp_from: alerts@example.org
route:
  receiver: "null"
  routes:
${teams.map(teamRoute).join('')}inhibit_rules:
${teams.map(inhibitRule).join('')}receivers:
- name: "null"
${receivers.join('')}templates: []
`;
}

/** No group becomes due during a measurement. */
function teamRoute(team: string): string {
  const routes = KINDS.map(
    (kind) => `    - receiver: ${team}/alerts/${kind}
      matchers:
      - environment="${kind.split('-')[0]}"
      - severity="${kind.split('-')[1]}"
      repeat_interval: 4h
`,
  );
  return `  - receiver: ${team}/alerts/prod-warning
    group_by:
    - alertname
    - namespace
    matchers:
    - namespace="${team}"
    continue: true
    routes:
${routes.join('')}    group_wait: 1h
    group_interval: 5m
`;
}

function inhibitRule(team: string): string {
  return `- target_matchers:
  - severity="warning"
  - namespace="${team}"
  source_matchers:
  - severity="critical"
  - namespace="${team}"
  equal:
  - alertname
`;
}

function receiver(team: string, kind: string, sinkPort: number): string {
  return `- name: ${team}/alerts/${kind}
  webhook_configs:
  - send_resolved: true
    url: http://127.0.0.1:${sinkPort}/${team}/${kind}
    max_alerts: 20
  email_configs:
  - send_resolved: true
    to: ${team}@example.org
    headers:
      Subject: '[{{ .Status | toUpper }}] {{ .CommonLabels.alertname }} in {{ .CommonLabels.namespace }}'
    text: '{{ range .Alerts }}{{ .Annotations.summary }} {{ .Annotations.runbook_url }} {{ .GeneratorURL }}{{ end }}'
`;
}
