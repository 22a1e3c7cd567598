import { setTimeout as wait } from 'node:timers/promises';
import { HOUR_MS, MINUTE_MS } from '../../src/base/duration.ts';
import type { Namespace } from './namespace.ts';
import { INHIBITING, Sender } from './sender.ts';
import { notifications, startWebhook, WEBHOOK_URL } from './webhook.ts';

const INHIBITED = 'Inhibited';
const SILENCED = 'Silenced';
const NEW_ALERT_INTERVAL_MS = 10_000;
/** The StatefulSet controller can take twice `minReadySeconds` for each pod. */
const ROLLOUT_TIMEOUT_MS = 10 * MINUTE_MS;
/** Covers a resend, the settling of a cluster and the peer timeouts of three replicas. */
const CHECK_TIMEOUT_MS = 2 * MINUTE_MS;
const POLL_INTERVAL_MS = 2000;

export const CONFIG = `
route: { receiver: webhook, group_by: [alertname], group_wait: 1s, group_interval: 1m, repeat_interval: 12h }
inhibit_rules: [{ source_matchers: [alertname=${INHIBITING}], target_matchers: [alertname=${INHIBITED}] }]
receivers: [{ name: webhook, webhook_configs: [{ url: '${WEBHOOK_URL}' }] }]
`;

interface Status {
  readonly cluster: { readonly peers: readonly unknown[] };
}

interface Workload {
  readonly metadata: { readonly generation: number };
  readonly spec: { readonly replicas: number };
  /** Kubernetes omits counts of zero. */
  readonly status: {
    readonly observedGeneration?: number;
    readonly updatedReplicas?: number;
    readonly availableReplicas?: number;
  };
}

/**
 * Runs the steps of a scenario while alerts fire, and checks each step. It fails on a stuck rollout, a crashed container,
 * a lost page, a lost silence, a page for a muted alert, a false resolution, or a repeat for the long-firing alert.
 */
export class Trial {
  readonly #namespace: Namespace;
  readonly #log: (message: string) => void;
  readonly #sender: Sender;
  /** The alerts that have a silence, whose comment is the alert's name. */
  readonly #silenced: string[] = [];
  #newAlerts: NodeJS.Timeout | undefined;

  private constructor(namespace: Namespace, log: (message: string) => void) {
    this.#namespace = namespace;
    this.#log = log;
    this.#sender = new Sender(namespace);
  }

  static async start(
    namespace: Namespace,
    tocsinImage: string,
    log: (message: string) => void,
  ): Promise<Trial> {
    await startWebhook(namespace, tocsinImage);
    return new Trial(namespace, log);
  }

  /** Runs the first step, which creates the servers, and starts the alerts. */
  async install(title: string, action: () => Promise<void>): Promise<void> {
    this.#log(title);
    await action();
    await this.#expectOneCluster();
    this.#sender.fire(INHIBITING);
    await this.#expectPages();
    await this.#expectOnEveryPod('alerts', [INHIBITING]);
    this.#sender.fire(INHIBITED);
    this.#newAlerts = setInterval(() => this.#fireNewAlert(), NEW_ALERT_INTERVAL_MS);
  }

  async step(title: string, action: () => Promise<void>): Promise<void> {
    // Directly before the step, so that the silence is not yet in Alertmanager's periodic snapshot.
    await this.#fireSilencedAlert();
    this.#log(title);
    await action();
    await this.#expectOneCluster();
    this.#fireNewAlert();
    await this.#expectPages();
    await this.#expectOnEveryPod('silences', this.#silenced);
  }

  /** Waits until only updated pods remain, and they have been ready for `minReadySeconds`. `path` is `KINDs/NAME`. */
  async rollout(path: string): Promise<void> {
    await this.#untilSolved(ROLLOUT_TIMEOUT_MS, async () => {
      const json = await this.#namespace.request(path, undefined, 'apis/apps/v1');
      const { metadata, spec, status } = JSON.parse(json) as Workload;
      const { length } = await this.#namespace.servers();
      const counts = [length, status.updatedReplicas ?? 0, status.availableReplicas ?? 0];
      const isDone =
        status.observedGeneration === metadata.generation &&
        counts.every((count) => count === spec.replicas);
      return isDone ? undefined : `stuck rollout: ${JSON.stringify(status)}`;
    });
  }

  #fireNewAlert(): void {
    this.#sender.fire(`New${this.#sender.firing.length}`);
  }

  async #fireSilencedAlert(): Promise<void> {
    const alertname = `${SILENCED}${this.#silenced.length}`;
    const [pod] = await this.#namespace.servers();
    if (pod === undefined) throw new Error('no server is running');
    await this.#namespace.callApi(pod, 'silences', {
      matchers: [{ name: 'alertname', value: alertname, isRegex: false }],
      startsAt: new Date(),
      endsAt: new Date(Date.now() + HOUR_MS),
      createdBy: 'test',
      comment: alertname,
    });
    this.#silenced.push(alertname);
    await this.#expectOnEveryPod('silences', this.#silenced);
    this.#sender.fire(alertname);
  }

  async #expectOneCluster(): Promise<void> {
    await this.#untilSolved(CHECK_TIMEOUT_MS, async () => {
      const pods = await this.#namespace.servers();
      if (pods.length === 1) return undefined;
      for (const pod of pods) {
        const { cluster } = JSON.parse(await this.#namespace.callApi(pod, 'status')) as Status;
        if (cluster.peers.length !== pods.length) return `missing peers on ${pod.metadata.name}`;
      }
      return undefined;
    });
  }

  /** Expects that every server lists an alert, or a silence, for each of the alert names. */
  async #expectOnEveryPod(list: 'alerts' | 'silences', names: readonly string[]): Promise<void> {
    await this.#untilSolved(CHECK_TIMEOUT_MS, async () => {
      for (const pod of await this.#namespace.servers()) {
        const json = await this.#namespace.callApi(pod, list);
        const lost = names.filter((name) => !json.includes(`"${name}"`));
        if (lost.length > 0) return `lost ${list} on ${pod.metadata.name}: ${lost.join(', ')}`;
      }
      return undefined;
    });
  }

  async #expectPages(): Promise<void> {
    const expected = this.#sender.firing.filter((name) => !this.#isMuted(name));
    await this.#untilSolved(CHECK_TIMEOUT_MS, async () => {
      const paged = (await notifications(this.#namespace)).map(({ alertname }) => alertname);
      const lost = expected.filter((name) => !paged.includes(name));
      return lost.length === 0 ? undefined : `lost pages: ${lost.join(', ')}`;
    });
  }

  #isMuted(alertname: string): boolean {
    return alertname === INHIBITED || this.#silenced.includes(alertname);
  }

  /** Polls until `findProblem` returns nothing. Throws its last problem at the timeout, and a violation immediately. */
  async #untilSolved(
    timeoutMs: number,
    findProblem: () => Promise<string | undefined>,
  ): Promise<void> {
    const deadlineMs = performance.now() + timeoutMs;
    for (;;) {
      const problem = await findProblem();
      const violations = await this.#violations();
      if (violations.length > 0) throw new Error(violations.join('; '));
      if (problem === undefined) return;
      if (performance.now() > deadlineMs) throw new Error(problem);
      await wait(POLL_INTERVAL_MS);
    }
  }

  /** The failures that waiting cannot undo. */
  async #violations(): Promise<readonly string[]> {
    const violations = new Set<string>();
    const sent = await notifications(this.#namespace);
    for (const { status, alertname } of sent) {
      if (this.#isMuted(alertname)) violations.add(`muted alert paged: ${alertname}`);
      if (status === 'resolved') violations.add(`false resolution: ${alertname}`);
    }
    // Other alerts may be paged twice, if they start while a server is being replaced.
    if (sent.filter(({ alertname }) => alertname === INHIBITING).length > 1)
      violations.add(`long-firing alert paged again: ${INHIBITING}`);
    for (const { metadata, status } of await this.#namespace.servers())
      if (status.containerStatuses?.some(({ restartCount }) => restartCount > 0) === true)
        violations.add(`container crashed: ${metadata.name}`);
    return [...violations];
  }

  [Symbol.dispose](): void {
    clearInterval(this.#newAlerts);
    this.#sender[Symbol.dispose]();
  }
}
