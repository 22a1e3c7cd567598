import { Registry } from '@prometheus-io/client';
import { AlertBuilder } from '../../../alerts/testing/builders.ts';
import type { Clock } from '../../../base/clock.ts';
import { HOUR_MS } from '../../../base/duration.ts';
import { MemoryLogger } from '../../../base/testing/memory-logger.ts';
import type { Random } from '../../../base/random.ts';
import { SeededRandom } from '../../../base/testing/seeded-random.ts';
import { stub } from '../../../base/testing/stub.ts';
import { testFlags } from '../../../base/testing/test-flags.ts';
import { ClusterConnection } from '../../../cluster/cluster-connection.ts';
import type { Cluster } from '../../../cluster/cluster.ts';
import type { LabelSet } from '../../../labels/label-set.ts';
import { Pairs } from '../../../labels/pairs.ts';
import type { Integration, Notification, Notifier } from '../../notifier.ts';
import { Destinations } from '../destinations.ts';
import type { Flush, FlushReport, Muters } from '../../flush.ts';
import { NotificationPipeline } from '../../notification-pipeline.ts';
import { NotifyMetrics } from '../../notify.metrics.ts';
import { NotificationLeaseLog } from '../../log/lease-log.ts';
import { NotificationLogMetrics } from '../../log/notification-log.metrics.ts';
import type { NotificationLog } from '../../log/notification-log.ts';
import { memoryLog } from '../../testing/memory-log.ts';

export interface StormOptions {
  /** `group_interval`. */
  readonly intervalMs?: number;
  readonly random?: Random;
  /** The `digest` setting of the integrations. */
  readonly digest?: boolean;
  /** Other settings of the integrations. */
  readonly settings?: Partial<Integration>;
  readonly muters?: Muters;
  /** Makes this one replica of a cluster, which must not have started. It learns of its peers' notifications through leases. */
  readonly cluster?: Cluster;
  /** Number of replicas in the cluster. */
  readonly replicas?: number;
  /** Decides when a due flush starts; immediately by default. */
  readonly schedule?: (start: () => Promise<void>) => void;
}

/** Groups of one alert each that become due together, and are flushed at their intervals as by the dispatcher. */
export class Storm {
  readonly reports: FlushReport[] = [];
  readonly logger = new MemoryLogger();
  readonly registry = new Registry();
  readonly log: NotificationLog;
  readonly #clock: Clock;
  readonly #alerts: AlertBuilder;
  readonly #intervalMs: number;
  readonly #schedule: NonNullable<StormOptions['schedule']>;
  readonly #pipeline: NotificationPipeline;
  readonly #cluster: Cluster | undefined;

  constructor(
    clock: Clock,
    receivers: Readonly<Record<string, readonly Notifier[]>>,
    options: StormOptions = {},
  ) {
    const { intervalMs = 300_000, random = new SeededRandom(1), digest = true } = options;
    this.#clock = clock;
    this.log = memoryLog(clock);
    this.#alerts = new AlertBuilder(clock.now());
    this.#intervalMs = intervalMs;
    this.#schedule = options.schedule ?? ((start) => void start());
    const { cluster, replicas = 1 } = options;
    this.#cluster = cluster;
    const connection = cluster
      ? new ClusterConnection(cluster)
      : stub<ClusterConnection>({ size: replicas });
    const logMetrics = new NotificationLogMetrics(new Registry());
    if (cluster) new NotificationLeaseLog(this.log, logMetrics, connection, clock, this.logger);
    const integrations = Object.entries(receivers).map(([receiver, notifiers]) => {
      const items = notifiers.map((notifier, index): Integration => ({
        name: 'webhook',
        type: 'webhook',
        index,
        receiver,
        sendResolved: true,
        digest,
        notifier,
        ...options.settings,
      }));
      return [receiver, items] as const;
    });
    this.#pipeline = new NotificationPipeline(new Map(integrations), options.muters ?? {}, {
      clock,
      random,
      logger: this.logger,
      metrics: new NotifyMetrics(this.registry, testFlags()),
      notificationLog: this.log,
      destinations: new Destinations(connection, clock, random),
      peers: cluster?.peers,
      hash: hashOf,
    });
  }

  /** Makes groups with one firing alert due now, and again at each interval until they are sent. */
  begin(receiver: string, names: readonly string[]): void {
    for (const group of names) this.#flush(receiver, group, 'firing');
  }

  /** Flushes a group with one resolved alert that was previously notified as firing. */
  end(receiver: string, group: string): void {
    const sent = {
      firing: [this.#hashOf(group)],
      resolved: [],
      receiverData: new Map(),
      expiryMs: 0,
    };
    for (const index of [0, 1]) {
      const log = this.log.of({ groupName: receiver, integration: 'webhook', index });
      void log.record(keyOf(group), sent, this.#clock.now());
    }
    this.#flush(receiver, group, 'resolved');
  }

  #hashOf(group: string): bigint {
    return hashOf(this.#alerts.alert({ labels: { alertname: group } }).labels);
  }

  #flush(receiver: string, group: string, status: 'firing' | 'resolved'): void {
    const alert = this.#alerts.alert({ labels: { alertname: group } });
    const flush: Flush = {
      nowMs: this.#clock.now(),
      timeoutMs: this.#intervalMs,
      peerWaitMs:
        this.#cluster?.peers.waitMs(keyOf(group), this.#pipeline.orderingOf(receiver)) ?? 0,
      groupKey: keyOf(group),
      groupLabels: Pairs.of({ alertname: group }),
      routeLabels: Pairs.empty,
      route: {
        id: '{}',
        receiver,
        repeatIntervalMs: HOUR_MS,
        muteTimeIntervals: [],
        activeTimeIntervals: [],
      },
      alerts: [{ alert, status }],
    };
    this.#schedule(async () => {
      const report = await this.#pipeline.handle(flush);
      this.reports.push(report);
      if (!report.success) this.#flush(receiver, group, status);
    });
  }
}

/** The names of some groups: `g0`, `g1`, … */
export function groups(count: number, prefix = 'g'): string[] {
  return Array.from({ length: count }, (_, i) => `${prefix}${i}`);
}

/** The name of a notification's group. */
export const groupOf = ({ groupLabels }: Notification): string => groupLabels.get('alertname');

export function keyOf(group: string): string {
  return `{}:{alertname="${group}"}`;
}

function hashOf({ fingerprint }: LabelSet): bigint {
  return BigInt(`0x${fingerprint}`);
}
