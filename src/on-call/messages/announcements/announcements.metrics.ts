import { Injectable } from '@nestjs/common';
import { Counter, Registry } from '@prometheus-io/client';

const OUTCOMES = ['sent', 'failed', 'dropped'] as const;

@Injectable()
export class AnnouncementsMetrics {
  readonly #announcements: Counter<'outcome'>;

  constructor(registry: Registry) {
    this.#announcements = new Counter({
      name: 'tocsin_acknowledgement_announcements_total',
      help: 'Number of announcements of acknowledgements, their ends and handovers: messages sent or failed, and events dropped at a limit.',
      labelNames: ['outcome'],
      registers: [registry],
    });
    for (const outcome of OUTCOMES) this.#announcements.inc({ outcome }, 0);
  }

  count(outcome: (typeof OUTCOMES)[number]): void {
    this.#announcements.inc({ outcome });
  }
}
