import { setTimeout as wait } from 'node:timers/promises';
import { batches, benchAlerts } from './alerts.ts';
import type { BenchAlert } from './alerts.ts';
import type { BenchServer } from './bench-server.ts';
import { Cgroup } from './cgroup.ts';
import { expectAlerts, expectNotifications } from './checks.ts';
import { residentBytes } from './proc.ts';
import { regexRoutes } from './routes-stage.ts';
import { MIB, withServer } from './stages.ts';
import type { Stage } from './stages.ts';
import { postRequest, pour } from './wire.ts';

const ALERTS = 1_000;
const GROUPS = 100;
const ROUTES = 20;
/** kube-prometheus' limit for Alertmanager. */
const LIMIT_MIB = 100;
/** Each cycle has a resend, a scrape, a tour of the web UI and a reload. */
const CYCLES = 10;
const PAUSE_MS = 300;
const SAMPLE_INTERVAL_MS = 10;

/** The requests of each server's web UI for its alert, silence and status pages. Alertmanager may be built without assets. */
const ALERTMANAGER_UI = ['/api/v2/alerts/groups', '/api/v2/silences', '/api/v2/status'];
const TOCSIN_UI = [
  '/',
  ...[
    'changes',
    'alerts',
    'alerts?filter=severity%3Dcritical',
    'labels',
    'silences',
    'history',
    'routes',
    'receivers/health',
    'status',
  ].map((path) => `/api/ext/v1/${path}`),
];

/** Alerts as kube-prometheus produces them: 13 labels, and a description that is not Latin-1. */
function kubernetesAlerts(): BenchAlert[] {
  return benchAlerts(0, ALERTS).map((alert, n) => ({
    ...alert,
    labels: {
      ...alert.labels,
      container: `checkout-service-${n % 5}`,
      endpoint: 'https-metrics',
      node: `ip-10-0-${n % 40}-17.eu-central-1.compute.internal`,
      prometheus: 'monitoring/kube-prometheus-stack-prometheus',
      uid: `7c9e6679-7425-40de-944b-${n.toString(16).padStart(12, '0')}`,
    },
    annotations: {
      ...alert.annotations,
      description: `实例 ${alert.labels['instance']} 的请求延迟（第 99 百分位）已连续 10 分钟超过 2 秒，请检查上游服务和数据库连接池。`,
    },
  }));
}

async function useServer(server: BenchServer, pages: readonly string[]): Promise<void> {
  await pour(server.port, batches(kubernetesAlerts()), 1);
  for (const path of ['/metrics', ...pages]) await server.get(path);
  await pour(server.port, [postRequest('/-/reload', '')], 1);
  await wait(PAUSE_MS);
}

/** Peak anonymous memory in bytes while `work` runs. The kernel records only the peak of all resident memory. */
async function peakAnonymousBytes(pid: number, work: () => Promise<void>): Promise<number> {
  let peak = 0;
  let isRunning = true;
  const sample = async (): Promise<void> => {
    while (isRunning) {
      peak = Math.max(peak, residentBytes(pid, 'RssAnon'));
      await wait(SAMPLE_INTERVAL_MS);
    }
  };
  await Promise.all([sample(), work().finally(() => (isRunning = false))]);
  return peak;
}

/** Measures the memory of a small installation in a container. */
export const small: Stage = {
  id: 'small',
  run: async (context) => {
    const limit = Cgroup.withMemoryLimit(LIMIT_MIB * MIB);
    if (limit === undefined)
      process.stderr.write('cannot create a memory cgroup; measuring without a limit\n');
    const timing = {
      groupWait: '2s',
      groupBy: ['alertname'],
      routes: regexRoutes(ROUTES),
      wrapper: limit?.command ?? [],
    };
    const pages = context.program.name === 'tocsin' ? TOCSIN_UI : ALERTMANAGER_UI;
    try {
      return await withServer(context, timing, async (server) => {
        const alerts = kubernetesAlerts();
        const peak = await peakAnonymousBytes(server.pid, async () => {
          await pour(server.port, batches(alerts), 1);
          await context.sink.until(GROUPS, 30_000);
          for (let cycle = 0; cycle < CYCLES; cycle++) await useServer(server, pages);
          await expectAlerts(server, alerts);
        });
        expectNotifications(context.sink.arrivals, alerts, GROUPS);
        return { smallAnonymous: peak / MIB };
      });
    } finally {
      limit?.remove();
    }
  },
};
