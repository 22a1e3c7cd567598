import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../base/duration.ts';
import type { TRANSPORTS } from '../../cluster/link/testing/test-network.ts';
import { Router } from '../../generation/router.ts';
import type { Notifier, SendResult } from '../../notify/notifier.ts';
import { Acknowledgements } from '../../on-call/acknowledgements/acknowledgements.ts';
import { Overrides } from '../../on-call/schedules/overrides.ts';
import { isEvent, type WebhookEvent } from '../../receivers/webhook-event.ts';
import { type ClusterReplica, TestCluster } from './test-cluster.ts';
import type { OnCallGeneration } from '../../on-call/readers/on-call-generation.ts';

export const MAIN = `
route: { receiver: pager, group_by: [alertname], group_wait: 1s }
receivers:
  - { name: pager, webhook_configs: [{ url: 'http://pager.test/' }] }
  - { name: sync, webhook_configs: [{ url: 'http://sync.test/' }] }
  - { name: alice }
  - { name: bob }
  - { name: carol }`;
export const ACKNOWLEDGEMENTS = '{ receiver: sync, types: [acknowledged, unacknowledged] }';
export const ON_CALL = '{ receiver: sync, types: [on_call_changed], schedules: [ops] }';
export const DOWN: SendResult = {
  kind: 'failed',
  retry: true,
  reason: 'serverError',
  message: '503',
};

export const SCHEDULES = ['a', 'b', 'c', 'd', 'e', 'db', 'ops'];

/** Alice is on call for the first hour, and then Bob. */
export function extensionsOf(subscriptions: string, nowMs: number, shiftDays = 1): string {
  const start = new Date(nowMs + HOUR_MS - shiftDays * DAY_MS).toISOString().slice(0, 16);
  const rotations = `[{ start: '${start}', every: ${shiftDays}d, members: [alice, bob, carol] }]`;
  const schedules = SCHEDULES.map(
    (name) => `{ name: ${name}, location: UTC, rotations: ${rotations} }`,
  );
  return `schedules: [${schedules.join()}]\nevent_webhooks: [${subscriptions}]`;
}

/** Replicas on virtual time, whose webhooks record their events. */
export class EventLab {
  readonly cluster: TestCluster;
  readonly attempts: WebhookEvent[] = [];
  readonly received: (WebhookEvent & { readonly receiver: string })[] = [];
  readonly pagedAtMs: number[] = [];
  respond: (event: WebhookEvent) => SendResult | undefined = () => undefined;
  responseMs = 200;
  readonly #extensions: string;

  constructor(
    subscriptions: string,
    transport: (typeof TRANSPORTS)[number] = 'gossip',
    shiftDays = 1,
  ) {
    this.cluster = new TestCluster(transport);
    this.#extensions = extensionsOf(subscriptions, this.cluster.nowMs, shiftDays);
  }

  start(name: string, previous?: ClusterReplica, skewMs = 0): Promise<ClusterReplica> {
    const notify: Notifier['notify'] = async (notification) => {
      if (!isEvent(notification)) {
        this.pagedAtMs.push(this.cluster.nowMs);
        return { kind: 'sent' };
      }
      const { event, receiver } = notification;
      const result = this.respond(event) ?? { kind: 'sent' };
      this.attempts.push(event);
      if (result.kind === 'sent') this.received.push({ ...event, receiver });
      await new Promise<void>((done) => this.cluster.network.clock.after(this.responseMs, done));
      return result;
    };
    const files = { main: MAIN, extensions: this.#extensions };
    const disk = previous && { disk: previous.parts.disk };
    return this.cluster.start(name, { files, notifier: { notify }, skewMs, ...disk });
  }

  async startThree(): Promise<[ClusterReplica, ClusterReplica, ClusterReplica]> {
    const [a, b] = [await this.start('a'), await this.start('b', undefined, 8000)];
    const c = await this.start('c', undefined, -8000);
    await this.cluster.advance(MINUTE_MS);
    return [a, b, c];
  }

  async kill(...replicas: readonly ClusterReplica[]): Promise<void> {
    await this.complete(Promise.all(replicas.map((each) => each.kill())));
  }

  complete<T>(work: Promise<T>): Promise<T> {
    return this.cluster.network.clock.complete(work);
  }

  async acknowledge(replica: ClusterReplica, alertname: string, count = 1): Promise<string> {
    const { app, clock } = replica.parts;
    for (let i = 0; i < count; i++)
      replica.post({
        labels: { alertname, i: `${i}` },
        startsAtMs: clock.now(),
        endsAtMs: clock.now() + HOUR_MS,
      });
    const alerts = replica.firing.filter(({ labels }) => labels.get('alertname') === alertname);
    const request = { alerts, by: '李雷', via: 'api', comment: 'on it', forMs: HOUR_MS } as const;
    return (await this.complete(app.get(Acknowledgements).add(request, clock.now())))?.id ?? '';
  }

  async cover(
    { parts: { app, clock } }: ClusterReplica,
    member: string,
    forMs: number,
  ): Promise<void> {
    const schedule = app
      .get<Router<OnCallGeneration>>(Router)
      .generation.onCall.roster.schedules.get('ops');
    if (schedule === undefined) throw new Error('expected the schedule');
    const period = { startsAtMs: clock.now(), endsAtMs: clock.now() + forMs };
    const draft = { id: 'cover', member, ...period, createdBy: member, comment: '' };
    await this.complete(app.get(Overrides).put(schedule, draft));
  }

  get members(): readonly string[] {
    return this.received.map(({ previous = 'nobody', member }) => `${previous} > ${member}`);
  }
}
