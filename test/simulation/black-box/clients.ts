import { EPOCH_MS } from '../engine/machine-clock.ts';
import type { SeededRandom } from '../engine/seeded-random.ts';
import type { ReplicaProcess } from '../replica/replica-process.ts';
import type { Replica } from '../replica/replica.ts';
import type { Testbed } from '../testbed.ts';
import { type PostedAlert, Prometheus } from '../world/prometheus.ts';
import { acknowledge, postToSource } from './api.ts';
import { escalationIntegrations, HEARTBEAT } from './configuration.ts';
import { type Answer, INCIDENT_ALERT_NAME } from './incidents.ts';
import { LoadBalancer } from './load-balancer.ts';
import { type AcknowledgementRequest, type Post, REQUEST_TIMEOUT_MS } from './observations.ts';
import type { BlackBoxPlan, SourceAlertSpec } from './plan.ts';
import type { Sender } from './senders.ts';

const RETRY_DELAY_MS = 1000;

type Handler<T> = (process: ReplicaProcess, request: { isAbandoned: boolean }) => Promise<T>;

/** Prometheus, the source and the on-call user. Records every request and its response. */
export class Clients {
  readonly posts: Post[] = [];
  readonly acknowledgements: AcknowledgementRequest[] = [];
  readonly #plan: BlackBoxPlan;
  readonly #testbed: Testbed;
  readonly #random: SeededRandom;
  readonly #balancer: LoadBalancer;

  constructor(plan: BlackBoxPlan, testbed: Testbed, random: SeededRandom) {
    this.#plan = plan;
    this.#testbed = testbed;
    this.#random = random;
    this.#balancer = new LoadBalancer(testbed.replicas);
  }

  start(): void {
    const { senders, sourceAlerts, features, heartbeatOutage, acknowledgeAtMs } = this.#plan;
    for (const sender of senders) this.#startPrometheus(sender, () => true);
    if (features.includes('heartbeats')) {
      const [fromMs, toMs] = heartbeatOutage;
      const heartbeat = { ...HEARTBEAT, severity: 'warning', firing: [[0, Infinity]] } as const;
      const sender = { name: 'p1', alerts: [heartbeat], skewMs: 0, reusesStartsAt: false };
      this.#startPrometheus(sender, (nowMs) => nowMs < fromMs || nowMs >= toMs);
    }
    for (const spec of sourceAlerts) void this.#runSource(spec);
    for (const atMs of acknowledgeAtMs)
      this.#testbed.schedule.at(atMs, () => void this.#acknowledgeOneGroup());
    for (const { id, atMs } of this.#plan.alertAcknowledgements)
      this.#testbed.schedule.at(atMs, () => void this.#acknowledge([[id]]));
    for (const answer of this.#plan.answers) void this.#answer(answer);
  }

  #startPrometheus(sender: Sender, isUp: (nowMs: number) => boolean) {
    const { schedule, replicas } = this.#testbed;
    const { features } = this.#plan;
    const settings = {
      ...this.#plan.settings,
      resendMs: sender.resendMs ?? this.#plan.settings.resendMs,
    };
    const zone = replicas.filter(({ number }) => sender.zone?.includes(number) ?? true);
    const post = (name: string, alerts: readonly PostedAlert[]): void => {
      if (!isUp(schedule.nowMs)) return;
      const targets = features.includes('balanced-prometheus') ? [this.#balancer.pick()] : zone;
      for (const replica of targets)
        if (replica !== undefined) void this.#postAlerts(name, replica, alerts);
    };
    const prometheus = new Prometheus(sender.name, schedule, settings, sender.alerts, post, sender);
    prometheus.start(this.#random.between(0, settings.evaluationMs));
  }

  /** Prometheus does not retry a failed request. */
  async #postAlerts(name: string, replica: Replica, alerts: readonly PostedAlert[]): Promise<void> {
    const body = JSON.stringify(alerts.map(({ json }) => json));
    const posts = alerts.map(({ id, firing, startsAtMs, endsAtMs }) =>
      this.#recordPost(
        { id, firing, startsAtMs, endsAtMs, sender: 'prometheus', senderName: name },
        replica,
      ),
    );
    await this.#send(name, replica, posts, async (process, request) => process.post(body, request));
  }

  /** Posts each change in order, and retries it until it gets a 200. */
  async #runSource(spec: SourceAlertSpec): Promise<void> {
    const { name, cluster, instance, severity, firing, refiresAfterMs } = spec;
    const { schedule } = this.#testbed;
    const labels = { alertname: name, cluster, instance, severity };
    const id = `${name}/${cluster}/${instance}`;
    let startsAt: string | undefined;
    for (const [i, atMs] of firing.flat().entries()) {
      const isFiring = i % 2 === 0;
      if (isFiring && i > 0 && refiresAfterMs !== undefined) {
        await this.#awaitResolution(id, atMs);
        await schedule.sleep(refiresAfterMs);
      } else {
        await schedule.sleep(atMs - schedule.nowMs);
      }
      if (isFiring && this.#plan.sourceSendsStartsAt)
        startsAt = new Date(EPOCH_MS + schedule.nowMs).toISOString();
      const body = JSON.stringify({
        alerts: [{ labels, status: isFiring ? 'firing' : 'resolved', startsAt }],
      });
      const alert = {
        id,
        firing: isFiring,
        endsAtMs: Infinity,
        sender: 'source',
        senderName: 'src',
      } as const;
      for (;;) {
        const replica = this.#balancer.pick();
        if (replica !== undefined) {
          const posts = [this.#recordPost(alert, replica)];
          const post: Handler<void> = (process, request) => postToSource(process, body, request);
          if (await this.#send('src', replica, posts, post)) break;
        }
        await schedule.sleep(RETRY_DELAY_MS);
      }
    }
  }

  async #awaitResolution(id: string, untilMs: number): Promise<void> {
    await this.#testbed.pager.next(
      'delivery',
      ({ integration, resolved }) => integration === 'team/0' && resolved.includes(id),
      untilMs,
    );
  }

  /** Acknowledges the alerts that a call lists, as a key press does. */
  async #answer({ cluster, level, delayMs }: Answer): Promise<void> {
    const { pager, schedule } = this.#testbed;
    const call = await pager.next(
      'delivery',
      ({ integration, firing }) =>
        integration === escalationIntegrations(this.#plan)[level] &&
        firing.some((id) => id.startsWith(`${INCIDENT_ALERT_NAME}/${cluster}/`)),
      this.#plan.calmFromMs,
    );
    if (call === undefined) return;
    await schedule.sleep(delayMs);
    await this.#acknowledge([call.firing]);
  }

  /** Acknowledges the firing alerts of a group's latest notification, as its link does. */
  async #acknowledgeOneGroup(): Promise<void> {
    const pages = this.#testbed.pager.attempts.filter(
      ({ integration, deliveredMs }) => integration === 'team/0' && deliveredMs !== undefined,
    );
    const latest = new Map(pages.map(({ groupKey, firing }) => [groupKey, firing]));
    await this.#acknowledge([...latest.values()].filter((firing) => firing.length > 0));
  }

  /** Acknowledges the alerts of one of the groups. */
  async #acknowledge(groups: readonly (readonly string[])[]): Promise<void> {
    const { schedule, timeline } = this.#testbed;
    const replica = this.#balancer.pick();
    if (groups.length === 0 || replica === undefined) return;
    const ids = this.#random.pick(groups);
    const request: AcknowledgementRequest = {
      ids,
      replica: replica.number,
      sentMs: schedule.nowMs,
      response: undefined,
    };
    this.acknowledgements.push(request);
    const response = await this.#request(replica, (process) =>
      acknowledge(process, ids, EPOCH_MS + request.sentMs),
    );
    if (response !== undefined) request.response = { atMs: schedule.nowMs, ids: response.body };
    const result = response === undefined ? 'no response' : `[${response.body.join(' ')}]`;
    timeline.add('user', 'acknowledges', `[${ids.join(' ')}] at ${replica.name}: ${result}`);
  }

  #recordPost(alert: Omit<Post, 'replica' | 'sentMs' | 'acceptedMs'>, replica: Replica): Post {
    const sentMs = this.#testbed.schedule.nowMs;
    const post = { ...alert, replica: replica.number, sentMs, acceptedMs: undefined };
    this.posts.push(post);
    return post;
  }

  /** Resolves with whether the alerts were accepted. */
  async #send(
    sender: string,
    replica: Replica,
    posts: readonly Post[],
    handle: Handler<void>,
  ): Promise<boolean> {
    const { schedule, timeline } = this.#testbed;
    const isAccepted = (await this.#request(replica, handle)) !== undefined;
    if (isAccepted) for (const post of posts) post.acceptedMs = schedule.nowMs;
    const ids = posts.map(({ id, firing }) => (firing ? id : `-${id}`)).join(' ');
    timeline.add(sender, isAccepted ? 'posted' : 'FAILED TO POST', `to ${replica.name}: ${ids}`);
    return isAccepted;
  }

  /** Resolves with undefined after a refused connection, an error or a timeout. A replica still handles a request that has timed out. */
  #request<T>(replica: Replica, handle: Handler<T>): Promise<{ readonly body: T } | undefined> {
    const { schedule, faults, timeline } = this.#testbed;
    const timeoutAtMs = schedule.nowMs + REQUEST_TIMEOUT_MS;
    return new Promise((resolve) => {
      schedule.after(REQUEST_TIMEOUT_MS, () => resolve(undefined));
      if (this.#random.chance(faults.postLossRate(replica.number))) return;
      schedule.after(this.#random.between(1, 40) + faults.backlogMs(replica.number), () => {
        const isListening = replica.receive((process) => {
          handle(process, { isAbandoned: schedule.nowMs > timeoutAtMs }).then(
            (body) => resolve({ body }),
            (error: unknown) => {
              timeline.add(replica.name, 'REJECTS A REQUEST', String(error));
              resolve(undefined);
            },
          );
        });
        if (!isListening) resolve(undefined);
      });
    });
  }
}
