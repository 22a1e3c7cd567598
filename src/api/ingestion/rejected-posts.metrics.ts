import { Counter, type Registry } from '@prometheus-io/client';

const REASONS = ['path', 'api_version', 'content_type', 'body'] as const;

export type RejectedPostReason = (typeof REASONS)[number];

export class RejectedPostsMetrics {
  readonly #rejected: Counter<string>;

  constructor(registry: Registry) {
    this.#rejected = new Counter({
      name: 'tocsin_alert_posts_rejected_total',
      help: 'Total number of requests that post alerts and were rejected as a whole, by reason: a wrong path prefix, API version, content type or body.',
      labelNames: ['reason'],
      registers: [registry],
    });
    for (const reason of REASONS) this.#rejected.inc({ reason }, 0);
  }

  rejected(reason: RejectedPostReason): void {
    this.#rejected.inc({ reason });
  }
}
