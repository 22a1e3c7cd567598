import { Registry } from '@prometheus-io/client';
import { AlertBuilder } from '../../src/alerts/testing/builders.ts';
import { steplessClock } from '../../src/base/testing/stepless-clock.ts';
import { testFlags } from '../../src/base/testing/test-flags.ts';
import { UTC } from '../../src/go/zones/location.ts';
import { FixedRandom } from '../../src/base/testing/fixed-random.ts';
import { ManualClock } from '../../src/base/testing/manual-clock.ts';
import { MemoryLogger } from '../../src/base/testing/memory-logger.ts';
import { ClusterConnection } from '../../src/cluster/cluster-connection.ts';
import { stubRecords } from '../../src/cluster/testing/stub-records.ts';
import type { Config } from '../../src/config/config.ts';
import { loadConfig } from '../../src/config/load.ts';
import { readYaml } from '../../src/go/yaml/document.ts';
import { createAlertHash } from '../../src/labels/alert-hash.ts';
import { Pairs } from '../../src/labels/pairs.ts';
import { NotificationLog } from '../../src/notify/log/notification-log.ts';
import { NotificationLogMetrics } from '../../src/notify/log/notification-log.metrics.ts';
import type {
  FlushedAlert,
  Integration,
  Notification,
  SendResult,
} from '../../src/notify/notifier.ts';
import type { Flush, FlushReport } from '../../src/notify/flush.ts';
import { NotificationPipeline } from '../../src/notify/notification-pipeline.ts';
import { NotifyMetrics } from '../../src/notify/notify.metrics.ts';
import type { PipelineDependencies } from '../../src/notify/dependencies.ts';
import { DEFAULT_TEMPLATES, INTEGRATION_KINDS } from '../../src/receivers/kinds.ts';
import { buildIntegrations } from '../../src/receivers/registry.ts';
import { receiverDeps } from '../../src/receivers/testing/samples.ts';
import type { Service } from '../../src/receivers/testing/service.ts';
import { NotificationTexts } from '../../src/receivers/texts/notification-texts.ts';
import { TemplateLibrary } from '../../src/templates/template-library.ts';
import type { ServiceCase } from './cases.ts';
import { MemoryMail, StreamClock } from './memory-mail.ts';
import { type Fault, memorySender } from './memory-sender.ts';
import { Destinations } from '../../src/notify/delivery/destinations.ts';

const EXTERNAL_URL = 'https://tocsin.example';
/** Keeps tests independent of local files and of real I/O. */
const noFile = (): Promise<string> => Promise.reject(new Error('no such file'));
const NOTHING_COUNTED = { inc: () => undefined };
const hash = await createAlertHash();

/** A configuration with one integration, in the main or extensions file as its type requires. */
export function configOf({ kind, item, extensions: more }: ServiceCase): Config {
  const route = { receiver: 'team' };
  const receiver = { name: 'team', [`${kind}_configs`]: [item] };
  const isExtension = !INTEGRATION_KINDS.some((each) => each === kind);
  const main = { route, receivers: [isExtension ? { name: 'team' } : receiver] };
  const second = { ...(isExtension && { receivers: [receiver] }), ...more };
  const extensions = { file: 'tocsin.yml', text: JSON.stringify(second) };
  const text = JSON.stringify(main);
  return loadConfig({ text, file: 'services.yml', mode: 'fallback', extensions }).config;
}

/** The real template engine with the default templates. */
export function templatingOf(
  clock: ManualClock,
  logger = new MemoryLogger(),
  fallback = true,
): NotificationTexts {
  const library = new TemplateLibrary(DEFAULT_TEMPLATES, [], {
    clock,
    localZone: () => UTC,
    externalUrl: EXTERNAL_URL,
  });
  return new NotificationTexts({
    library,
    externalUrl: EXTERNAL_URL,
    locateTemplate: () => '',
    logger,
    failures: NOTHING_COUNTED,
    omittedAlerts: NOTHING_COUNTED,
    fallback,
  });
}

/** One integration with the real pipeline, templates and notifier, on virtual time. */
export class Lab {
  readonly clock: ManualClock;
  readonly logger = new MemoryLogger();
  readonly service: Service;
  fault: Fault = (_request, respond) => Promise.resolve(respond());
  /** Whether the destination is read by people rather than programs. */
  readonly isForPeople: boolean;
  readonly #integration: Integration | undefined;
  readonly #pipeline: NotificationPipeline;

  /** With `peers`, acts as one replica of a cluster. `fallback` is `--templates.fallback`. */
  constructor(
    each: ServiceCase,
    { fallback, ...overrides }: Pick<PipelineDependencies, 'peers'> & { fallback?: boolean } = {},
  ) {
    this.clock = each.kind === 'email' ? new StreamClock() : new ManualClock();
    this.service = each.service(() => this.clock.now());
    const config = configOf(each);
    const { clock, logger } = this;
    const templating = templatingOf(clock, logger, fallback);
    const fault: Fault = (request, respond) => this.fault(request, respond);
    const mail = new MemoryMail(this.service, clock, fault);
    const deps = receiverDeps({ clock, readText: noFile }, templating);
    const integrations = buildIntegrations(config.receivers, {
      ...deps,
      readYaml,
      externalUrl: EXTERNAL_URL,
      createHttpSender: (http) => memorySender(this.service, http, fault),
      mail: { ...deps.mail, createSender: (smtp) => mail.sender(smtp) },
    });
    const [integration] = integrations.get('team') ?? [];
    this.#integration = integration;
    const sample = { groupLabels: Pairs.empty } as Notification;
    this.isForPeople = integration?.notifier.destinationOf?.(sample)?.readBy === 'people';
    const registry = new Registry();
    const notificationLog = new NotificationLog(
      stubRecords(),
      new NotificationLogMetrics(registry),
      testFlags({ dataRetentionMs: 86_400_000 }),
      steplessClock(clock),
    );
    this.#pipeline = new NotificationPipeline(
      integrations,
      {},
      {
        clock,
        random: new FixedRandom(),
        destinations: new Destinations(new ClusterConnection(), clock, new FixedRandom()),
        logger,
        metrics: new NotifyMetrics(registry, testFlags()),
        notificationLog,
        hash,
        ...overrides,
      },
    );
  }

  /** Makes one attempt, bypassing the pipeline. */
  async send(notification: Notification): Promise<SendResult | undefined> {
    return this.#integration?.notifier.notify(notification, new AbortController().signal);
  }

  /** Flushes a group with these alerts and advances the clock by `forMs`. */
  async notify(
    alerts: readonly FlushedAlert[],
    { forMs = 60_000, group = 'KubePodCrashLooping', routeLabels = {} } = {},
  ): Promise<FlushReport> {
    const flush = { ...this.#flush(alerts, group), routeLabels: Pairs.of(routeLabels) };
    const handled = this.#pipeline.handle(flush);
    await this.clock.advance(forMs);
    return handled;
  }

  /** Starts a flush without advancing the clock. */
  flush(alerts: readonly FlushedAlert[], group: string): Promise<FlushReport> {
    return this.#pipeline.handle(this.#flush(alerts, group));
  }

  /** Flushes many single-alert groups together and advances the clock by `forMs`. */
  async notifyOfMany(groups: readonly string[], forMs: number): Promise<void> {
    const builder = new AlertBuilder(this.clock.now());
    for (const group of groups) {
      const labels = { alertname: group, severity: 'warning' };
      const alert = builder.alert({ labels, annotations: { summary: 'Pod is crash looping.' } });
      void this.flush([{ alert, status: 'firing' }], group);
    }
    await this.clock.advance(forMs);
  }

  #flush(alerts: readonly FlushedAlert[], group: string): Flush {
    return {
      nowMs: this.clock.now(),
      timeoutMs: 300_000,
      groupKey: `{}:{alertname="${group}"}`,
      groupLabels: Pairs.of({ alertname: group }),
      routeLabels: Pairs.empty,
      route: {
        id: '{}',
        receiver: 'team',
        repeatIntervalMs: 4 * 3_600_000,
        muteTimeIntervals: [],
        activeTimeIntervals: [],
      },
      alerts,
    };
  }
}
