import { Injectable } from '@nestjs/common';
import { Counter, Gauge, Registry } from '@prometheus-io/client';
import type { EventWebhookHealth } from '../../../generation/receiver-monitor.ts';

const OUTCOMES = ['sent', 'failed', 'dropped'] as const;

@Injectable()
export class EventsMetrics {
  readonly #events: Counter<'outcome'>;

  constructor(private readonly registry: Registry) {
    this.#events = new Counter({
      name: 'tocsin_webhook_events_total',
      help: 'Number of events sent to a webhook, failed attempts, and dropped events.',
      labelNames: ['outcome'],
      registers: [registry],
    });
    for (const outcome of OUTCOMES) this.#events.inc({ outcome }, 0);
  }

  collectFailing(health: () => readonly EventWebhookHealth[]): void {
    new Gauge({
      name: 'tocsin_event_webhooks_failing',
      help: "Number of the receiver's event webhooks that keep failing to accept an event. Absent while there are none.",
      labelNames: ['receiver'],
      registers: [this.registry],
      collect() {
        this.reset();
        for (const { receiver, failingSinceMs } of health())
          if (failingSinceMs !== undefined) this.inc({ receiver });
      },
    });
  }

  count(outcome: (typeof OUTCOMES)[number]): void {
    this.#events.inc({ outcome });
  }
}
