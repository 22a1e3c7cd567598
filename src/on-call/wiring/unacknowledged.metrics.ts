import { Injectable } from '@nestjs/common';
import { Gauge, Registry } from '@prometheus-io/client';
import { firingSinceOf } from '../../alerts/alert.ts';
import { severityOf } from '../../alerts/severity.ts';
import { Clock } from '../../base/clock.ts';
import { type Steps, TimeSlices } from '../../base/time-slices.ts';
import { Router } from '../../generation/router.ts';
import type { LabelSet } from '../../labels/label-set.ts';
import type { Dispatcher } from '../../routing/dispatch/dispatcher.ts';
import { isInEffect } from '../acknowledgements/acknowledgement.ts';
import { Acknowledgements } from '../acknowledgements/acknowledgements.ts';
import type { OnCallGeneration } from '../readers/on-call-generation.ts';

/** The gauges of active acknowledgements and unacknowledged alerts, which are computed on scrape. */
@Injectable()
export class UnacknowledgedMetrics {
  constructor(
    router: Router<OnCallGeneration>,
    acknowledgements: Acknowledgements,
    registry: Registry,
    slices: TimeSlices,
    clock: Clock,
  ) {
    const registers = [registry];
    new Gauge({
      name: 'tocsin_acknowledgements',
      help: 'Number of active acknowledgements across all replicas.',
      registers,
      collect() {
        const nowMs = clock.now();
        let count = 0;
        for (const each of acknowledgements.all) if (isInEffect(each, nowMs)) count++;
        this.set(count);
      },
    });
    let scan: Promise<readonly Totals[]> | undefined;
    /** The two gauges are collected concurrently and share one scan. */
    const totals = (): Promise<readonly Totals[]> =>
      (scan ??= slices
        .run(unacknowledged(router.generation.dispatcher, acknowledgements, clock.now()))
        .finally(() => {
          scan = undefined;
        }));
    const gauge = (name: string, help: string, valueOf: (each: Totals) => number): void => {
      new Gauge({
        name,
        help,
        labelNames: ['critical'],
        registers,
        async collect() {
          for (const each of await totals()) this.set({ critical: each.critical }, valueOf(each));
        },
      });
    };
    gauge(
      'tocsin_alerts_unacknowledged',
      'Number of notified alerts that are neither acknowledged nor muted.',
      ({ alerts }) => alerts,
    );
    gauge(
      'tocsin_oldest_unacknowledged_alert_seconds',
      'How long the oldest unacknowledged alert has been firing, or 0 if there is none.',
      ({ oldestMs }) => oldestMs / 1000,
    );
  }
}

interface Totals {
  readonly critical: 'true' | 'false';
  readonly alerts: number;
  readonly oldestMs: number;
}

function* unacknowledged(
  dispatcher: Dispatcher,
  acknowledgements: Acknowledgements,
  nowMs: number,
): Steps<readonly Totals[]> {
  const critical = { alerts: 0, oldestMs: 0 };
  const other = { alerts: 0, oldestMs: 0 };
  const isShared = dispatcher.mayBeInSeveralGroups();
  // An alert in several groups counts once.
  const counted = new Set<LabelSet>();
  for (const group of dispatcher.groups()) {
    group.forEachFiring(nowMs, (alert, state) => {
      if (state !== 'active' || acknowledgements.of(alert, nowMs) !== undefined) return;
      if (isShared(alert.labels)) {
        if (counted.has(alert.labels)) return;
        counted.add(alert.labels);
      }
      const total = severityOf(alert.labels) === 'critical' ? critical : other;
      total.alerts++;
      total.oldestMs = Math.max(total.oldestMs, nowMs - firingSinceOf(alert));
    });
    yield;
  }
  return [
    { critical: 'true', ...critical },
    { critical: 'false', ...other },
  ];
}
