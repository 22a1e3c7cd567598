import { Injectable } from '@nestjs/common';
import { Counter, Gauge, Registry } from '@prometheus-io/client';
import { Flags } from '../../base/flags/flags.ts';
import { PlainSummary } from '../../telemetry/plain-summary.ts';

/** How many alerts are in each state. */
export interface AlertCounts {
  readonly active: number;
  readonly suppressed: number;
  readonly unprocessed: number;
}

/** Counts for one group key or, if it is undefined, for all groups. */
export type CountedAlerts = readonly [groupKey: string | undefined, counts: AlertCounts];

/** Computes the values of `alertmanager_alerts` at scrape time. */
export type AlertCounter = () => Promise<readonly CountedAlerts[]>;

/** Uses Alertmanager's metric names. */
@Injectable()
export class DispatchMetrics {
  /** Whether alerts are counted by group key. */
  readonly withGroupKey: boolean;
  readonly #groups: Gauge<string>;
  readonly #processing: PlainSummary;
  readonly #backlogDropped: Counter<string>;
  #counter: AlertCounter | undefined;

  constructor(registry: Registry, { features }: Flags) {
    this.withGroupKey = features.has('group-key-in-metrics');
    const registers = [registry];
    const read = async (): Promise<readonly CountedAlerts[]> => (await this.#counter?.()) ?? [];
    new Gauge({
      name: 'alertmanager_alerts',
      help: 'How many alerts by state.',
      labelNames: this.withGroupKey ? ['state', 'group_key'] : ['state'],
      registers,
      async collect() {
        const counted = await read();
        this.reset();
        for (const [groupKey, counts] of counted) {
          const labels = groupKey === undefined ? {} : { group_key: groupKey };
          this.set({ ...labels, state: 'active' }, counts.active);
          this.set({ ...labels, state: 'suppressed' }, counts.suppressed);
          this.set({ ...labels, state: 'unprocessed' }, counts.unprocessed);
        }
      },
    });
    this.#groups = new Gauge({
      name: 'alertmanager_dispatcher_aggregation_groups',
      help: 'Number of active aggregation groups',
      registers,
    });
    this.#processing = new PlainSummary(
      registry,
      'alertmanager_dispatcher_alert_processing_duration_seconds',
      'Summary of latencies for the processing of alerts.',
    );
    this.#backlogDropped = new Counter({
      name: 'tocsin_undelivered_alerts_dropped_total',
      help: 'Number of alerts that resolved before a failing receiver was notified of them, and were dropped because their share of the heap was full.',
      registers,
    });
    for (const name of ['limit_reached', 'creation_retries', 'creation_given_up']) {
      new Counter({
        name: `alertmanager_dispatcher_aggregation_group_${name}_total`,
        help: 'Always 0: groups have no limit and no contention. Kept for Alertmanager dashboards.',
        registers,
      });
    }
  }

  countAlertsBy(counter: AlertCounter): void {
    this.#counter = counter;
  }

  droppedFromBacklog(alerts: number): void {
    this.#backlogDropped.inc(alerts);
  }

  setGroups(count: number): void {
    this.#groups.set(count);
  }

  /** Records the processing time of a batch of alerts. `seconds` is the total for the batch. */
  processed(alerts: number, seconds: number): void {
    this.#processing.observe(alerts, seconds);
  }
}
