import { Injectable } from '@nestjs/common';
import { Registry } from '@prometheus-io/client';
import { Flags } from '../base/flags/flags.ts';
import { Logger } from '../base/logger.ts';
import { forEachInSteps, type Steps, TimeSlices } from '../base/time-slices.ts';
import { HttpClients } from '../go/http-client/http-clients.ts';
import {
  type Integration,
  type Notification,
  type Notifier,
  withNotify,
} from '../notify/notifier.ts';
import { NotifyMetrics } from '../notify/notify.metrics.ts';
import { tracedNotifier } from './traced-notifier.ts';
import { tracedSender } from '../telemetry/tracing/traced-sender.ts';
import { Tracing } from '../telemetry/tracing/tracing.ts';
import type { TemplateLibrary } from '../templates/template-library.ts';
import type { ButtonTokens } from './buttons/deps.ts';
import type { ButtonServices } from './buttons/services.ts';
import type { CallLinks } from './calls/call-links.ts';
import type { SpokenLanguage } from './calls/phrases.ts';
import { hasPublicHostName } from './calls/twilio.ts';
import { createReceiverDeps } from './create-receiver-deps.ts';
import type { ReceiverDeps } from './deps.ts';
import { RECEIVER_KINDS } from './kinds.ts';
import { RequestRenderer } from './kinds/http/request-renderer.ts';
import { largeGroupThrottle } from './large-notifications.ts';
import { LazyNotifier } from './lazy-notifier.ts';
import type { MessageLocale } from './locale/schema.ts';
import { withLocale } from './locale/with-locale.ts';
import { NotifierAdapter } from './notifier-adapter.ts';
import { renderingMetrics } from './receivers.metrics.ts';
import { buildIntegrations } from './registry.ts';
import type { IntegrationConfig, ReceiverConfig } from './schema.ts';
import { NotificationTexts } from './texts/notification-texts.ts';
import { ContactTracker } from './contacts/contact-tracker.ts';
import { TestCallLimiter } from './contacts/test-call-limiter.ts';

const NO_PUBLIC_URL =
  '--web.external-url has no public host name for Twilio to reach; calls ring, but their outcomes and key presses are unavailable';

type TextOptions = ConstructorParameters<typeof NotificationTexts>[0];

/** Adds what all types have in common to the notifier of an integration. */
type Decorate = (integration: Integration, receiver: ReceiverConfig) => Notifier;

/** The part of a loaded configuration that integrations are built from. */
export interface ReceiversConfig {
  readonly config: {
    readonly receivers: readonly ReceiverConfig[];
    readonly tracing: unknown;
    readonly extensions?:
      | {
          readonly page?: { readonly language: SpokenLanguage | undefined } | undefined;
          readonly messages?: MessageLocale | undefined;
          readonly acknowledge?: { readonly buttons: ButtonServices };
        }
      | undefined;
  };
  readonly library: TemplateLibrary;
  /** Where a template's text stands in the configuration, for error messages. */
  readonly locateTemplate: TextOptions['locateTemplate'];
}

/** Lets recipients acknowledge a message. On-call, a higher layer, signs the links and tokens. */
export interface AcknowledgementDeps {
  readonly answers: CallLinks & ButtonTokens;
  readonly withDigestLink: (notification: Notification) => Notification;
}

/** Builds the integrations of each configuration on the connections and metrics that they all share. */
@Injectable()
export class IntegrationBuilder {
  readonly #shared: Omit<ReceiverDeps, 'templating' | 'requests' | 'calls'>;
  readonly #texts: Omit<TextOptions, 'library' | 'locateTemplate'>;
  #hasWarned = false;

  constructor(
    private readonly tracker: ContactTracker,
    private readonly testCalls: TestCallLimiter,
    private readonly tracing: Tracing,
    private readonly adapter: NotifierAdapter,
    http: HttpClients,
    slices: TimeSlices,
    metrics: NotifyMetrics,
    flags: Flags,
    registry: Registry,
    logger: Logger,
  ) {
    metrics.initializeTypes(RECEIVER_KINDS);
    const externalUrl = flags.externalUrl.href;
    this.#shared = createReceiverDeps(http, slices, externalUrl);
    this.#texts = {
      ...renderingMetrics(registry),
      externalUrl,
      logger,
      fallback: flags.templatesFallback,
    };
  }

  /**
   * The integrations of the named receivers, by receiver name. Opens no connection.
   * @throws CodedError if one cannot be built
   */
  *build(
    { config, library, locateTemplate }: ReceiversConfig,
    names: ReadonlySet<string>,
    { answers, withDigestLink }: AcknowledgementDeps,
  ): Steps<ReadonlyMap<string, readonly Integration[]>> {
    this.#checkExternalUrl(config.receivers);
    const isTraced = config.tracing !== undefined;
    const deps: ReceiverDeps = {
      ...this.#shared,
      templating: new NotificationTexts({ ...this.#texts, library, locateTemplate }),
      requests: new RequestRenderer(),
      calls: { language: config.extensions?.page?.language ?? 'en', links: answers },
      buttons: {
        services: config.extensions?.acknowledge?.buttons ?? {},
        tokens: answers,
      },
      createHttpSender: (httpConfig) => {
        const sender = this.#shared.createHttpSender(httpConfig);
        return isTraced ? tracedSender(this.tracing, sender) : sender;
      },
    };
    const throttle = largeGroupThrottle(this.#shared.clock);
    const locale = config.extensions?.messages;
    const decorate: Decorate = (integration, { contact }) => {
      const monitored = this.#monitoredNotifier(integration, contact?.person);
      const notifier = linkingDigests(withLocale(monitored, locale), withDigestLink);
      return throttle(
        isTraced ? tracedNotifier(this.tracing, { ...integration, notifier }) : notifier,
      );
    };
    return yield* this.#buildNamed(config.receivers, names, deps, decorate);
  }

  /** A method of its own, so that `decorate` does not retain the result, of which on-call keeps only copies. */
  *#buildNamed(
    receivers: readonly ReceiverConfig[],
    names: ReadonlySet<string>,
    deps: ReceiverDeps,
    decorate: Decorate,
  ): Steps<ReadonlyMap<string, readonly Integration[]>> {
    const built = new Map<string, readonly Integration[]>();
    yield* forEachInSteps(
      receivers.filter(({ name }) => names.has(name)),
      (receiver) => built.set(receiver.name, this.#buildReceiver(receiver, deps, decorate)),
    );
    return built;
  }

  /**
   * A person's notifiers are built to find their errors, then dropped, and built again on first use. Those that start to read
   * a file are kept, because their destination is unknown until the read has finished.
   */
  #buildReceiver(
    receiver: ReceiverConfig,
    deps: ReceiverDeps,
    decorate: Decorate,
  ): readonly Integration[] {
    const reads = new Set<string>();
    const readText: ReceiverDeps['readText'] = (path) => {
      reads.add(path);
      return deps.readText(path);
    };
    const built = this.#integrationsOf(receiver, receiver.contact ? { ...deps, readText } : deps);
    const isLazy = receiver.contact !== undefined && reads.size === 0;
    return built.map((each, position) => ({
      ...each,
      notifier: isLazy
        ? this.#lazyNotifier(receiver, position, deps, decorate)
        : decorate(each, receiver),
    }));
  }

  /** A method of its own, so that the closure does not retain the notifier that was dropped. */
  #lazyNotifier(
    receiver: ReceiverConfig,
    position: number,
    deps: ReceiverDeps,
    decorate: Decorate,
  ): Notifier {
    return new LazyNotifier(() => {
      const integrations = receiver.integrations.slice(position, position + 1);
      const [integration] = this.#integrationsOf({ ...receiver, integrations }, deps);
      if (integration === undefined) throw new RangeError(`no integration at ${position}`);
      return decorate(integration, receiver);
    });
  }

  #integrationsOf(receiver: ReceiverConfig, deps: ReceiverDeps): readonly Integration[] {
    return buildIntegrations([receiver], deps, this.adapter).get(receiver.name) ?? [];
  }

  /**
   * Adds health tracking and the limit on test calls. The limiter is outside the tracker, because a rejected test is
   * not a failure of the contact method.
   */
  #monitoredNotifier(integration: Integration, person: string | undefined): Notifier {
    const tracked = { ...integration, notifier: this.tracker.notifierOf(integration) };
    return this.testCalls.notifierOf(tracked, person);
  }

  /** Warns once, because the flag cannot change. */
  #checkExternalUrl(receivers: readonly ReceiverConfig[]): void {
    const { externalUrl, logger } = this.#texts;
    if (this.#hasWarned || hasPublicHostName(externalUrl)) return;
    this.#hasWarned = receivers.some(({ integrations }) => integrations.some(needsCallbacks));
    if (this.#hasWarned) logger.warn(NO_PUBLIC_URL, { externalUrl });
  }
}

function needsCallbacks({ kind, config }: IntegrationConfig): boolean {
  if (kind !== 'http' || config.twilioResource !== 'call') return false;
  return config.acceptsKeyPress || config.reportsOutcome;
}

function linkingDigests(
  notifier: Notifier,
  withLink: AcknowledgementDeps['withDigestLink'],
): Notifier {
  return withNotify(notifier, function linkDigest(notification, signal) {
    return notifier.notify(withLink(notification), signal);
  });
}
