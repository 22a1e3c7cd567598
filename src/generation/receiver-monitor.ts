import { Injectable } from '@nestjs/common';
import { Registry } from '@prometheus-io/client';
import { Clock } from '../base/clock.ts';
import { type Steps, TimeSlices } from '../base/time-slices.ts';
import { AlertHasher } from '../labels/alert-hash.ts';
import { receiverHealthMetrics } from '../routing/dispatch/receiver-health.metrics.ts';
import { type IntegrationHealth, ReceiverHealth } from '../routing/dispatch/receiver-health.ts';
import { ContactHealth } from './contact-health.ts';
import { Router } from './router.ts';

/** Tracks which integrations are failing, across reloads. */
@Injectable()
export class ReceiverMonitor {
  readonly #health: ReceiverHealth;

  constructor(
    private readonly router: Router,
    private readonly contacts: ContactHealth,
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
    const { dispatcher, integrations, onCall, pipeline } = this.router.generation;
    const preview = onCall.preview.bind(onCall);
    const all = yield* this.#health.at(this.clock.now(), {
      dispatcher,
      integrations,
      preview,
      pipeline,
    });
    return all.map((each) => this.#withContactFailure(each));
  }

  #withContactFailure(health: IntegrationHealth): IntegrationHealth {
    const { contact } = health.integration;
    const failure = contact === undefined ? undefined : this.contacts.reportedFailure(contact);
    if (failure === undefined) return health;
    const { failingSinceMs = Infinity, lastSuccessAtMs = Infinity, lastError } = health;
    return {
      ...health,
      failingSinceMs: Math.min(failingSinceMs, failure.sinceMs),
      // A call that the provider accepted and could not connect is no success.
      lastSuccessAtMs: lastSuccessAtMs < failure.sinceMs ? lastSuccessAtMs : undefined,
      lastError: (failingSinceMs < Infinity ? lastError : undefined) ?? failure.message,
    };
  }
}
