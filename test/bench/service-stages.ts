// Storms to receivers that use TLS and take a while to respond.
import { setTimeout as wait } from 'node:timers/promises';
import { fixturePath } from '../../src/receivers/testing/certificates.ts';
import { eventually } from '../support/eventually.ts';
import { batches, type BenchAlert, benchAlerts } from './alerts.ts';
import type { BenchServer, Timing } from './bench-server.ts';
import { expectEqual, expectNotifications, median, quantile, seriesOf } from './checks.ts';
import { HttpsSink } from './https-sink.ts';
import { MailSink } from './mail-sink.ts';
import { residentBytes } from './proc.ts';
import { PEER_TIMEOUT_MS, withReplicas } from './replicas.ts';
import type { Row } from './rows.ts';
import { byRow, CONNECTIONS, MIB, settled, type Stage } from './stages.ts';
import { pour } from './wire.ts';

const STORM_SECONDS = 4;
/** Longer, so that the 99th percentile has enough samples. */
const LIGHT_STORM_SECONDS = 15;
const WARM_UP_STORMS = 5;
const ALERTS_PER_REQUEST = 10;
const LIMIT_MS = 60_000;
const PROTOCOLS = { http2: 'HTTP/2', http1: 'HTTP/1.1', smtp: 'SMTP' };

interface Scenario {
  readonly protocol: keyof typeof PROTOCOLS;
  readonly latencyMs: number;
  readonly replicas: number;
  readonly groupsPerSecond: number;
  /** Whether other storms come first, so that the code is compiled and the connections are open. */
  readonly isWarm?: boolean;
  /** Whether the rate leaves the core mostly idle. The other rates can saturate it, and then measure its queue. */
  readonly isLight?: boolean;
}

const WEBHOOKS = (['http2', 'http1'] as const).flatMap((protocol) =>
  [100, 500].map((latencyMs) => ({ protocol, latencyMs })),
);

/** All have the same rate, so that the CPU per notification of a server and a cluster can be compared. */
const LIGHT_SCENARIOS: readonly Scenario[] = [
  { protocol: 'http2', latencyMs: 100, replicas: 1, groupsPerSecond: 20, isLight: true },
  { protocol: 'http2', latencyMs: 100, replicas: 3, groupsPerSecond: 20, isLight: true },
  { protocol: 'smtp', latencyMs: 100, replicas: 1, groupsPerSecond: 20, isLight: true },
];

const SCENARIOS: readonly Scenario[] = [
  ...LIGHT_SCENARIOS.flatMap((each) => [each, { ...each, isWarm: true }]),
  ...WEBHOOKS.map((each) => ({ ...each, replicas: 1, groupsPerSecond: 400 })),
  // The replicas share one core.
  ...WEBHOOKS.map((each) => ({ ...each, replicas: 3, groupsPerSecond: 100 })),
  { protocol: 'http2', latencyMs: 100, replicas: 3, groupsPerSecond: 100, isWarm: true },
  { protocol: 'smtp', latencyMs: 100, replicas: 1, groupsPerSecond: 100 },
  { protocol: 'smtp', latencyMs: 100, replicas: 1, groupsPerSecond: 100, isWarm: true },
];

const MEASURES = {
  median: { title: 'median delay', unit: 'ms' },
  p99: { title: '99th percentile delay', unit: 'ms' },
  cpu: { title: 'CPU per notification', unit: 'ms' },
  load: { title: 'CPU demand', unit: '%' },
  rss: { title: 'peak RSS', unit: 'MiB' },
  connections: { title: 'connections', unit: '' },
  duplicates: { title: 'duplicates', unit: '' },
};

export const SERVICE_ROWS: readonly Row[] = SCENARIOS.flatMap((scenario) => {
  const { protocol, latencyMs, replicas, groupsPerSecond } = scenario;
  const servers = replicas === 1 ? '' : `, ${replicas} replicas`;
  return Object.entries(MEASURES).map(([measure, { title, unit }]) => ({
    id: `${idOf(scenario)}.${measure}`,
    stage: idOf(scenario),
    title: `${labelOf(scenario)}, ${groupsPerSecond} groups/s, ${PROTOCOLS[protocol]}, ${latencyMs} ms${servers}: ${title}`,
    unit,
    digits: measure === 'cpu' ? 1 : 0,
  }));
});

export const SERVICE_STAGES: readonly Stage[] = SCENARIOS.map((scenario) => ({
  id: idOf(scenario),
  run: async (context) => {
    const { protocol, latencyMs, replicas } = scenario;
    const sink = await (protocol === 'smtp'
      ? MailSink.start(latencyMs)
      : HttpsSink.start(protocol === 'http2', latencyMs));
    const timing = {
      groupWait: '0s',
      groupBy: ['series'],
      integration: integrationOf(scenario, sink.port),
      environment: { SSL_CERT_FILE: fixturePath('ca') },
    };
    try {
      const figures = await withReplicas(context, Array<Timing>(replicas).fill(timing), (servers) =>
        measure(scenario, servers, sink),
      );
      return byRow(idOf(scenario), figures);
    } finally {
      sink.close();
    }
  },
}));

function labelOf({ isWarm = false, isLight = false }: Scenario): string {
  if (isWarm) return 'Warm';
  return isLight ? 'Light load' : 'Heavy load';
}

function idOf({
  protocol,
  latencyMs,
  replicas,
  isWarm = false,
  isLight = false,
}: Scenario): string {
  const servers = replicas === 1 ? 'single' : 'cluster';
  return `service.${isWarm ? 'warm.' : ''}${isLight ? 'light.' : ''}${servers}.${protocol}.${latencyMs}`;
}

function integrationOf({ protocol }: Scenario, port: number): string[] {
  if (protocol !== 'smtp') return [`    webhook_configs: [{url: 'https://localhost:${port}/'}]`];
  return [
    '    email_configs:',
    `      - {to: people@example.com, from: bench@example.com, smarthost: 'localhost:${port}',`,
    "         headers: {Subject: 'series={{ .GroupLabels.series }}'}}",
  ];
}

async function measure(
  { protocol, groupsPerSecond, isWarm = false, isLight = false }: Scenario,
  servers: readonly BenchServer[],
  sink: HttpsSink | MailSink,
): Promise<Record<keyof typeof MEASURES, number>> {
  const cpuMs = (): number => servers.reduce((sum, each) => sum + each.cpuSeconds() * 1000, 0);
  const seconds = isLight ? LIGHT_STORM_SECONDS : STORM_SECONDS;
  const groups = groupsPerSecond * seconds;
  const intervalMs = (ALERTS_PER_REQUEST / groupsPerSecond) * 1000;
  /** Returns when the first request was due. */
  const storm = async (alerts: readonly BenchAlert[]): Promise<number> => {
    const requests = batches(alerts, ALERTS_PER_REQUEST);
    const expected = sink.arrivals.length + alerts.length;
    const startMs = performance.now();
    // Prometheus sends every alert to every replica.
    await Promise.all(servers.map(({ port }) => pour(port, requests, CONNECTIONS, intervalMs)));
    await eventually(() => sink.arrivals.length >= expected, 'all notifications', LIMIT_MS);
    return startMs;
  };
  const finish = async (): Promise<void> => {
    // The last replica is idle until its wait for the others ends.
    await wait((servers.length - 1) * PEER_TIMEOUT_MS);
    await Promise.all(servers.map(settled));
  };

  if (isWarm) {
    for (let i = 1; i <= WARM_UP_STORMS; i++)
      await storm(benchAlerts(i * groups, (i + 1) * groups));
    await finish();
    sink.arrivals.length = 0;
    sink.connections = 0;
  } else {
    await Promise.all(servers.map(settled));
  }
  const alerts = benchAlerts(0, groups);
  const cpuBeforeMs = cpuMs();
  const startMs = await storm(alerts);
  await finish();

  const first = new Map(sink.arrivals.toReversed().map((each) => [seriesOf(each), each]));
  expectEqual('notified groups', first.size, alerts.length);
  if (protocol !== 'smtp') expectNotifications([...first.values()], alerts, alerts.length);
  // From when the request was due, so that a server that accepts alerts slowly is not favored.
  const delaysMs = [...first].map(
    ([series, { at }]) => at - startMs - Math.floor(series / ALERTS_PER_REQUEST) * intervalMs,
  );
  return {
    median: median(delaysMs),
    p99: quantile(delaysMs, 0.99),
    cpu: (cpuMs() - cpuBeforeMs) / groups,
    load: (cpuMs() - cpuBeforeMs) / seconds / 10,
    rss: Math.max(...servers.map(({ pid }) => residentBytes(pid, 'VmHWM'))) / MIB,
    connections: sink.connections,
    duplicates: sink.arrivals.length - first.size,
  };
}
