import { Injectable } from '@nestjs/common';
import { Registry } from '@prometheus-io/client';
import { Clock } from '../base/clock.ts';
import { type Steps, TimeSlices } from '../base/time-slices.ts';
import { receiverHealthMetrics } from '../routing/dispatch/receiver-health.metrics.ts';
import { type IntegrationHealth, ReceiverHealth } from '../routing/dispatch/receiver-health.ts';
import { ContactHealth } from '../receivers/contacts/contact-health.ts';
import { Router } from './router.ts';

/** Tracks which integrations are failing, across reloads. */
@Injectable()
export class ReceiverMonitor {
  readonly #health = new ReceiverHealth();

  constructor(
    private readonly router: Router,
    private readonly contacts: ContactHealth,
    registry: Registry,
    slices: TimeSlices,
    private readonly clock: Clock,
  ) {
    router.onFlush((flush, report) => this.#health.record(flush, report));
    receiverHealthMetrics(registry, { receiverHealth: () => this.#healthForMetrics() }, slices);
  }

  /** The health of each integration that a route uses, in the order of the configuration. */
  *receiverHealth(): Steps<readonly IntegrationHealth[]> {
    const { generation } = this.router;
    const all: IntegrationHealth[] = [];
    for (const each of yield* this.#health.at(this.clock.now(), generation)) {
      // The log survives a restart, and the failure of the replica that sent.
      const loggedAtMs = generation.pipeline.log.lastNotifiedAtMs(each.integration);
      const isLater = loggedAtMs > (each.lastSuccessAtMs ?? 0);
      all.push(isLater ? { ...each, lastSuccessAtMs: loggedAtMs } : each);
      yield;
    }
    return all.map((each) => this.#withContactFailure(this.#withUnreportedCall(each)));
  }

  /** Metrics only report failures, so a scrape does not search the notification log for the last success. */
  *#healthForMetrics(): Steps<readonly IntegrationHealth[]> {
    const all = yield* this.#health.at(this.clock.now(), this.router.generation);
    return all.map((each) => this.#withContactFailure(each));
  }

  #withUnreportedCall(health: IntegrationHealth): IntegrationHealth {
    const { contact } = health.integration;
    const call = contact === undefined ? undefined : this.contacts.unreportedCall(contact);
    return call === undefined ? health : { ...health, unreportedCallAtMs: call.atMs };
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
