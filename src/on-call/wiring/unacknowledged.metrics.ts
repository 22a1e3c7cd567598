import { Injectable } from '@nestjs/common';
import { Registry } from '@prometheus-io/client';
import { Clock } from '../../base/clock.ts';
import { TimeSlices } from '../../base/time-slices.ts';
import { Router } from '../../generation/router.ts';
import { Acknowledgements } from '../acknowledgements/acknowledgements.ts';
import { unacknowledgedMetrics } from '../acknowledgements/unacknowledged.metrics.ts';

/** Connects the gauges of unacknowledged alerts to the active dispatcher. */
@Injectable()
export class UnacknowledgedMetrics {
  constructor(
    router: Router,
    acknowledgements: Acknowledgements,
    registry: Registry,
    slices: TimeSlices,
    clock: Clock,
  ) {
    unacknowledgedMetrics(registry, {
      acknowledgements,
      dispatcher: () => router.generation.dispatcher,
      clock,
      slices,
    });
  }
}
