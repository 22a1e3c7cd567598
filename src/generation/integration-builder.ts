import { Injectable } from '@nestjs/common';
import { Registry } from '@prometheus-io/client';
import { Flags } from '../base/flags/flags.ts';
import { Logger } from '../base/logger.ts';
import { forEachInSteps, type Steps, TimeSlices } from '../base/time-slices.ts';
import { HttpClients } from '../http-client/http-clients.ts';
import { AnswerLinks } from '../on-call/acknowledgements/answer-links.ts';
import { AckLinks } from '../on-call/acknowledgements/links.ts';
import type { AcknowledgeConfig } from '../on-call/acknowledgements/schema.ts';
import { withDigestAckLink } from '../on-call/acknowledgements/with-ack-link.ts';
import { type Integration, type Notifier, withNotify } from '../notify/notifier.ts';
import { NotifyMetrics } from '../notify/notify.metrics.ts';
import { tracedIntegrations, tracedSender } from '../notify/traced.ts';
import { Tracing } from '../telemetry/tracing/tracing.ts';
import type { TemplateLibrary } from '../templates/template-library.ts';
import type { SpokenLanguage } from '../receivers/calls/phrases.ts';
import { hasPublicHostName } from '../receivers/calls/twilio.ts';
import { createReceiverDeps } from '../receivers/create-receiver-deps.ts';
import type { ReceiverDeps } from '../receivers/deps.ts';
import { RECEIVER_KINDS } from '../receivers/kinds.ts';
import { throttleLargeGroups } from '../receivers/large-notifications.ts';
import { NotifierAdapter } from '../receivers/notifier-adapter.ts';
import { renderingMetrics } from '../receivers/receivers.metrics.ts';
import { buildIntegrations } from '../receivers/registry.ts';
import type { IntegrationConfig, ReceiverConfig } from '../receivers/schema.ts';
import { NotificationTexts } from '../receivers/texts/notification-texts.ts';
import { ContactTracker } from './contact-tracker.ts';
import { TestCallLimiter } from './test-call-limiter.ts';

const NO_PUBLIC_URL =
  '--web.external-url has no public host name for Twilio to reach; calls ring, but their outcomes and key presses are unavailable';

type TextOptions = ConstructorParameters<typeof NotificationTexts>[0];

/** The part of a loaded configuration that integrations are built from. */
export interface ReceiversConfig {
  readonly config: {
    readonly receivers: readonly ReceiverConfig[];
    readonly tracing: unknown;
    readonly extensions?:
      | {
          readonly page?: { readonly language: SpokenLanguage | undefined } | undefined;
          readonly acknowledge?: Pick<AcknowledgeConfig, 'buttons'>;
        }
      | undefined;
  };
  readonly library: TemplateLibrary;
  /** Where a template's text stands in the configuration, for error messages. */
  readonly locateTemplate: TextOptions['locateTemplate'];
}

/** Builds the integrations of each configuration on the connections and metrics that they all share. */
@Injectable()
export class IntegrationBuilder {
  readonly #shared: Omit<ReceiverDeps, 'templating' | 'calls'>;
  readonly #texts: Omit<TextOptions, 'library' | 'locateTemplate'>;
  #hasWarned = false;

  constructor(
    private readonly links: AckLinks,
    private readonly answerLinks: AnswerLinks,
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
  ): Steps<ReadonlyMap<string, readonly Integration[]>> {
    this.#checkExternalUrl(config.receivers);
    const isTraced = config.tracing !== undefined;
    const deps: ReceiverDeps = {
      ...this.#shared,
      templating: new NotificationTexts({ ...this.#texts, library, locateTemplate }),
      calls: { language: config.extensions?.page?.language ?? 'en', links: this.answerLinks },
      buttons: {
        services: config.extensions?.acknowledge?.buttons ?? {},
        tokens: this.answerLinks,
      },
      createHttpSender: (httpConfig) => {
        const sender = this.#shared.createHttpSender(httpConfig);
        return isTraced ? tracedSender(this.tracing, sender) : sender;
      },
    };
    const adapted = new Map<string, readonly Integration[]>();
    const receivers = config.receivers.filter(({ name }) => names.has(name));
    yield* forEachInSteps(receivers, (receiver) => {
      const { name, contact } = receiver;
      const built = buildIntegrations([receiver], deps, this.adapter).get(name) ?? [];
      adapted.set(
        name,
        built.map((each) => this.#adapt(each, contact?.person)),
      );
    });
    return throttleLargeGroups(
      isTraced ? tracedIntegrations(this.tracing, adapted) : adapted,
      this.#shared.clock,
    );
  }

  /** The limiter is outside the tracker, because a rejected test is not a failure of the contact method. */
  #adapt(integration: Integration, person: string | undefined): Integration {
    const tracked = { ...integration, notifier: this.tracker.notifierOf(integration) };
    const limited = this.testCalls.notifierOf(tracked, person);
    return { ...integration, notifier: linkingDigests(limited, this.links) };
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

function linkingDigests(notifier: Notifier, links: AckLinks): Notifier {
  return withNotify(notifier, (notification, signal) =>
    notifier.notify(withDigestAckLink(notification, links), signal),
  );
}
