import { Injectable } from '@nestjs/common';
import { StateCompleteness } from '../../../alerts/completeness/state-completeness.ts';
import { Clock } from '../../../base/clock.ts';
import { MINUTE_MS } from '../../../base/duration.ts';
import { Logger } from '../../../base/logger.ts';
import type { Commit, Reloadable } from '../../../base/reloadable.ts';
import { Scheduler } from '../../../base/scheduler.ts';
import { TimeSlices } from '../../../base/time-slices.ts';
import { ClusterConnection } from '../../../cluster/cluster-connection.ts';
import { Router } from '../../../generation/router.ts';
import type { SendResult } from '../../../notify/notifier.ts';
import type { ReceiverConfig } from '../../../receivers/schema.ts';
import type { Person } from '../../people/schema.ts';
import { IdleSender } from '../announcements/idle-sender.ts';
import { Outbox, OUTBOX_INTERVAL_MS } from '../outbox.ts';
import { EventHealth } from './event-health.ts';
import { notificationOf } from './event-notification.ts';
import { EventQueue, type PendingDelivery, webhookName } from './event-queue.ts';
import { OnCallEvents } from './on-call-events.ts';
import type { Subscription } from './schema.ts';
import type { OnCallGeneration } from '../../readers/on-call-generation.ts';

/** Selects one sending order for all events. */
const ORDER_KEY = 'tocsin-event';
/**
 * A program can detect a duplicate by its ID, so a lost response is always retried. A rejected member on call is sent again
 * as a rejected notification is, after the default `group_interval`.
 */
const POLICY = { maxUnknownOutcomes: Infinity, cooldownMs: 5 * MINUTE_MS };
/** Per webhook. Several, so that one event that keeps failing holds up only its own subject. */
const MAX_OPEN_SUBJECTS = 5;

interface Loaded {
  readonly config: {
    readonly receivers: readonly ReceiverConfig[];
    readonly extensions?:
      | { readonly eventWebhooks: readonly Subscription[]; readonly people: readonly Person[] }
      | undefined;
  };
}

/** The attempts of one webhook, which never wait for another's. */
interface Lane {
  outbox: Outbox;
  isSending: boolean;
}

/** Sends the queued events to the webhooks of `event_webhooks`. */
@Injectable()
export class EventDispatcher implements Reloadable<Loaded> {
  readonly #lanes = new Map<string, Lane>();
  #people: readonly Person[] = [];

  constructor(
    private readonly queue: EventQueue,
    private readonly onCall: OnCallEvents,
    private readonly router: Router<OnCallGeneration>,
    private readonly sender: IdleSender,
    private readonly connection: ClusterConnection,
    private readonly health: EventHealth,
    private readonly clock: Clock,
    private readonly logger: Logger,
    completeness: StateCompleteness,
    slices: TimeSlices,
    scheduler: Scheduler,
  ) {
    const dispatch = async (): Promise<void> => {
      if (!completeness.hasRecords) return;
      if (queue.subscriptionsTo('on_call_changed').length > 0) await slices.run(onCall.check());
      this.#dispatch();
    };
    scheduler.every('webhook events', OUTBOX_INTERVAL_MS, dispatch, { isOptional: () => true });
  }

  prepare({ config: { receivers, extensions } }: Loaded): Commit {
    return () => {
      this.queue.configure(extensions?.eventWebhooks ?? [], receivers);
      this.#people = extensions?.people ?? [];
      this.onCall.invalidate();
      // The reload may have corrected what made an event fail, so it is due again.
      for (const lane of this.#lanes.values()) lane.outbox = new Outbox(POLICY, this.clock);
    };
  }

  #dispatch(): void {
    const backlogs = this.queue.backlogs(this.onCall);
    this.health.prune();
    for (const [name, { isSending }] of this.#lanes)
      if (!isSending && !backlogs.has(name)) this.#lanes.delete(name);
    for (const [name, backlog] of backlogs) {
      const lane = this.#lanes.get(name) ?? {
        outbox: new Outbox(POLICY, this.clock),
        isSending: false,
      };
      this.#lanes.set(name, lane);
      if (lane.isSending) continue;
      lane.isSending = true;
      void this.#drain(lane.outbox, backlog).finally(() => (lane.isSending = false));
    }
  }

  /** Sends one event after another, until an attempt fails or none is due. */
  async #drain(outbox: Outbox, backlog: readonly PendingDelivery[]): Promise<void> {
    const waitMs = this.connection.peers?.waitMs(ORDER_KEY) ?? 0;
    let attempted: PendingDelivery | undefined;
    do {
      attempted = undefined;
      const pending = backlog.filter((each) => this.queue.isPending(each));
      await outbox.deliver(
        this.#openDeliveries(pending).map((delivery) => ({
          key: delivery.id,
          waitMs,
          start: () => (attempted === undefined ? this.#send((attempted = delivery)) : undefined),
          onResult: (result, isFinal) => this.#record(delivery, result, isFinal),
        })),
      );
    } while (this.#isFinished(attempted));
  }

  /** A schedule's event that has failed takes no place among the open subjects, because it may be kept for a whole shift. */
  #openDeliveries(pending: readonly PendingDelivery[]): readonly PendingDelivery[] {
    const { kept = [], others = [] } = Object.groupBy(pending, (each) =>
      this.health.hasFailed(each) && this.onCall.isKept(each) ? 'kept' : 'others',
    );
    return [...firstOfSubjects(others), ...kept];
  }

  #isFinished(delivery: PendingDelivery | undefined): boolean {
    return delivery !== undefined && !this.queue.isPending(delivery);
  }

  #send(delivery: PendingDelivery): Promise<SendResult | undefined> | undefined {
    // The pool keeps the integration open across a reload, and aborts the request at shutdown.
    return this.router.generation.integrationPool.use(delivery.receiver, async (all, signal) => {
      const person = this.#people.find(({ name }) => name === delivery.event.member);
      const notification = notificationOf(delivery, person, this.clock.now());
      const webhook = all.find(({ name, index }) => name === 'webhook' && index === delivery.index);
      if (webhook === undefined || !this.sender.isIdle(webhook, notification)) return undefined;
      const result = await this.sender.send(webhook, notification, signal);
      // The next process repeats an attempt that the shutdown has aborted.
      return signal.aborted && result?.kind === 'failed' ? undefined : result;
    });
  }

  #record(delivery: PendingDelivery, result: SendResult, isFinal: boolean): void {
    this.health.record(delivery, result, isFinal);
    if (result.kind === 'sent') {
      this.queue.finish(delivery);
      return;
    }
    this.logger.warn('failed to send webhook event', {
      integration: webhookName(delivery),
      type: delivery.event.type,
      err: result.message,
      stack: result.stack,
    });
    if (!isFinal) return;
    if (!this.onCall.isKept(delivery)) this.queue.drop(delivery, 'permanent failure');
    // Slack cannot empty a group. Nothing can correct that, so it is no failure of the webhook.
    else if (result.isContentRejected && delivery.event.member === undefined)
      this.queue.finish(delivery);
  }
}

function firstOfSubjects(backlog: readonly PendingDelivery[]): readonly PendingDelivery[] {
  const bySubject = new Map<string, PendingDelivery>();
  for (const each of backlog)
    if (bySubject.size < MAX_OPEN_SUBJECTS && !bySubject.has(each.subject))
      bySubject.set(each.subject, each);
  return [...bySubject.values()];
}
