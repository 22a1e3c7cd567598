import { Injectable } from '@nestjs/common';
import { Registry } from '@prometheus-io/client';
import { Clock } from '../base/clock.ts';
import { TimeSlices } from '../base/time-slices.ts';
import { unacknowledgedMetrics } from '../on-call/acknowledgements/unacknowledged.metrics.ts';
import { Acknowledgements } from '../on-call/acknowledgements/acknowledgements.ts';
import { DispatchMetrics } from '../routing/dispatch/dispatch.metrics.ts';
import type { Dispatcher } from '../routing/dispatch/dispatcher.ts';
import { Router } from './router.ts';

/** Connects the gauges that count alerts on each scrape to the active dispatcher. */
@Injectable()
export class RoutingMetrics {
  constructor(
    router: Router,
    acknowledgements: Acknowledgements,
    metrics: DispatchMetrics,
    registry: Registry,
    slices: TimeSlices,
    clock: Clock,
  ) {
    const dispatcher = (): Dispatcher => router.generation.dispatcher;
    metrics.countAlertsBy(() => slices.run(dispatcher().alertCounts()));
    unacknowledgedMetrics(registry, { acknowledgements, dispatcher, clock, slices });
  }
}
