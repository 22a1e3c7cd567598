import { Injectable } from '@nestjs/common';
import { Registry } from '@prometheus-io/client';
import { Clock } from '../base/clock.ts';
import { mapInSteps, type Steps, TimeSlices } from '../base/time-slices.ts';
import { nameOf } from '../notify/notifier.ts';
import { receiverHealthMetrics } from '../routing/dispatch/receiver-health.metrics.ts';
import {
  type IntegrationHealth,
  ReceiverHealth,
  type ReportedHealth,
} from '../routing/dispatch/receiver-health.ts';
import { ContactHealth } from '../receivers/contacts/contact-health.ts';
import { ReceiverTests } from './receiver-tests.ts';
import { Router } from './router.ts';

const UNUSED: Omit<ReportedHealth, 'integration'> = {
  failingSinceMs: undefined,
  lastSuccessAtMs: undefined,
  lastError: undefined,
  pausedUntilMs: undefined,
  undelivered: new Set(),
};

/** The outcomes of a webhook's events. The fields mean what they do in `IntegrationHealth`. */
export interface EventWebhookHealth {
  readonly receiver: string;
  readonly index: number;
  readonly failingSinceMs: number | undefined;
  readonly lastSuccessAtMs?: number | undefined;
  readonly lastError?: string | undefined;
  readonly lastErrorAtMs?: number | undefined;
}

/** Tracks which integrations are failing, across reloads. */
@Injectable()
export class ReceiverMonitor {
  readonly #health = new ReceiverHealth();
  #eventWebhooks: () => readonly EventWebhookHealth[] = () => [];

  constructor(
    private readonly router: Router,
    private readonly contacts: ContactHealth,
    private readonly tests: ReceiverTests,
    registry: Registry,
    slices: TimeSlices,
    private readonly clock: Clock,
  ) {
    router.onFlush((flush, report) => this.#health.record(flush, report, clock.now()));
    receiverHealthMetrics(registry, this, slices);
  }

  /** Events are sent by a layer above this one. */
  addEventWebhooks(health: () => readonly EventWebhookHealth[]): void {
    this.#eventWebhooks = health;
  }

  /** The health of each integration that a route uses, in the order of the configuration, and then of the other event webhooks. */
  *receiverHealth(): Steps<readonly ReportedHealth[]> {
    const all = yield* this.#health.at(this.clock.now(), this.router.generation);
    const routed = yield* mapInSteps(all, (each) => {
      const logged = this.#withLoggedSuccess(each);
      return this.#withTest(this.#withContactFailure(this.#withUnreportedCall(logged)));
    });
    const eventWebhooks = this.#eventWebhooks();
    if (eventWebhooks.length === 0) return routed;
    const byName = new Map<string, ReportedHealth>(
      routed.map((each) => [nameOf(each.integration), each]),
    );
    for (const { receiver, index, ...events } of eventWebhooks) {
      const integration = { receiver, name: 'webhook', index };
      const name = nameOf(integration);
      byName.set(name, withEvents(byName.get(name) ?? { ...UNUSED, integration }, events));
    }
    return [...byName.values()];
  }

  /** A test does not end a failure, because the alerts are undelivered until their retry. */
  #withTest(health: IntegrationHealth): IntegrationHealth {
    const { integration, failingSinceMs } = health;
    if (failingSinceMs === undefined) return health;
    const step = this.router.generation.stepOf(integration.receiver);
    const atMs = this.tests.succeededAtMs(integration, step) ?? -Infinity;
    return atMs >= failingSinceMs ? { ...health, testSucceededAtMs: atMs } : health;
  }

  /** The notification log survives a restart, and the failure of the replica that sent. */
  #withLoggedSuccess(health: IntegrationHealth): IntegrationHealth {
    const atMs = this.router.generation.pipeline.log.lastNotifiedAtMs(health.integration);
    return atMs > (health.lastSuccessAtMs ?? 0) ? { ...health, lastSuccessAtMs: atMs } : health;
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
      lastErrorAtMs: undefined,
      lastError: (failingSinceMs < Infinity ? lastError : undefined) ?? failure.message,
    };
  }
}

/** A current failure of notifications matters more than one of events, and that more than a past error. */
function withEvents(
  health: ReportedHealth,
  events: Omit<EventWebhookHealth, 'receiver' | 'index'>,
): ReportedHealth {
  const showsEvents =
    health.failingSinceMs === undefined &&
    (events.failingSinceMs !== undefined || health.lastError === undefined);
  const { failingSinceMs, lastError, lastErrorAtMs } = showsEvents ? events : health;
  const lastSuccessAtMs = health.lastSuccessAtMs ?? events.lastSuccessAtMs;
  return { ...health, failingSinceMs, lastError, lastErrorAtMs, lastSuccessAtMs };
}
