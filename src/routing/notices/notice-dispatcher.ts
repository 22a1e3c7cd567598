import { Injectable } from '@nestjs/common';
import { Clock } from '../../base/clock.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../base/duration.ts';
import { Flags } from '../../base/flags/flags.ts';
import { Logger } from '../../base/logger.ts';
import type { Commit, Reloadable } from '../../base/reloadable.ts';
import { Scheduler } from '../../base/scheduler.ts';
import { type Steps, TimeSlices } from '../../base/time-slices.ts';
import { ClusterConnection } from '../../cluster/cluster-connection.ts';
import { AckLinks } from '../../muting/acknowledgements/links.ts';
import { nameOf } from '../../notify/notifier.ts';
import { isRetryable } from '../../notify/retry-rules.ts';
import type { IntegrationConfig } from '../../receivers/schema.ts';
import { INTERVAL_MS, MAX_MESSAGES_PER_INTERVAL } from '../announcements/announcement-sender.ts';
import { Overrides } from '../on-call/overrides.ts';
import type { Schedule } from '../on-call/schedule.ts';
import { groupKeyOf, type NoticeMessage, notificationOf } from './messages.ts';
import { NoticeSender } from './notice-sender.ts';
import { NoticesMetrics } from './notices.metrics.ts';
import { acceptsNotices, NoticeRecipients, type RecipientsConfig } from './recipients.ts';
import { ShiftNotices } from './shift-notices.ts';
import type { Language } from './texts.ts';

const RETRY_INTERVAL_MS = MINUTE_MS;
const NOTICE_TTL_MS = HOUR_MS;
const UNCONFIRMED_TTL_MS = DAY_MS;
/** Each attempt without a response may have rung a phone. */
const MAX_UNKNOWN_OUTCOMES = 2;

interface Loaded {
  readonly config: RecipientsConfig & {
    readonly extensions?:
      { readonly page?: { readonly language: Language | undefined } | undefined } | undefined;
  };
}

/** A message to one integration. */
interface Delivery {
  readonly message: NoticeMessage;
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
  #hasPendingChecks = false;
  /** Minutes since the epoch. Undefined if the schedules have changed since the last evaluation. */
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

  async #dispatch(): Promise<void> {
    const minute = Math.floor(this.clock.now() / MINUTE_MS);
    const isUpToDate =
      minute === this.#evaluatedMinute && this.#attempts.size === 0 && !this.#hasPendingChecks;
    if (isUpToDate || !this.connection.isReady || this.notices.schedules.length === 0) return;
    this.#evaluatedMinute = minute;
    const deliveries = await this.slices.run(this.#unsent());
    // A reload or an override may have changed the shifts meanwhile.
    if (this.#evaluatedMinute !== minute) return;
    const nowMs = this.clock.monotonic();
    const first = { nextAtMs: nowMs + this.sender.peerWaitMs, unknownOutcomes: 0 };
    const pending = deliveries.map((delivery) => {
      const key = `${groupKeyOf(delivery.message)} ${integrationName(delivery)}`;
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

  *#unsent(): Steps<readonly Delivery[]> {
    const deliveries: Delivery[] = [];
    this.#hasPendingChecks = false;
    for (const schedule of this.notices.schedules) {
      this.notices.recordDue(schedule);
      for (const message of this.#messages(schedule)) deliveries.push(...this.#deliveries(message));
      yield;
    }
    return deliveries.filter((each) => !this.#wasSent(each));
  }

  *#messages(schedule: Schedule): Generator<NoticeMessage> {
    const nowMs = this.clock.now();
    for (const notice of this.notices.open(schedule)) {
      const { dueAtMs, confirmation } = notice.record;
      if (confirmation === undefined && nowMs < dueAtMs + NOTICE_TTL_MS)
        yield { kind: 'notice', notice };
    }
    for (const notice of this.notices.checks(schedule)) {
      this.#hasPendingChecks ||= notice.status === 'pending';
      if (notice.status !== 'overdue' || nowMs >= notice.deadlineMs + UNCONFIRMED_TTL_MS) continue;
      const own = this.#deliveries({ kind: 'notice', notice });
      yield { kind: 'unconfirmed', notice, wasSent: own.some((each) => this.#wasSent(each)) };
    }
  }

  #deliveries(message: NoticeMessage): readonly Delivery[] {
    const { config, shift } = message.notice;
    const recipient =
      message.kind === 'notice'
        ? this.#recipients.of(config, shift.member)
        : this.#recipients.otherwise(config);
    if (recipient === undefined) return [];
    return recipient.integrations
      .filter(acceptsNotices)
      .map((integration) => ({ message, receiver: recipient.name, integration }));
  }

  #wasSent({ message, integration }: Delivery): boolean {
    return this.sender.wasSent(groupKeyOf(message), integration);
  }

  async #attempt(delivery: Delivery, attempts: Attempts): Promise<void> {
    const { message, receiver, integration } = delivery;
    const { schedule, notice, member, dueAtMs } = message.notice.record;
    const notification = notificationOf(message, {
      receiver,
      language: this.#language,
      externalUrl: this.flags.externalUrl.href,
      linkOf: (groupKey) => this.links.urlOf(groupKey, dueAtMs),
      nowMs: this.clock.now(),
    });
    attempts.nextAtMs = Infinity;
    const result = await this.sender.send(notification, integration);
    if (result === undefined) {
      attempts.nextAtMs = this.clock.monotonic();
      return;
    }
    this.metrics.count(result.kind);
    const fields = {
      schedule,
      notice,
      member,
      type: message.kind,
      integration: integrationName(delivery),
    };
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

function integrationName({ receiver, integration: { kind, index } }: Delivery): string {
  return nameOf({ receiver, name: kind, index });
}
