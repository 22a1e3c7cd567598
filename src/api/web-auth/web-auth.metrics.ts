import { Injectable } from '@nestjs/common';
import { Counter, Registry } from '@prometheus-io/client';
import type { EndpointOptions } from '../http/endpoint.ts';

const REASONS = [
  'unauthorized',
  'forbidden',
  'throttled',
  'rate_limit',
  'cross_site',
  'no_certificate',
] as const;

export type RejectionReason = (typeof REASONS)[number];

/** Counts requests that authentication or authorization rejects. */
@Injectable()
export class WebAuthMetrics {
  readonly #rejected: Counter<string>;
  readonly #rejectedSenders: Counter<string>;

  constructor(registry: Registry) {
    this.#rejected = new Counter({
      name: 'tocsin_web_refused_total',
      help: 'Total number of rejected requests, by reason: missing or invalid credentials, insufficient permissions, too many failed logins, the rate limit, a cross-origin request or a missing or invalid client certificate.',
      labelNames: ['reason'],
      registers: [registry],
    });
    for (const reason of REASONS) this.#rejected.inc({ reason }, 0);
    this.#rejectedSenders = new Counter({
      name: 'tocsin_web_refused_senders_total',
      help: 'Total number of rejected requests to routes of the sender role, such as posting alerts, and of connections with an invalid client certificate.',
      registers: [registry],
    });
  }

  /** `route` is undefined if the request matches none. */
  rejected(reason: RejectionReason, route: Pick<EndpointOptions, 'role'> | undefined): void {
    this.#rejected.inc({ reason });
    if (route?.role === 'sender' || route?.role === 'reloader') this.#rejectedSenders.inc();
  }
}
