import { Injectable } from '@nestjs/common';
import { Clock } from '../../../base/clock.ts';
import { type EventWebhookHealth, ReceiverMonitor } from '../../../generation/receiver-monitor.ts';
import type { SendResult } from '../../../notify/notifier.ts';
import { REPORT_AFTER_MS } from '../../../receivers/report-delay.ts';
import { DELIVERY_KIND, type Delivery } from './event-kinds.ts';
import { EventQueue, webhookName } from './event-queue.ts';
import { EventsMetrics } from './events.metrics.ts';

interface Failure {
  readonly delivery: Delivery;
  readonly sinceMs: number;
  readonly isPermanent: boolean;
}

type Outcomes = Pick<EventWebhookHealth, 'lastSuccessAtMs' | 'lastError' | 'lastErrorAtMs'>;

/** The results of this replica's attempts. A failure lasts while its event is unsent, so a peer's success ends it too. */
@Injectable()
export class EventHealth {
  /** By record key. */
  readonly #failures = new Map<string, Failure>();
  /** By webhook. */
  readonly #outcomes = new Map<string, Outcomes>();

  constructor(
    private readonly queue: EventQueue,
    private readonly metrics: EventsMetrics,
    private readonly clock: Clock,
    monitor: ReceiverMonitor,
  ) {
    monitor.addEventWebhooks(() => this.#health());
    metrics.collectFailing(() => this.#health());
  }

  record(delivery: Delivery, result: SendResult, isFinal: boolean): void {
    this.metrics.count(result.kind);
    const nowMs = this.clock.now();
    const name = webhookName(delivery);
    this.#outcomes.set(name, {
      ...this.#outcomes.get(name),
      ...(result.kind === 'sent'
        ? { lastSuccessAtMs: nowMs }
        : { lastError: result.message, lastErrorAtMs: nowMs }),
    });
    if (result.kind === 'sent') return;
    const key = DELIVERY_KIND.key(delivery);
    const sinceMs = this.#failures.get(key)?.sinceMs ?? nowMs;
    this.#failures.set(key, { delivery, sinceMs, isPermanent: isFinal });
  }

  hasFailed(delivery: Delivery): boolean {
    return this.#failures.has(DELIVERY_KIND.key(delivery));
  }

  /** Forgets the failures of events that have been sent, replaced or dropped. */
  prune(): void {
    for (const [key, { delivery }] of this.#failures)
      if (!this.queue.isPending(delivery)) this.#failures.delete(key);
  }

  #health(): readonly EventWebhookHealth[] {
    this.prune();
    const nowMs = this.clock.now();
    const byWebhook = Map.groupBy(this.#failures.values(), ({ delivery }) => webhookName(delivery));
    return this.queue.webhooks().map((webhook) => {
      const { lastErrorAtMs, ...outcomes } = this.#outcomes.get(webhookName(webhook)) ?? {};
      // In the order of their first failures.
      const failures = byWebhook.get(webhookName(webhook)) ?? [];
      const isFailing = failures.some(
        ({ isPermanent, sinceMs }) => isPermanent || nowMs - sinceMs >= REPORT_AFTER_MS,
      );
      return {
        ...webhook,
        ...outcomes,
        failingSinceMs: isFailing ? failures[0]?.sinceMs : undefined,
        lastErrorAtMs: failures.length === 0 ? lastErrorAtMs : undefined,
      };
    });
  }
}
