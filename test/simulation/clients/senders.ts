import { HEARTBEAT_ID } from '../configuration.ts';
import { EPOCH_MS } from '../engine/machine-clock.ts';
import { SeededRandom } from '../engine/seeded-random.ts';
import { containing, type Interval } from '../intervals.ts';
import type { Post } from '../observations.ts';
import {
  labelsOf,
  type Plan,
  restartsOf,
  type Sender,
  type SourceAlertSpec,
} from '../plan/plan.ts';
import type { Replica } from '../replica/replica.ts';
import type { Testbed } from '../testbed.ts';
import { type PostedAlert, Ruler } from '../world/ruler.ts';
import { postAlerts, postToSource } from './api.ts';
import { type Handler, LoadBalancer } from './load-balancer.ts';

const RETRY_DELAY_MS = 1000;

const HEARTBEAT_SENDER: Sender = {
  name: 'p1',
  alerts: [{ id: HEARTBEAT_ID, severity: 'warning', firing: [[0, Infinity]] }],
  resendMs: 20_000,
};

/** The rule evaluators and the source. Records every post and its response. */
export class Senders {
  readonly posts: Post[] = [];
  readonly #plan: Plan;
  readonly #testbed: Testbed;
  readonly #balancer: LoadBalancer;

  constructor(plan: Plan, testbed: Testbed) {
    this.#plan = plan;
    this.#testbed = testbed;
    this.#balancer = new LoadBalancer(testbed);
  }

  start(): void {
    const { senders, sourceAlerts, heartbeatOutages } = this.#plan;
    for (const sender of senders) this.#startRuler(sender, []);
    if (heartbeatOutages.length > 0) this.#startRuler(HEARTBEAT_SENDER, heartbeatOutages);
    for (const spec of sourceAlerts) void this.#runSource(spec);
  }

  /** A rule evaluator does not retry a failed request. */
  #startRuler(sender: Sender, outages: readonly Interval[]): void {
    const { schedule, replicas } = this.#testbed;
    const { seed, settings } = this.#plan;
    const zone = replicas.filter(({ number }) => sender.zone?.includes(number) ?? true);
    const post = (alerts: readonly PostedAlert[]): void => {
      if (containing(outages, schedule.nowMs) !== undefined) return;
      const body = JSON.stringify(alerts.map(({ json }) => json));
      const posts = alerts.map(({ id, firing, startsAtMs, endsAtMs }) => ({
        id,
        firing,
        startsAtMs,
        endsAtMs,
        sender: 'prometheus' as const,
        senderName: sender.name,
      }));
      for (const replica of settings.isBalanced ? [this.#balancer.pick(sender.name)] : zone)
        if (replica !== undefined)
          void this.#send(replica, posts, async (process, request) =>
            postAlerts(process, body, request),
          );
    };
    const ruler = new Ruler(sender, schedule, post);
    ruler.start(new SeededRandom(seed, sender.name).between(0, ruler.evaluationMs));
    for (const down of restartsOf(this.#plan, sender))
      schedule.at(down[0], () => ruler.restart(down));
  }

  /** Posts each change in order, and retries it until it gets a 200. */
  async #runSource(spec: SourceAlertSpec): Promise<void> {
    const { id, refiresAfterMs, sendsStartsAt } = spec;
    const { schedule } = this.#testbed;
    let startsAt: string | undefined;
    for (const [i, atMs] of spec.firing.flat().entries()) {
      const firing = i % 2 === 0;
      if (firing && i > 0 && refiresAfterMs !== undefined) {
        await this.#awaitResolution(id, atMs);
        await schedule.sleep(refiresAfterMs);
      } else {
        await schedule.sleep(atMs - schedule.nowMs);
      }
      if (firing && sendsStartsAt) startsAt = new Date(EPOCH_MS + schedule.nowMs).toISOString();
      const status = firing ? 'firing' : 'resolved';
      const body = JSON.stringify({ alerts: [{ labels: labelsOf(spec), status, startsAt }] });
      const post = { id, firing, endsAtMs: Infinity, sender: 'source', senderName: 'src' } as const;
      const handle: Handler<void> = (process, request) => postToSource(process, body, request);
      for (;;) {
        const replica = this.#balancer.pick(id);
        if (replica !== undefined && (await this.#send(replica, [post], handle))) break;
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

  /** Resolves with whether the alerts were accepted. */
  async #send(
    replica: Replica,
    alerts: readonly Omit<Post, 'replica' | 'sentMs'>[],
    handle: Handler<void>,
  ): Promise<boolean> {
    const posts = alerts.map((alert) => ({ ...alert, ...this.#balancer.requestTo(replica) }));
    this.posts.push(...posts);
    const isAccepted = (await this.#balancer.send(replica, posts, handle)) !== undefined;
    const ids = posts.map(({ id, firing }) => (firing ? id : `-${id}`)).join(' ');
    const action = isAccepted ? 'posted' : 'FAILED TO POST';
    this.#testbed.timeline.add(posts[0]?.senderName ?? '', action, `to ${replica.name}: ${ids}`);
    return isAccepted;
  }
}
