import { Injectable } from '@nestjs/common';
import { Counter, Registry } from '@prometheus-io/client';

const OUTCOMES = ['sent', 'failed', 'dropped'] as const;

@Injectable()
export class EventsMetrics {
  readonly #events: Counter<'outcome'>;

  constructor(registry: Registry) {
    this.#events = new Counter({
      name: 'tocsin_webhook_events_total',
      help: 'Number of events sent to a webhook, failed attempts, and dropped events.',
      labelNames: ['outcome'],
      registers: [registry],
    });
    for (const outcome of OUTCOMES) this.#events.inc({ outcome }, 0);
  }

  count(outcome: (typeof OUTCOMES)[number]): void {
    this.#events.inc({ outcome });
  }
}
