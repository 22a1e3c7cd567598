import { Injectable } from '@nestjs/common';
import { Counter, Registry } from '@prometheus-io/client';
import { WAYS, type Way } from './acknowledgement.ts';

@Injectable()
export class AcknowledgementsMetrics {
  readonly #acknowledgements: Counter<'via'>;
  readonly #deletedEarly: Counter;

  constructor(registry: Registry) {
    this.#acknowledgements = new Counter({
      name: 'tocsin_acknowledgements_total',
      help: 'Number of acknowledgements made on this replica, by channel.',
      labelNames: ['via'],
      registers: [registry],
    });
    for (const via of WAYS) this.#acknowledgements.inc({ via }, 0);
    this.#deletedEarly = new Counter({
      name: 'tocsin_acknowledgements_deleted_early_total',
      help: 'Number of ended or superseded acknowledgements that were deleted before the end of their retention, because a limit was reached.',
      registers: [registry],
    });
  }

  acknowledged(via: Way): void {
    this.#acknowledgements.inc({ via });
  }

  deletedEarly(count: number): void {
    this.#deletedEarly.inc(count);
  }
}
