import type { Clock } from '../../base/clock.ts';
import { Pairs } from '../../labels/pairs.ts';
import { nameOf } from '../../notify/notifier.ts';
import type { Integration, Notification, Notifier, SendResult } from '../../notify/notifier.ts';
import type { NotifierAdapter } from '../../receivers/notifier-adapter.ts';
import type { ReceiverConfig } from '../../receivers/schema.ts';
import { formatLabels } from '../../routing/tree/route.ts';
import { contentOf, type SentNotification } from './compare.ts';
import { noticeNameOf } from './notices.ts';
import type { TestAlert } from './schema.ts';

type Recipient = Pick<SentNotification, 'receiver' | 'member' | 'by'>;

const FAILURE: SendResult = {
  kind: 'failed',
  retry: true,
  reason: 'other',
  message: 'failed by a "fail" event of the test',
};

/** Replaces every integration with one that records its notifications. */
export class RecordingReceivers implements NotifierAdapter {
  /** The names of the receivers whose attempts fail. */
  readonly failing = new Set<string>();
  /** Sorted by time. */
  readonly notifications: SentNotification[] = [];
  readonly #clock: Clock;
  readonly #namesByLabels: ReadonlyMap<string, string>;
  readonly #receivers: ReadonlyMap<string, ReceiverConfig>;
  /** Saves formatting the labels of each alert in each notification. */
  readonly #names = new WeakMap<Pairs, string>();
  /** For the time of the last notification: the number of sends by content, then by integration. */
  readonly #sends = new Map<string, Map<string, number>>();

  constructor(
    clock: Clock,
    alerts: ReadonlyMap<string, TestAlert>,
    receivers: readonly ReceiverConfig[],
  ) {
    this.#clock = clock;
    this.#receivers = new Map(receivers.map((each) => [each.name, each]));
    this.#namesByLabels = new Map(
      Array.from(alerts, ([name, { labels }]) => [formatLabels(Pairs.of(labels)), name]),
    );
  }

  notifierOf(integration: Omit<Integration, 'notifier'>): Notifier {
    const owner =
      this.#receivers.get(integration.receiver)?.contact?.copyOf ?? integration.receiver;
    return {
      notify: async (notification) => {
        if (this.failing.has(owner) || this.failing.has(integration.receiver)) return FAILURE;
        const recipient = this.#recipientOf(integration.receiver, notification.receiver);
        this.#record(nameOf(integration), recipient, notification);
        return { kind: 'sent' };
      },
    };
  }

  /** A member's notifiers are built from their own receiver, `owner`, but notify for the on-call receiver. */
  #recipientOf(owner: string, receiver: string): Recipient {
    if (owner === receiver) return { receiver };
    const { contact } = this.#receivers.get(owner) ?? {};
    if (contact !== undefined) return { receiver, member: contact.person, by: contact.method };
    const { onCall, step } = this.#receivers.get(receiver) ?? {};
    if (step !== undefined) return { receiver: owner };
    if (onCall === undefined) return { receiver };
    return { receiver, member: owner.slice(0, owner.length - onCall.suffix.length) };
  }

  /** Equal sends of several integrations count once. Those of one integration are duplicates, and all count. */
  #record(integration: string, recipient: Recipient, { alerts }: Notification): void {
    const namesOf = (wanted: string): string[] =>
      alerts
        .filter(({ status }) => status === wanted)
        .map(({ alert }) => this.#nameOf(alert.labels))
        .sort();
    const atMs = Math.floor(this.#clock.monotonic());
    const notice = alerts.find(
      ({ alert }) => noticeNameOf(alert.labels) === this.#nameOf(alert.labels),
    );
    const sent = {
      atMs,
      ...recipient,
      ...(notice && { schedule: notice.alert.labels.get('schedule') }),
      firing: namesOf('firing'),
      resolved: namesOf('resolved'),
    };
    if (this.notifications.at(-1)?.atMs !== atMs) this.#sends.clear();
    const content = contentOf(sent);
    const counts = this.#sends.get(content) ?? new Map<string, number>();
    const count = (counts.get(integration) ?? 0) + 1;
    if (count > Math.max(0, ...counts.values())) this.notifications.push(sent);
    this.#sends.set(content, counts.set(integration, count));
  }

  #nameOf(labels: Pairs): string {
    const cached = this.#names.get(labels);
    if (cached !== undefined) return cached;
    const text = formatLabels(labels);
    const name = this.#namesByLabels.get(text) ?? noticeNameOf(labels) ?? text;
    this.#names.set(labels, name);
    return name;
  }
}
