import { Injectable } from '@nestjs/common';
import { Counter, Gauge, Registry } from '@prometheus-io/client';
import type { Deletion } from './history-store.ts';

/** Metrics of the history's write queue and limits. */
@Injectable()
export class HistoryMetrics {
  readonly #errors: Counter;
  readonly #lost: Counter;
  readonly #deleted: Counter<'kind' | 'limit'>;

  #countWaiting = (): number => 0;

  constructor(registry: Registry) {
    const registers = [registry];
    this.#errors = new Counter({
      name: 'tocsin_history_write_errors_total',
      help: 'Number of failed writes to the history and audit log. Failed writes are retried.',
      registers,
    });
    this.#lost = new Counter({
      name: 'tocsin_history_events_lost_total',
      help: 'Number of history and audit events dropped because the queue was full or the store rejected them.',
      registers,
    });
    this.#deleted = new Counter({
      name: 'tocsin_history_entries_deleted_total',
      help: 'Number of flushes, firing periods and audit entries that a limit deleted before the end of their retention.',
      labelNames: ['kind', 'limit'],
      registers,
    });
    this.deleted({ kind: 'flush', limit: 'flushes', count: 0 });
    for (const kind of ['flush', 'firing', 'audit'] as const)
      for (const limit of ['size', 'volume'] as const) this.deleted({ kind, limit, count: 0 });
    const countWaiting = (): number => this.#countWaiting();
    new Gauge({
      name: 'tocsin_history_events_waiting',
      help: 'Number of events queued for the history and audit log.',
      registers,
      collect(): void {
        this.set(countWaiting());
      },
    });
  }

  failed(): void {
    this.#errors.inc();
  }

  lost(count: number): void {
    this.#lost.inc(count);
  }

  deleted({ kind, limit, count }: Deletion): void {
    this.#deleted.inc({ kind, limit }, count);
  }

  /** Sets the callback that reports the queue length on each scrape. */
  waiting(count: () => number): void {
    this.#countWaiting = count;
  }
}
