import { MINUTE_MS } from '../../src/base/duration.ts';
import type { Namespace } from './namespace.ts';

const RESEND_SECONDS = 8;
/** The migration guide's `--dispatch.start-delay` for this sender. */
export const START_DELAY_SECONDS = RESEND_SECONDS + 15;
/** As with Prometheus' default intervals. */
const VALIDITY_MS = 4 * MINUTE_MS;

export const INHIBITING = 'Inhibiting';

/**
 * Stands in for Prometheus: resends every firing alert to every pod. The inhibiting alert is in a rule group of its own,
 * so a new pod gets it half an interval before or after the other alerts.
 */
export class Sender {
  readonly #namespace: Namespace;
  /** Start times by alert name. */
  readonly #firing = new Map<string, Date>();
  readonly #timer = setInterval(() => void this.#sendNextGroup(), (RESEND_SECONDS * 1000) / 2);
  #isInhibitingTurn = false;

  constructor(namespace: Namespace) {
    this.#namespace = namespace;
  }

  get firing(): readonly string[] {
    return [...this.#firing.keys()];
  }

  /** Starts an alert that never resolves. */
  fire(alertname: string): void {
    this.#firing.set(alertname, new Date());
  }

  async #sendNextGroup(): Promise<void> {
    this.#isInhibitingTurn = !this.#isInhibitingTurn;
    const endsAt = new Date(Date.now() + VALIDITY_MS);
    const alerts = [...this.#firing]
      .filter(([alertname]) => (alertname === INHIBITING) === this.#isInhibitingTurn)
      .map(([alertname, startsAt]) => ({ labels: { alertname }, startsAt, endsAt }));
    // Failures are expected while pods start and stop. The next resend is the retry.
    const pods = await this.#namespace.servers().catch(() => []);
    await Promise.allSettled(pods.map((pod) => this.#namespace.callApi(pod, 'alerts', alerts)));
  }

  [Symbol.dispose](): void {
    clearInterval(this.#timer);
  }
}
