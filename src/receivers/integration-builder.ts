import type { AckLinks } from '../muting/acknowledgements/links.ts';
import { withDigestAckLink } from '../muting/acknowledgements/with-ack-link.ts';
import type { Integration, Notifier } from '../notify/notifier.ts';
import { tracedIntegrations, tracedSender } from '../notify/traced.ts';
import type { Tracing } from '../telemetry/tracing/tracing.ts';
import type { TemplateLibrary } from '../templates/template-library.ts';
import type { ReceiverDeps } from './deps.ts';
import { throttleLargeGroups } from './large-notifications.ts';
import type { NotifierAdapter } from './notifier-adapter.ts';
import { buildIntegrations } from './registry.ts';
import type { ReceiverConfig } from './schema.ts';
import { NotificationTexts } from './texts/notification-texts.ts';

type TextOptions = ConstructorParameters<typeof NotificationTexts>[0];

/** The part of a loaded configuration that integrations are built from. */
export interface ReceiversConfig {
  readonly config: { readonly receivers: readonly ReceiverConfig[]; readonly tracing: unknown };
  readonly library: TemplateLibrary;
  /** Where a template's text stands in the configuration, for error messages. */
  readonly locateTemplate: TextOptions['locateTemplate'];
}

export interface IntegrationBuilderOptions {
  readonly deps: Omit<ReceiverDeps, 'templating'>;
  readonly texts: Omit<TextOptions, 'library' | 'locateTemplate'>;
  readonly links: AckLinks;
  readonly tracing: Tracing;
  readonly adapter: NotifierAdapter;
}

/** Builds the integrations of each configuration on the connections and metrics that they all share. */
export class IntegrationBuilder {
  readonly #options: IntegrationBuilderOptions;

  constructor(options: IntegrationBuilderOptions) {
    this.#options = options;
  }

  /**
   * The integrations of the named receivers, by receiver name. Opens no connection.
   * @throws CodedError if one cannot be built
   */
  build(
    { config, library, locateTemplate }: ReceiversConfig,
    names: ReadonlySet<string>,
  ): ReadonlyMap<string, readonly Integration[]> {
    const { deps, texts, links, tracing, adapter } = this.#options;
    const isTraced = config.tracing !== undefined;
    const built = buildIntegrations(
      config.receivers.filter(({ name }) => names.has(name)),
      {
        ...deps,
        templating: new NotificationTexts({ ...texts, library, locateTemplate }),
        createHttpSender: (httpConfig) => {
          const sender = deps.createHttpSender(httpConfig);
          return isTraced ? tracedSender(tracing, sender) : sender;
        },
      },
      adapter,
    );
    const adapted = new Map(
      Array.from(built, ([name, integrations]) => [
        name,
        integrations.map((each) => ({
          ...each,
          notifier: linkingDigests(each.notifier, links),
        })),
      ]),
    );
    return throttleLargeGroups(
      isTraced ? tracedIntegrations(tracing, adapted) : adapted,
      deps.clock,
    );
  }
}

function linkingDigests(notifier: Notifier, links: AckLinks): Notifier {
  const destinationOf = notifier.destinationOf?.bind(notifier);
  return {
    ...(destinationOf && { destinationOf }),
    notify: (notification, signal) =>
      notifier.notify(withDigestAckLink(notification, links), signal),
    close: async () => notifier.close?.(),
  };
}
