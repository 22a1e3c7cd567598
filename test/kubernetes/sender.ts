import { MINUTE_MS } from '../../src/base/duration.ts';
import type { Namespace, Pod } from './namespace.ts';

const RESEND_SECONDS = 8;
/** As with Prometheus' default intervals. */
const VALIDITY_MS = 4 * MINUTE_MS;

export const INHIBITING = 'Inhibiting';

/**
 * Stands in for Prometheus: resends every firing alert to every pod. The inhibiting alert is in a rule group of its own,
 * and every pod gets it half an interval after the other alerts, which is the order that can cause a false page.
 */
export class Sender {
  readonly #namespace: Namespace;
  /** Start times by alert name. */
  readonly #firing = new Map<string, Date>();
  readonly #timer = setInterval(() => void this.#sendNextGroup(), (RESEND_SECONDS * 1000) / 2);
  /** The UIDs of the pods that have accepted the other alerts. */
  readonly #reached = new Set<string>();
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
    const isInhibitingTurn = (this.#isInhibitingTurn = !this.#isInhibitingTurn);
    const endsAt = new Date(Date.now() + VALIDITY_MS);
    const alerts = [...this.#firing]
      .filter(([alertname]) => (alertname === INHIBITING) === isInhibitingTurn)
      .map(([alertname, startsAt]) => ({ labels: { alertname }, startsAt, endsAt }));
    const send = async (pod: Pod): Promise<void> => {
      if (isInhibitingTurn && !this.#reached.has(pod.metadata.uid)) return;
      await this.#namespace.callApi(pod, 'alerts', alerts);
      this.#reached.add(pod.metadata.uid);
    };
    // Failures are expected while pods start and stop. The next resend is the retry.
    const pods = await this.#namespace.servers().catch(() => []);
    await Promise.allSettled(pods.map(send));
  }

  [Symbol.dispose](): void {
    clearInterval(this.#timer);
  }
}
