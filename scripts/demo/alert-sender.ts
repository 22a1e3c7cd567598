import { messageOf } from '../../src/base/errors.ts';
import type { PostedAlert } from '../../test/web/world.ts';
import { sendJson } from './api.ts';
import type { DemoCluster } from './demo-cluster.ts';

const RESEND_INTERVAL_MS = 60_000;

/** Sends each alert to every replica, as Prometheus does, and resends it so that `resolve_timeout` does not resolve it. */
export class AlertSender {
  readonly #cluster: DemoCluster;
  /** Keyed by labels. */
  readonly #firing = new Map<string, PostedAlert>();
  readonly #timer = setInterval(() => {
    this.send([...this.#firing.values()]).catch((error: unknown) =>
      console.error(`Failed to resend the alerts; retrying in a minute: ${messageOf(error)}`),
    );
  }, RESEND_INTERVAL_MS);

  constructor(cluster: DemoCluster) {
    this.#cluster = cluster;
  }

  /** An alert with `endsAt` is not resent. */
  async send(alerts: readonly PostedAlert[]): Promise<void> {
    for (const alert of alerts) {
      const key = JSON.stringify(alert.labels);
      if (alert.endsAt === undefined) this.#firing.set(key, alert);
      else this.#firing.delete(key);
    }
    await Promise.all(
      this.#cluster.running.map(({ url }) => sendJson('POST', `${url}/api/v2/alerts`, alerts)),
    );
  }

  [Symbol.dispose](): void {
    clearInterval(this.#timer);
  }
}
