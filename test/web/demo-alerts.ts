import { MINUTE_MS } from '../../src/base/duration.ts';
import type { WebhookSink } from '../support/webhook-sink.ts';
import { kubeAlert, type KubeAlert } from './kube-world.ts';
import type { PostedAlert } from './world.ts';

interface Kind extends Omit<KubeAlert, 'pod'> {
  /** How long ago the first of them started; each further one a minute earlier. */
  readonly minutes: number;
  readonly pods: readonly string[];
  readonly description?: string;
}

/** The alerts of a bad night, in three languages. */
const KINDS: readonly Kind[] = [
  {
    name: 'HighErrorRate',
    severity: 'critical',
    team: 'payments',
    summary: 'Payment gateway answers 18% of requests with 5xx',
    description:
      'More than 5% of requests to payment-gateway failed in the last 5 minutes. Customers cannot pay.',
    minutes: 2,
    pods: [
      'payment-gateway-58b6d9c74f-6thqt',
      'payment-gateway-58b6d9c74f-hh9cn',
      'payment-gateway-58b6d9c74f-4fbzz',
    ],
  },
  {
    name: 'CheckoutConversionDrop',
    severity: 'critical',
    team: 'checkout',
    summary: 'Conversion is 61% below last week',
    minutes: 3,
    pods: ['checkout-api-7c9f8d6b5d-x2x9k'],
  },
  {
    name: 'DatabaseConnectionsExhausted',
    severity: 'critical',
    team: 'data',
    summary: 'postgres-payments-0: 500 of 500 connections in use',
    minutes: 9,
    pods: ['postgres-payments-0'],
  },
  {
    name: 'ClusterUnreachable',
    severity: 'critical',
    team: 'cn-ops',
    cluster: 'cn-shanghai-2',
    summary: '上海二区集群无法访问，已持续 5 分钟',
    minutes: 27,
    pods: ['kube-apiserver-cn-shanghai-2a'],
  },
  {
    name: 'BGPSessionDown',
    severity: 'critical',
    team: 'network',
    summary: 'BGP-Sitzung mit AS64512 (Transit Süd) ist unterbrochen, der Verkehr läuft über Nord',
    minutes: 47,
    pods: ['edge-router-exporter-6f7d9c8b4-zk2vv', 'edge-router-exporter-6f7d9c8b4-p4mwq'],
  },
  {
    name: 'SearchIndexStale',
    team: 'search',
    summary: 'Search index is 3 h old',
    minutes: 5,
    pods: ['search-reindex-84c6d5f7b9-2lmnp', 'search-reindex-84c6d5f7b9-9qrst'],
  },
  {
    name: 'PodCrashLooping',
    team: 'catalogue',
    cluster: 'us-east-1',
    summary: '容器反复重启：过去一小时内已重启 14 次，请检查内存限制',
    minutes: 11,
    pods: ['catalogue-importer-5b8d7f9c6d-8hj2k'],
  },
  {
    name: 'CertificateExpiresSoon',
    severity: 'info',
    team: 'platform',
    summary: 'Das Zertifikat für mail.example.org läuft in 9 Tagen ab',
    minutes: 640,
    pods: ['ingress-nginx-controller-6f7d9c8b4-zk2vv'],
  },
  ...['us-east-1', 'eu-central-1'].map((cluster, index) => ({
    name: 'DiskWillFillIn4Hours',
    team: 'data',
    cluster,
    summary: 'Less than 6% of the volume is left, and it is filling up',
    minutes: 70 + 25 * index,
    pods: [
      'elasticsearch-data-0',
      'elasticsearch-data-1',
      'elasticsearch-data-2',
      'kafka-broker-4',
    ].slice(index),
  })),
  ...['LatencyHigh', 'QueueBacklog', 'CPUThrottlingHigh', 'ReplicaLagging', 'TargetDown'].map(
    (name, index) => ({
      name,
      team: ['checkout', 'search', 'catalogue', 'data', 'platform'][index] ?? 'platform',
      summary:
        [
          'The slowest 1% of requests take 2.4 s',
          '41,000 messages are waiting',
          'Containers are throttled for 38% of the time',
          'Replica is 95 s behind its primary',
          'Targets have not been scraped for 10 minutes',
        ][index] ?? '',
      minutes: 95 + 31 * index,
      pods: Array.from(
        { length: 1 + ((index * 5) % 7) },
        (_, pod) =>
          `${['checkout-api', 'search-indexer', 'catalogue-web', 'postgres-standby', 'metrics-agent'][index] ?? name}-7c9f8d6b5d-${'x2x9kq8w4zm5t7p'.slice(pod, pod + 5)}`,
      ),
    }),
  ),
];

/** Each alert has the labels of a real cluster. */
export function demoAlerts(nowMs: number): PostedAlert[] {
  return KINDS.flatMap(({ minutes, pods, description, ...kind }) =>
    pods.map((pod, index) => {
      const alert = kubeAlert({ ...kind, pod });
      return {
        ...alert,
        annotations: {
          ...alert.annotations,
          ...(description === undefined ? {} : { description }),
          dashboard_url: `https://grafana.example/d/${kind.name}?var-pod=${pod}`,
        },
        startsAt: new Date(nowMs - (minutes + index) * MINUTE_MS).toISOString(),
      };
    }),
  );
}

const TEAMS = ['payments', 'checkout', 'data', 'cn-ops', 'network', 'search', 'catalogue'];

/** Typical routes for several teams: critical alerts go to the pager, and all alerts to the team's chat. */
export function demoConfig(sink: WebhookSink): string {
  const names = ['noc', 'tickets', ...TEAMS.flatMap((team) => [`${team}-pager`, `${team}-chat`])];
  const receiver = (name: string): string =>
    `  - name: ${name}\n    webhook_configs: [{url: "${sink.url(`/${name}`)}"}]\n`;
  const route = (team: string): string => `    - matchers: ['team="${team}"']
      receiver: ${team}-chat
      routes:
        - matchers: ['severity="critical"']
          receiver: ${team}-pager
          continue: true
        - receiver: ${team}-chat${team === 'search' ? '\n          mute_time_intervals: [search-reindex]' : ''}
`;
  return `route:
  receiver: noc
  group_by: [alertname, cluster]
  group_wait: 1s
  group_interval: 5s
  repeat_interval: 4h
  routes:
    - matchers: ['severity="info"']
      receiver: tickets
${TEAMS.map(route).join('')}time_intervals:
  - name: search-reindex
    time_intervals: [{times: [{start_time: '00:00', end_time: '24:00'}]}]
receivers:
${names.map(receiver).join('')}`;
}
