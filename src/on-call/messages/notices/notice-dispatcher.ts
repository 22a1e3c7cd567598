import { Injectable } from '@nestjs/common';
import { Clock } from '../../../base/clock.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../../base/duration.ts';
import { Flags } from '../../../base/flags/flags.ts';
import { Logger } from '../../../base/logger.ts';
import type { Commit, Reloadable } from '../../../base/reloadable.ts';
import { Scheduler } from '../../../base/scheduler.ts';
import { type Steps, TimeSlices } from '../../../base/time-slices.ts';
import { ClusterConnection } from '../../../cluster/cluster-connection.ts';
import { AckLinks } from '../../acknowledgements/links.ts';
import { nameOf } from '../../../notify/notifier.ts';
import { isRetryable } from '../../../notify/retry-rules.ts';
import type { IntegrationConfig } from '../../../receivers/schema.ts';
import { INTERVAL_MS, MAX_MESSAGES_PER_INTERVAL } from '../announcements/announcement-sender.ts';
import { Overrides } from '../../schedules/overrides.ts';
import { groupKeyOf, type NoticeMessage, notificationOf } from './messages.ts';
import { NoticeSender } from './notice-sender.ts';
import { NoticesMetrics } from './notices.metrics.ts';
import { acceptsNotices, NoticeRecipients, type RecipientsConfig } from './recipients.ts';
import { ShiftNotices } from './shift-notices.ts';
import type { Language } from './texts.ts';

const RETRY_INTERVAL_MS = MINUTE_MS;
/** How long a message is retried after it became due. */
const TTL_MS = { notice: HOUR_MS, unconfirmed: DAY_MS } as const;
/** Each attempt without a response may have rung a phone. */
const MAX_UNKNOWN_OUTCOMES = 2;

interface Loaded {
  readonly config: RecipientsConfig & {
    readonly extensions?:
      { readonly page?: { readonly language: Language | undefined } | undefined } | undefined;
  };
}

/** A message to one integration. */
interface Delivery extends NoticeMessage {
  readonly receiver: string;
  readonly integration: IntegrationConfig;
}

interface Attempts {
  /** Monotonic. Infinity during an attempt, and after the last one. */
  nextAtMs: number;
  unknownOutcomes: number;
}

/** Finds the messages that no replica has sent, and schedules their attempts. */
@Injectable()
export class NoticeDispatcher implements Reloadable<Loaded> {
  readonly #logger: Logger;
  #recipients = new NoticeRecipients({ receivers: [] });
  #language: Language = 'en';
  /** By group key and integration. */
  #attempts = new Map<string, Attempts>();
  /** The minute since the epoch that needs no further evaluation. Undefined after a change, or while a message is unsent. */
  #evaluatedMinute: number | undefined;

  constructor(
    private readonly notices: ShiftNotices,
    private readonly sender: NoticeSender,
    private readonly links: AckLinks,
    private readonly connection: ClusterConnection,
    private readonly metrics: NoticesMetrics,
    private readonly slices: TimeSlices,
    private readonly flags: Flags,
    private readonly clock: Clock,
    overrides: Overrides,
    scheduler: Scheduler,
    logger: Logger,
  ) {
    this.#logger = logger.with({ component: 'shift-notices' });
    overrides.onChange(() => (this.#evaluatedMinute = undefined));
    scheduler.every('shift notices', INTERVAL_MS, () => this.#dispatch(), {
      isOptional: () => notices.schedules.length === 0,
    });
  }

  prepare({ config }: Loaded): Commit {
    return () => {
      this.#recipients = new NoticeRecipients(config);
      this.#language = config.extensions?.page?.language ?? 'en';
      this.#evaluatedMinute = undefined;
    };
  }

  /** Unlike a page, a notice can wait until this replica knows the overrides, deliveries and confirmations. */
  get #hasSharedState(): boolean {
    const { isReady, database } = this.connection;
    return isReady && database?.state.readAtMs !== -Infinity;
  }

  async #dispatch(): Promise<void> {
    const minute = Math.floor(this.clock.now() / MINUTE_MS);
    if (minute === this.#evaluatedMinute || !this.#hasSharedState) return;
    if (this.notices.schedules.length === 0) return;
    this.#evaluatedMinute = minute;
    const unsent = await this.slices.run(this.#unsent());
    // A reload or an override may have changed the shifts meanwhile.
    if (this.#evaluatedMinute !== minute) return;
    if (unsent.length > 0) this.#evaluatedMinute = undefined;
    const deliveries = unsent.filter((each) => dueAtMs(each) <= this.clock.now());
    const nowMs = this.clock.monotonic();
    const first = { nextAtMs: nowMs + this.sender.peerWaitMs, unknownOutcomes: 0 };
    const pending = deliveries.map((delivery) => {
      const key = `${groupKeyOf(delivery)} ${integrationName(delivery)}`;
      return { key, delivery, attempts: this.#attempts.get(key) ?? { ...first } };
    });
    this.#attempts = new Map(pending.map(({ key, attempts }) => [key, attempts]));
    // Longest wait first, so that a busy destination cannot starve the others.
    const due = pending
      .filter(({ attempts }) => attempts.nextAtMs <= nowMs)
      .sort((a, b) => a.attempts.nextAtMs - b.attempts.nextAtMs)
      .slice(0, MAX_MESSAGES_PER_INTERVAL);
    await Promise.all(due.map(({ delivery, attempts }) => this.#attempt(delivery, attempts)));
  }

  /** Includes the reports of pending checks, which are not due yet. */
  *#unsent(): Steps<readonly Delivery[]> {
    const messages: NoticeMessage[] = [];
    for (const schedule of this.notices.schedules) {
      this.notices.recordDue(schedule);
      for (const notice of this.notices.open(schedule))
        if (notice.record.confirmation === undefined)
          messages.push({ kind: 'notice', notice }, { kind: 'unconfirmed', notice });
      yield;
    }
    return messages
      .filter((each) => this.clock.now() < dueAtMs(each) + TTL_MS[each.kind])
      .flatMap((each) => this.#deliveries(each))
      .filter((each) => !this.#wasSent(each));
  }

  /** Empty for the report of a notice that is not a check. */
  #deliveries({ kind, notice }: NoticeMessage): readonly Delivery[] {
    const recipient =
      kind === 'notice'
        ? this.#recipients.of(notice.config, notice.shift.member)
        : this.#recipients.otherwise(notice.config);
    if (recipient === undefined) return [];
    return recipient.integrations
      .filter(acceptsNotices)
      .map((integration) => ({ kind, notice, receiver: recipient.name, integration }));
  }

  #wasSent(delivery: Delivery): boolean {
    return this.sender.wasSent(groupKeyOf(delivery), delivery.integration);
  }

  async #attempt(delivery: Delivery, attempts: Attempts): Promise<void> {
    const { kind, receiver, integration } = delivery;
    const { schedule, notice, member } = delivery.notice.record;
    const ofNotice = this.#deliveries({ ...delivery, kind: 'notice' });
    const notification = notificationOf(delivery, {
      receiver,
      language: this.#language,
      scheduleUrl: `${this.flags.externalUrl.href}/#/on-call`,
      confirmUrl: this.links.urlOf(groupKeyOf(delivery), dueAtMs(delivery)) ?? '',
      wasNoticeSent: ofNotice.some((each) => this.#wasSent(each)),
      nowMs: this.clock.now(),
    });
    attempts.nextAtMs = Infinity;
    const result = await this.sender.send(notification, integration);
    if (result === undefined) {
      attempts.nextAtMs = this.clock.monotonic();
      return;
    }
    this.metrics.count(result.kind);
    const fields = { schedule, notice, member, type: kind, integration: integrationName(delivery) };
    if (result.kind === 'sent') {
      this.#logger.info('shift notice sent', fields);
      return;
    }
    this.#logger.warn('failed to send shift notice', { ...fields, err: result.message });
    if (result.isOutcomeUnknown) attempts.unknownOutcomes++;
    if (isRetryable(result) && attempts.unknownOutcomes < MAX_UNKNOWN_OUTCOMES)
      attempts.nextAtMs = this.clock.monotonic() + RETRY_INTERVAL_MS;
  }
}

function dueAtMs({ kind, notice }: NoticeMessage): number {
  return kind === 'notice' ? notice.record.dueAtMs : notice.deadlineMs;
}

function integrationName({ receiver, integration: { kind, index } }: Delivery): string {
  return nameOf({ receiver, name: kind, index });
}
