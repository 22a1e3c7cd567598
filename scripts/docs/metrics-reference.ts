import { Registry } from '@prometheus-io/client';
import { HttpMetrics } from '../../src/api/http/http.metrics.ts';
import { RejectedPostsMetrics } from '../../src/api/ingestion/rejected-posts.metrics.ts';
import { configOf, createTestApp } from '../../src/app/testing/test-app.ts';
import { flagsOf } from '../../src/app/virtual/virtual-app.ts';
import { ManualClock } from '../../src/base/testing/manual-clock.ts';
import { WatchedClock } from '../../src/base/time/watched-clock.ts';
import { ClusterMetrics, type ObservedCluster } from '../../src/cluster/cluster.metrics.ts';
import { tlsTransportMetrics } from '../../src/go/memberlist/transport/tls/tls-transport.metrics.ts';
import { NotifierAdapter } from '../../src/receivers/notifier-adapter.ts';
import {
  countedDatabase,
  registerDatabaseMetrics,
} from '../../src/state/shared/counted-database.ts';
import type { SharedDatabase } from '../../src/state/shared/shared-database.ts';
import type { SharedState } from '../../src/state/shared/shared-state.ts';
import { StorageMetrics } from '../../src/state/storage.metrics.ts';
import { code, table } from './markdown.ts';

/** The declaration of a metric. `labelNames` is complete even if the metric has no series yet. */
interface Metric {
  readonly name: string;
  readonly help: string;
  readonly type: string;
  readonly labelNames?: readonly string[];
}

const LABEL_FEATURES = 'alert-names-in-metrics,receiver-name-in-metrics,group-key-in-metrics';

/** Renders the tables of docs/reference/metrics.md. Descriptions are the metrics' help texts. */
export async function renderMetricTables(): Promise<string> {
  const standard = await serverMetrics();
  const withFeatures = await serverMetrics(`--enable-feature=${LABEL_FEATURES},event-recorder`);
  const byName = new Map(standard.map((metric) => [metric.name, metric]));
  const section = (title: string, intro: string, metrics: readonly Metric[]): string => {
    const rows = metrics
      .toSorted((a, b) => (a.name < b.name ? -1 : 1))
      .map((metric) => metricRow(metric, byName.get(metric.name) ?? metric));
    return [`## ${title}`, intro, table(['Metric', 'Type', 'Labels', 'Description'], rows)].join(
      '\n\n',
    );
  };
  return [
    section(
      'Server metrics',
      'Always present. Labels in brackets need a feature flag.',
      withFeatures.filter(({ name }) => byName.has(name)),
    ),
    section(
      'Cluster metrics',
      'Present when clustering is enabled.',
      metricsOf(registerClusterMetrics),
    ),
    section(
      'Cluster TLS metrics',
      'Present with `--cluster.tls-config`.',
      metricsOf(tlsTransportMetrics),
    ),
    section(
      'Database metrics',
      'Present with `--storage.url`.',
      metricsOf(registerSharedDatabaseMetrics),
    ),
    section(
      'Event recorder metrics',
      'Present with `--enable-feature=event-recorder`.',
      withFeatures.filter(({ name }) => !byName.has(name)),
    ),
  ].join('\n\n');
}

function metricRow(metric: Metric, withoutFeatures: Metric): string[] {
  if (metric.help.trim() === '') throw new Error(`missing help text of ${metric.name}`);
  const labels = (metric.labelNames ?? [])
    .toSorted()
    .map((label) =>
      withoutFeatures.labelNames?.includes(label) === true ? code(label) : `[${code(label)}]`,
    );
  return [code(metric.name), metric.type, labels.join(', '), metric.help];
}

/** The metrics of all modules, and of the adapters that every server has. */
async function serverMetrics(...flags: readonly string[]): Promise<Metric[]> {
  const registry = new Registry();
  const clock = new WatchedClock(new ManualClock());
  const config = configOf(clock, 'route: { receiver: team }\nreceivers: [{ name: team }]\n');
  await createTestApp({
    clock,
    registry,
    flags: flagsOf(...flags),
    config: { load: () => Promise.resolve(config) },
    notifiers: new NotifierAdapter(),
  });
  new HttpMetrics(registry);
  new RejectedPostsMetrics(registry);
  new StorageMetrics(registry);
  return declaredMetrics(registry);
}

// Nothing scrapes the registries below, so the observed objects are never read.

function registerClusterMetrics(registry: Registry): void {
  const metrics = new ClusterMetrics(registry, 'replica');
  metrics.watch({} as ObservedCluster);
  metrics.link.watch({ peers: [], queuedBytes: 0, clocks: { offsetsMs: new Map() } });
}

function registerSharedDatabaseMetrics(registry: Registry): void {
  countedDatabase({} as SharedDatabase, registry);
  registerDatabaseMetrics({} as SharedState, registry);
}

function metricsOf(register: (registry: Registry) => unknown): Metric[] {
  const registry = new Registry();
  register(registry);
  return declaredMetrics(registry);
}

function declaredMetrics(registry: Registry): Metric[] {
  return registry.getMetricsAsArray();
}
