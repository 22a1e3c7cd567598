import { Injectable } from '@nestjs/common';
import { Counter, Registry } from '@prometheus-io/client';
import { WAYS, type Way } from './acknowledgement.ts';

@Injectable()
export class AcknowledgementsMetrics {
  readonly #acknowledgements: Counter<'via'>;

  constructor(registry: Registry) {
    this.#acknowledgements = new Counter({
      name: 'tocsin_acknowledgements_total',
      help: 'Number of acknowledgements made on this replica, by channel.',
      labelNames: ['via'],
      registers: [registry],
    });
    for (const via of WAYS) this.#acknowledgements.inc({ via }, 0);
  }

  acknowledged(via: Way): void {
    this.#acknowledgements.inc({ via });
  }
}
