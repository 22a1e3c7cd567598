import { Secret } from '../../../src/base/secret.ts';
import type { LoadedConfig } from '../../../src/config/config-source.ts';
import type { Integration, Notifier } from '../../../src/notify/notifier.ts';
import { EMAIL_INTEGRATION, getsDigests, isAudit } from '../configuration.ts';
import type { Settings } from '../plan/plan.ts';
import type { Pager, Sender, Target } from '../world/pager.ts';
import { MailConnections } from './mail.ts';

type Entry = Omit<Integration, 'notifier'>;

interface Options extends Sender {
  readonly pager: Pager;
  readonly settings: Settings;
}

/** Connects the integrations of one process to the pager. */
export class SimulatedNotifiers {
  /** The configuration whose integrations are being built. */
  config: LoadedConfig | undefined;
  readonly #sender: Sender;
  readonly #pager: Pager;
  readonly #mail: MailConnections | undefined;

  constructor({ replica, name, clock, pager, settings: { mailServer } }: Options) {
    this.#sender = { replica, name, clock };
    this.#pager = pager;
    this.#mail = mailServer && new MailConnections(mailServer, clock);
  }

  notifierOf(entry: Entry, createReal: () => Notifier): Notifier {
    const { receiver, index, type } = entry;
    const sender = this.#sender;
    if (type === 'email' && this.#mail !== undefined) {
      const target = { integration: EMAIL_INTEGRATION, position: 'team/email', isPhone: false };
      return this.#mail.connect(createReal(), (notification, queuedMs, signal) =>
        this.#pager.attempt(sender, { ...target, queuedMs }, notification, signal),
      );
    }
    const position = `${receiver}/${index}`;
    const integration = this.#teamIntegrationAt(entry) ?? position;
    const target: Target = {
      integration,
      position,
      isPhone: type === 'http' && !isAudit(position),
    };
    // Its destination has the rate limit of `min_interval`.
    const real = type === 'http' && index === 0 ? createReal() : undefined;
    return {
      notify: (notification, signal) => this.#pager.attempt(sender, target, notification, signal),
      destinationOf: () => ({
        key: integration,
        readBy: getsDigests(integration) ? 'people' : 'machines',
      }),
      ...(real?.destinationOf && { destinationOf: real.destinationOf.bind(real) }),
    };
  }

  /** An edit can move the team's integrations, so they are named by their URLs. */
  #teamIntegrationAt({ receiver, type, index }: Entry): string | undefined {
    const entry = this.config?.config.receivers
      .find(({ name }) => name === receiver)
      ?.integrations.find((each) => each.kind === type && each.index === index);
    const url = entry?.kind === 'webhook' ? entry.config.url : entry?.settings['api_url'];
    return url instanceof Secret ? /^http:\/\/(team\/\d)$/.exec(url.reveal())?.[1] : undefined;
  }
}
