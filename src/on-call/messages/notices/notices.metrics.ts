import { Injectable } from '@nestjs/common';
import { Counter, Gauge, Registry } from '@prometheus-io/client';
import { ShiftNotices } from './shift-notices.ts';

const OUTCOMES = ['sent', 'failed'] as const;

@Injectable()
export class NoticesMetrics {
  readonly #attempts: Counter<'outcome'>;

  constructor(notices: ShiftNotices, registry: Registry) {
    this.#attempts = new Counter({
      name: 'tocsin_shift_notices_total',
      help: 'Number of attempts to send a shift reminder, a shift start notice, a check or the report of an overdue check.',
      labelNames: ['outcome'],
      registers: [registry],
    });
    for (const outcome of OUTCOMES) this.#attempts.inc({ outcome }, 0);
    const unconfirmed: Gauge<'schedule'> = new Gauge({
      name: 'tocsin_shift_unconfirmed',
      help: 'Number of overdue checks of the current and upcoming shifts of a schedule.',
      labelNames: ['schedule'],
      registers: [registry],
      collect: () => {
        unconfirmed.reset();
        for (const schedule of notices.schedules) {
          const overdue = notices.checks(schedule).filter(({ status }) => status === 'overdue');
          unconfirmed.set({ schedule: schedule.config.name }, overdue.length);
        }
      },
    });
  }

  count(outcome: (typeof OUTCOMES)[number]): void {
    this.#attempts.inc({ outcome });
  }
}
