// Whole replicas on virtual time, connected by a `TestNetwork`.
import type { Registry } from '@prometheus-io/client';
import { AlertStore } from '../../alerts/alert-store.ts';
import { type Alert, isResolvedAt } from '../../alerts/alert.ts';
import { SourceIntake, type SourceRequest } from '../../alerts/sources/source-intake.ts';
import { decode, sourceNamed } from '../../alerts/sources/testing/sources.ts';
import { AlertBuilder, type AlertOverrides } from '../../alerts/testing/builders.ts';
import type { Clock } from '../../base/clock.ts';
import type { Heap } from '../../base/memory/heap.ts';
import { Scheduler } from '../../base/scheduler.ts';
import { WatchedClock } from '../../base/time/watched-clock.ts';
import { ClusterConnection } from '../../cluster/cluster-connection.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import { TestNetwork, type TRANSPORTS } from '../../cluster/link/testing/test-network.ts';
import type { HistoryStore } from '../../history/history-store.ts';
import { HttpClients } from '../../go/http-client/http-clients.ts';
import type { HttpSender } from '../../go/http-client/http-sender.ts';
import { LabelInterner } from '../../labels/interner.ts';
import type { Notifier } from '../../notify/notifier.ts';
import { failing } from '../../notify/testing/pipeline-lab.ts';
import { Router } from '../../generation/router.ts';
import { MemoryDisk, MemoryStore } from '../../state/testing/memory-store.ts';
import { type Application, startApplication } from '../lifecycle.ts';
import type { Files } from './engine.ts';
import { configOf, createTestApp, storageOf } from './test-app.ts';
import { flagsOf } from '../virtual/virtual-app.ts';

const CONFIG = `
route: { receiver: chat, group_by: [alertname], group_wait: 5s, group_interval: 30s }
receivers: [{ name: chat, webhook_configs: [{ url: 'http://127.0.0.1/' }] }]`;

export interface ReplicaOptions {
  readonly disk?: MemoryDisk;
  readonly heap?: Heap;
  /** How far its wall clock is ahead. */
  readonly skewMs?: number;
  readonly flags?: readonly string[];
  /** Replaces the cluster's configuration. */
  readonly files?: Files;
  /** By default, the history is discarded. */
  readonly history?: HistoryStore;
  /** Replaces the notifier that fills `notified` and `pages`. */
  readonly notifier?: Notifier;
  /** Likewise, for each receiver or integration. */
  readonly notifierOf?: (receiver: string, index: number) => Notifier;
  /** Makes `http_configs` use their real notifier, and receives its requests. */
  readonly httpSender?: HttpSender;
}

export class TestCluster {
  readonly network: TestNetwork;
  /** Such as `DiskFull firing`, in order. */
  readonly notified: string[] = [];
  /** The `description` annotation of each item of `notified`. */
  readonly descriptions: string[] = [];
  /** The notifications that contained a firing alert. */
  readonly pages: { readonly receiver: string; readonly atMs: number }[] = [];
  /** Makes every notification fail with a retryable error. */
  isReceiverDown = false;
  readonly #registries: Registry[] = [];
  readonly #files: Files;
  /** The timers that have come due on each paused replica. */
  readonly #overdue = new Map<string, (() => void)[]>();
  #skippedMs = 0;

  constructor(
    transport: (typeof TRANSPORTS)[number],
    files: Files = { main: CONFIG, extensions: '' },
  ) {
    this.#files = files;
    this.network = new TestNetwork(transport);
  }

  /** The wall-clock time of a replica without skew. */
  get nowMs(): number {
    return this.network.clock.now() + this.#skippedMs;
  }

  /** Moves the clocks of the replicas forward without running any timer. */
  skip(ms: number): void {
    this.#skippedMs += ms;
  }

  advance(ms: number): Promise<void> {
    return this.network.clock.advance(ms);
  }

  /** Stops a replica's timers and traffic until the returned function is called. */
  pause(name: string): () => void {
    const overdue: (() => void)[] = [];
    this.#overdue.set(name, overdue);
    this.network.isolated.add(name);
    return () => {
      this.#overdue.delete(name);
      this.network.isolated.delete(name);
      for (const run of overdue) run();
    };
  }

  /** The byte counters of a peer link channel, as metric lines. */
  async linkTraffic(channel: string): Promise<string[]> {
    const texts = await Promise.all(this.#registries.map((each) => each.metrics()));
    const prefix = `tocsin_cluster_link_bytes_total{channel="${channel}"`;
    return texts.flatMap((text) => text.split('\n')).filter((line) => line.startsWith(prefix));
  }

  async start(name: string, options: ReplicaOptions = {}): Promise<ClusterReplica> {
    const { disk = new MemoryDisk(), skewMs = 0, flags = [], files = this.#files } = options;
    const { httpSender } = options;
    const base = this.network.clock;
    const clock = new WatchedClock({
      now: () => this.nowMs + skewMs,
      monotonic: () => base.monotonic() + this.#skippedMs,
      after: (delayMs, run) =>
        base.after(delayMs, () => {
          const overdue = this.#overdue.get(name);
          if (overdue === undefined) run();
          else overdue.push(run);
        }),
    });
    clock.watch = () => undefined;
    const { cluster, registry } = this.network.create(name, undefined, clock);
    this.#registries.push(registry);
    const storage = new MemoryStore({ disk, clock, commitMs: () => 0 });
    const app = await createTestApp({
      clock,
      ...(options.heap && { heap: options.heap }),
      ...(options.history && { history: options.history }),
      flags: flagsOf(...flags),
      config: {
        load: () => Promise.resolve(configOf(clock, files.main, files.extensions)),
      },
      storage: storageOf(disk, storage),
      cluster: new ClusterConnection(cluster),
      notifiers: {
        notifierOf: ({ receiver, type, index }, createReal) =>
          (httpSender && type === 'http' ? createReal() : undefined) ??
          options.notifierOf?.(receiver, index) ??
          options.notifier ?? {
            notify: ({ alerts }) => {
              if (this.isReceiverDown) return Promise.resolve(failing(true));
              for (const { alert, status } of alerts)
                this.notified.push(`${alert.labels.get('alertname')} ${status}`);
              for (const { alert } of alerts)
                this.descriptions.push(alert.annotations.get('description'));
              if (alerts.some(({ status }) => status === 'firing'))
                this.pages.push({ receiver, atMs: base.now() });
              return Promise.resolve({ kind: 'sent' });
            },
          },
      },
    });
    if (httpSender !== undefined) app.get(HttpClients).create = () => httpSender;
    await base.complete(startApplication(app));
    await base.advance(0);
    return new ClusterReplica({ app, cluster, clock, disk, storage });
  }
}

interface ReplicaParts {
  readonly app: Application;
  readonly cluster: Cluster;
  readonly clock: Clock;
  readonly disk: MemoryDisk;
  readonly storage: MemoryStore;
}

export class ClusterReplica {
  readonly parts: ReplicaParts;

  constructor(parts: ReplicaParts) {
    this.parts = parts;
  }

  get firing(): readonly Alert[] {
    const { app, clock } = this.parts;
    return [...app.get(AlertStore).values()].filter((alert) => !isResolvedAt(alert, clock.now()));
  }

  get firingNames(): readonly string[] {
    return this.firing.map(({ labels }) => labels.get('alertname')).sort();
  }

  /** Stores an alert as API v2 does. */
  post(alert: AlertOverrides): void {
    const { app, clock } = this.parts;
    const builder = new AlertBuilder(clock.now(), app.get(LabelInterner));
    app.get(AlertStore).put([builder.alert(alert)], clock.now());
  }

  /** Posts to a source of `SOURCES_YAML`. Resolves when the sender would get its response. */
  postToSource(name: string, body: unknown, request?: SourceRequest): Promise<void> {
    const source = sourceNamed(name);
    return this.parts.app
      .get(SourceIntake)
      .accept(source.config, decode(source, body).alerts, request);
  }

  async kill(): Promise<void> {
    const { app, cluster, storage } = this.parts;
    app.get(Scheduler).stop();
    const { dispatcher, pipeline } = app.get(Router).generation;
    dispatcher.stop();
    pipeline.abort();
    storage.crash();
    await cluster.close();
  }
}
