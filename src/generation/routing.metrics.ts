import { Injectable } from '@nestjs/common';
import { TimeSlices } from '../base/time-slices.ts';
import { DispatchMetrics } from '../routing/dispatch/dispatch.metrics.ts';
import { Router } from './router.ts';

/** Connects the gauges that count alerts on each scrape to the active dispatcher. */
@Injectable()
export class RoutingMetrics {
  constructor(router: Router, metrics: DispatchMetrics, slices: TimeSlices) {
    metrics.countAlertsBy(() => slices.run(router.generation.dispatcher.alertCounts()));
  }
}
