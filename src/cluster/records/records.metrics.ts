import { Injectable } from '@nestjs/common';
import { Counter, Registry } from '@prometheus-io/client';
import { Records } from './records.ts';

@Injectable()
export class RecordsMetrics {
  constructor(registry: Registry, records: Records) {
    new Counter({
      name: 'tocsin_ended_records_deleted_early_total',
      help: 'Number of records of resolved alerts and ended incidents that were deleted before they expired, because their share of the heap was full.',
      labelNames: ['kind'],
      registers: [registry],
      collect() {
        this.reset();
        for (const [kind, count] of records.deletedEarly) this.inc({ kind }, count);
      },
    });
  }
}
