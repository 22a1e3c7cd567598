import { Injectable } from '@nestjs/common';
import { Registry } from '@prometheus-io/client';
import { Clock } from '../base/clock.ts';
import { type Steps, TimeSlices } from '../base/time-slices.ts';
import { AlertHasher } from '../labels/alert-hash.ts';
import { receiverHealthMetrics } from '../routing/dispatch/receiver-health.metrics.ts';
import { type IntegrationHealth, ReceiverHealth } from '../routing/dispatch/receiver-health.ts';
import { Router } from './router.ts';

/** Tracks which integrations are failing, across reloads. */
@Injectable()
export class ReceiverMonitor {
  readonly #health: ReceiverHealth;

  constructor(
    private readonly router: Router,
    { hash }: AlertHasher,
    registry: Registry,
    slices: TimeSlices,
    private readonly clock: Clock,
  ) {
    this.#health = new ReceiverHealth(hash);
    router.onFlush((flush, report) => this.#health.record(flush, report));
    receiverHealthMetrics(registry, this, slices);
  }

  /** The health of each integration that a route uses, in the order of the configuration. */
  *receiverHealth(): Steps<readonly IntegrationHealth[]> {
    const { dispatcher, integrations, onCall } = this.router.generation;
    const preview = onCall.preview.bind(onCall);
    return yield* this.#health.at(this.clock.now(), { dispatcher, integrations, preview });
  }
}
