import type { WebhookSink } from '../support/webhook-sink.ts';
import { type PostedAlert, World } from './world.ts';

/** The fields that vary between alerts. The other labels follow kube-prometheus. */
export interface KubeAlert {
  readonly name: string;
  readonly pod: string;
  readonly severity?: 'critical' | 'warning' | 'info';
  readonly team?: string;
  readonly cluster?: string;
  readonly summary?: string;
}

/** An alert with the 13 labels of a real cluster. */
export function kubeAlert(of: KubeAlert): PostedAlert {
  const { name, pod, severity = 'warning', team = 'search', cluster = 'eu-central-1' } = of;
  // Each pod has a node and an address of its own.
  const hash = Buffer.from(pod).reduce((sum, byte) => (sum * 31 + byte) % 64_000, 7);
  const [row, column] = [Math.floor(hash / 250), hash % 250];
  const service = pod.replace(/-[a-z\d]+-[a-z\d]+$/, '');
  return {
    labels: {
      alertname: name,
      cluster,
      container: service,
      endpoint: 'http-metrics',
      instance: `10.42.${row}.${column}:9102`,
      job: 'kube-state-metrics',
      namespace: `${team}-production`,
      node: `ip-10-42-${row}-${column}.${cluster}.compute.internal`,
      pod,
      prometheus: 'monitoring/kube-prometheus-stack-prometheus',
      service,
      severity,
      team,
    },
    annotations: {
      summary: of.summary ?? `${pod} answers one request in eight with an error`,
      runbook_url: `https://runbooks.example/${name}`,
    },
    generatorURL: 'https://prometheus.example/graph?g0.expr=up',
  };
}

const PODS = ['7c9f8d6b5d-x2x9k', '7c9f8d6b5d-q8w4z', '7c9f8d6b5d-m5t7p'];

/** Two teams with similar alerts, one of them always muted, and Chinese text. */
export const KUBE_ALERTS: readonly PostedAlert[] = [
  ...PODS.map((id) => kubeAlert({ name: 'HighErrorRate', pod: `search-index-updater-${id}` })),
  ...PODS.map((id) =>
    kubeAlert({
      name: 'HighErrorRate',
      pod: `payment-gateway-${id}`,
      severity: 'critical',
      team: 'payments',
    }),
  ),
  kubeAlert({
    name: 'IngressSlow',
    pod: 'ingress-nginx-controller-6f7d9c8b4-zk2vv',
    cluster: 'us-east-1',
  }),
  kubeAlert({
    name: 'PodCrashLooping',
    pod: 'catalogue-importer-5b8d7f9c6d-8hj2k',
    cluster: 'us-east-1',
    summary: '容器反复重启：过去一小时内已重启 14 次，请检查内存限制',
  }),
  kubeAlert({ name: 'SearchIndexStale', pod: 'search-reindex-84c6d5f7b9-2lmnp', team: 'night' }),
  kubeAlert({ name: 'SearchIndexStale', pod: 'search-reindex-84c6d5f7b9-9qrst', team: 'night' }),
];

/** A Tocsin with the routes of some teams; the sink's paths are the receivers' names. */
export function startKubeWorld(): Promise<World> {
  return World.start({ config: kubeConfig });
}

function kubeConfig(sink: WebhookSink): string {
  const receiver = (name: string): string =>
    `  - name: ${name}\n    webhook_configs: [{url: "${sink.url(`/${name}`)}"}]\n`;
  return `route:
  receiver: noc
  group_by: [alertname, cluster]
  group_wait: 100ms
  group_interval: 1s
  repeat_interval: 1h
  routes:
    - matchers: ['team="night"']
      receiver: noc
      continue: true
    - matchers: ['team="night"']
      receiver: search-pager
      mute_time_intervals: [search-reindex]
    - matchers: ['team="payments"']
      receiver: payments-pager
    - matchers: ['team="search"']
      receiver: search-chat
time_intervals:
  - name: search-reindex
    time_intervals: [{times: [{start_time: '00:00', end_time: '24:00'}]}]
receivers:
${['noc', 'search-pager', 'payments-pager', 'search-chat'].map(receiver).join('')}`;
}
