import { Injectable } from '@nestjs/common';
import { Counter, Gauge, Histogram, Registry } from '@prometheus-io/client';
import { Clock } from '../../base/clock.ts';
import { PlainSummary } from '../../telemetry/plain-summary.ts';
import type { SilenceState } from './silence.ts';

/** Whether matchers were compiled for an incoming silence or at startup. */
export type CompileStage = 'index' | 'load_snapshot';

/** Read at scrape time. */
export interface CountedSilences {
  readonly size: number;
  countByState(nowMs: number): Readonly<Record<SilenceState, number>>;
}

const HEAP_ACTIONS = ['deleted', 'rejected', 'skipped'] as const;
const STATES: readonly SilenceState[] = ['active', 'pending', 'expired'];

/** Uses Alertmanager's metric names. There are no snapshots, hence no snapshot metrics. */
@Injectable()
export class SilencesMetrics {
  readonly #compileErrors: Counter<string>;
  readonly #queryDuration: Histogram<string>;
  readonly #gc: PlainSummary;
  readonly #maintenance: Counter<string>;
  readonly #propagated: Counter<string>;
  readonly #heapLimited: Counter<string>;
  #queries = 0;
  #scanned = 0;
  #skipped = 0;

  constructor(
    private readonly registry: Registry,
    private readonly clock: Clock,
  ) {
    const registers = [registry];
    const counter = (
      name: string,
      help: string,
      labelNames: readonly string[] = [],
    ): Counter<string> =>
      new Counter({ name: `alertmanager_silences_${name}`, help, labelNames, registers });
    this.#compileErrors = counter(
      'matcher_compile_errors_total',
      'How many silence matcher compilations failed.',
      ['stage'],
    );
    for (const stage of ['index', 'load_snapshot'] satisfies CompileStage[])
      this.#compileErrors.inc({ stage }, 0);
    this.#heapLimited = new Counter({
      name: 'tocsin_silences_heap_limited_total',
      help: 'Number of silences that exceeded their share of the heap, by action: deleted (expired ones), rejected (new ones), or skipped (stored or replicated ones).',
      labelNames: ['action'],
      registers,
    });
    for (const action of HEAP_ACTIONS) this.#heapLimited.inc({ action }, 0);
    this.#registerQueries(registry);
    counter(
      'query_errors_total',
      'Always 0: silence queries cannot fail. Kept for Alertmanager dashboards.',
    );
    this.#queryDuration = new Histogram({
      name: 'alertmanager_silences_query_duration_seconds',
      help: 'Duration of silence query evaluation.',
      registers,
    });
    this.#gc = new PlainSummary(
      registry,
      'alertmanager_silences_gc_duration_seconds',
      'Duration of the last silence garbage collection cycle.',
    );
    counter('gc_errors_total', 'How many silence GC errors were encountered.');
    this.#maintenance = counter(
      'maintenance_total',
      'How many maintenances were executed for silences.',
    );
    counter(
      'maintenance_errors_total',
      'How many maintenances were executed for silences that failed.',
    );
    this.#propagated = counter(
      'gossip_messages_propagated_total',
      'Number of received gossip messages that have been further gossiped.',
    );
  }

  /** Counts silences from peers that were gossiped further. */
  propagated(count: number): void {
    this.#propagated.inc(count);
  }

  /** Registers the gauges that count silences at scrape time. */
  watch(silences: CountedSilences): void {
    const { registry, clock } = this;
    const registers = [registry];
    new Gauge({
      name: 'alertmanager_silences',
      help: 'How many silences by state.',
      labelNames: ['state'],
      registers,
      collect() {
        const counts = silences.countByState(clock.now());
        for (const state of STATES) this.set({ state }, counts[state]);
      },
    });
    // Alertmanager has three structures. Tocsin has one index, which holds all silences.
    const sizes = {
      state_size: 'Number of stored silences, including expired ones.',
      matcher_index_size:
        'Equal to alertmanager_silences_state_size. Kept for Alertmanager dashboards.',
      version_index_size:
        'Equal to alertmanager_silences_state_size. Kept for Alertmanager dashboards.',
    };
    for (const [name, help] of Object.entries(sizes))
      new Gauge({
        name: `alertmanager_silences_${name}`,
        help,
        registers,
        collect() {
          this.set(silences.size);
        },
      });
  }

  limitedByHeap(action: (typeof HEAP_ACTIONS)[number]): void {
    this.#heapLimited.inc({ action });
  }

  compileFailed(stage: CompileStage): void {
    this.#compileErrors.inc({ stage });
  }

  /** `skipped` counts the silences that the index ruled out. */
  queried(scanned: number, skipped: number): void {
    this.#queries++;
    this.#scanned += scanned;
    this.#skipped += skipped;
  }

  queryTook(seconds: number): void {
    this.#queryDuration.observe(seconds);
  }

  maintained(seconds: number): void {
    this.#maintenance.inc();
    this.#gc.observe(1, seconds);
  }

  /** Queries run for every alert, so they are counted in plain numbers and read at scrape time. */
  #registerQueries(registry: Registry): void {
    const counter = (name: string, help: string, read: () => number): Counter<string> =>
      new Counter({
        name: `alertmanager_silences_${name}`,
        help,
        registers: [registry],
        collect() {
          this.reset();
          this.inc(read());
        },
      });
    counter('queries_total', 'How many silence queries were received.', () => this.#queries);
    counter(
      'query_silences_scanned_total',
      'How many silences were scanned during query evaluation.',
      () => this.#scanned,
    );
    counter(
      'query_silences_skipped_total',
      'How many silences were skipped during query evaluation by the matcher index.',
      () => this.#skipped,
    );
  }
}
