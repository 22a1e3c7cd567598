import { describe, expect, it } from '@jest/globals';
import { type ClusterReplica, TestCluster } from '../../app/testing/test-cluster.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../base/duration.ts';
import { heapShareBytes } from '../../base/memory/heap-shares.ts';
import { TRANSPORTS } from '../../cluster/link/testing/test-network.ts';
import { loadConfig } from '../../config/load.ts';
import { Router } from '../../generation/router.ts';
import type { Notifier, SendResult } from '../../notify/notifier.ts';
import { isEvent, type WebhookEvent } from '../../receivers/webhook-event.ts';
import { Acknowledgements } from '../acknowledgements/acknowledgements.ts';
import { EventQueue } from '../messages/events/event-queue.ts';
import { Overrides } from '../schedules/overrides.ts';

const MAIN = `
route: { receiver: pager, group_by: [alertname], group_wait: 1s }
receivers:
  - { name: pager, webhook_configs: [{ url: 'http://pager.test/' }] }
  - { name: sync, webhook_configs: [{ url: 'http://sync.test/' }] }
  - { name: alice }
  - { name: bob }
  - { name: carol }`;
const ACKNOWLEDGEMENTS = '{ receiver: sync, types: [acknowledged, unacknowledged] }';
const ON_CALL = '{ receiver: sync, types: [on_call_changed], schedules: [ops] }';
const DOWN: SendResult = { kind: 'failed', retry: true, reason: 'serverError', message: '503' };

/** Alice is on call for the first hour, and then Bob. */
function extensionsOf(subscriptions: string, nowMs: number): string {
  const start = new Date(nowMs - 23 * HOUR_MS).toISOString().slice(0, 16);
  const rotations = `[{ start: '${start}', every: 1d, members: [alice, bob, carol] }]`;
  const schedules = ['ops', 'db'].map(
    (name) => `{ name: ${name}, location: UTC, rotations: ${rotations} }`,
  );
  return `schedules: [${schedules.join()}]\nevent_webhooks: [${subscriptions}]`;
}

class Lab {
  readonly cluster: TestCluster;
  readonly attempts: WebhookEvent[] = [];
  readonly received: (WebhookEvent & { readonly receiver: string })[] = [];
  readonly pagedAtMs: number[] = [];
  respond: (event: WebhookEvent) => SendResult | undefined = () => undefined;
  responseMs = 200;
  readonly #extensions: string;

  constructor(subscriptions: string, transport: (typeof TRANSPORTS)[number] = 'gossip') {
    this.cluster = new TestCluster(transport);
    this.#extensions = extensionsOf(subscriptions, this.cluster.nowMs);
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
    const schedule = app.get(Router).generation.onCall.roster.schedules.get('ops');
    if (schedule === undefined) throw new Error('expected the schedule');
    const period = { startsAtMs: clock.now(), endsAtMs: clock.now() + forMs };
    const draft = { id: 'cover', member, ...period, createdBy: member, comment: '' };
    await this.complete(app.get(Overrides).put(schedule, draft));
  }

  get members(): readonly string[] {
    return this.received.map(({ previous = 'nobody', member }) => `${previous} > ${member}`);
  }
}

describe.each(TRANSPORTS)('three replicas with %s and different clocks', (transport) => {
  it('send an acknowledgement, a takeover and a withdrawal once, in order', async () => {
    const lab = new Lab(ACKNOWLEDGEMENTS, transport);
    const [a, b, c] = await lab.startThree();
    const id = await lab.acknowledge(a, 'DiskFull', 25);
    await lab.cluster.advance(1000);
    const takeover = {
      by: 'bob',
      via: 'api',
      comment: '',
      takeOver: true,
      forMs: undefined,
    } as const;
    await lab.complete(b.parts.app.get(Acknowledgements).update(id, takeover, b.parts.clock.now()));
    await lab.cluster.advance(1000);
    await lab.complete(c.parts.app.get(Acknowledgements).withdraw(id, c.parts.clock.now()));
    await lab.cluster.advance(5 * MINUTE_MS);
    const common = { receiver: 'sync', acknowledgement: id, truncatedAlerts: 5 };
    expect(lab.received).toMatchObject([
      { ...common, type: 'acknowledged', by: '李雷', comment: 'on it', until: expect.any(String) },
      { ...common, type: 'acknowledged', by: 'bob', previous: '李雷' },
      { ...common, type: 'unacknowledged', previous: 'bob' },
    ]);
    expect(lab.received[0]?.alerts?.[19]).toMatchObject({ labels: { alertname: 'DiskFull' } });
    expect(new Set(lab.received.map((each) => each.id)).size).toBe(3);
  });

  it('send each change of the person on call once, also when a cover begins and ends', async () => {
    const lab = new Lab(ON_CALL, transport);
    const [a, , c] = await lab.startThree();
    await lab.cover(c, 'carol', 10 * MINUTE_MS);
    await lab.cluster.advance(15 * MINUTE_MS);
    await lab.kill(a);
    await lab.cluster.advance(50 * MINUTE_MS);
    expect(lab.members).toEqual([
      'nobody > alice',
      'alice > carol',
      'carol > alice',
      'alice > bob',
    ]);
  });

  it('deliver the event of a replica that has died, with the same ID', async () => {
    const lab = new Lab(ACKNOWLEDGEMENTS, transport);
    const [, b] = await lab.startThree();
    lab.respond = () => DOWN;
    await lab.acknowledge(b, 'DiskFull');
    await lab.cluster.advance(200);
    await lab.kill(b);
    await lab.cluster.advance(3 * MINUTE_MS);
    lab.respond = () => undefined;
    await lab.cluster.advance(3 * MINUTE_MS);
    expect(lab.received).toMatchObject([{ type: 'acknowledged' }]);
    expect(new Set(lab.attempts.map(({ id }) => id)).size).toBe(1);
  });
});

it('sends a backlog of 200 events once, and as fast as the webhook responds', async () => {
  const lab = new Lab(ACKNOWLEDGEMENTS);
  const [a] = await lab.startThree();
  for (let i = 0; i < 200; i++) await lab.acknowledge(a, `Alert${i}`);
  await lab.cluster.advance(MINUTE_MS);
  expect(lab.received).toHaveLength(200);
  await lab.cluster.advance(MINUTE_MS);
  expect(lab.attempts).toHaveLength(200);
});

describe('one server', () => {
  it('sends what was pending at a crash, and the change that it has missed, in order', async () => {
    const lab = new Lab(ON_CALL);
    const first = await lab.start('a');
    await lab.cluster.advance(MINUTE_MS);
    lab.respond = () => DOWN;
    await lab.cover(first, 'carol', 30 * MINUTE_MS);
    await lab.cluster.advance(MINUTE_MS);
    await lab.kill(first);
    lab.respond = () => undefined;
    lab.cluster.skip(2 * HOUR_MS);
    await lab.start('a', first);
    await lab.cluster.advance(2 * MINUTE_MS);
    expect(lab.members).toEqual(['nobody > alice', 'alice > carol', 'carol > bob']);
  });

  it.each([
    ['retries a lost response', { ...DOWN, isOutcomeUnknown: true } as const, 3],
    ['does not retry a rejection', { ...DOWN, retry: false }, 1],
  ])('%s, and sends other events meanwhile', async (_, failure, attempts) => {
    const lab = new Lab(ACKNOWLEDGEMENTS);
    const server = await lab.start('a');
    await lab.cluster.advance(MINUTE_MS);
    const failing = await lab.acknowledge(server, 'A');
    lab.respond = ({ acknowledgement }) => (acknowledgement === failing ? failure : undefined);
    const other = await lab.acknowledge(server, 'B');
    await lab.cluster.advance(2.5 * MINUTE_MS);
    expect(lab.received).toMatchObject([{ acknowledgement: other }]);
    expect(lab.attempts).toHaveLength(attempts + 1);
  });

  it('drops an event after 24 hours', async () => {
    const lab = new Lab(ACKNOWLEDGEMENTS);
    lab.respond = () => DOWN;
    await lab.acknowledge(await lab.start('a'), 'A');
    await lab.cluster.advance(MINUTE_MS);
    lab.cluster.skip(DAY_MS);
    lab.respond = () => undefined;
    await lab.cluster.advance(2 * MINUTE_MS);
    expect([lab.attempts.length > 0, lab.received]).toEqual([true, []]);
  });

  it('drops the oldest events of the longest backlog when their heap share is full', async () => {
    const lab = new Lab(ACKNOWLEDGEMENTS + ', { receiver: pager, types: [acknowledged] }');
    const queue = (await lab.start('a')).parts.app.get(EventQueue);
    const comment = 'x'.repeat(heapShareBytes('webhookEvents') / 15.5);
    for (const [i, receiver] of ['pager', ...Array<string>(16).fill('sync')].entries()) {
      const fields = { type: 'acknowledged', by: `${i}`, comment } as const;
      queue.add({ identity: [i], subject: 's', atMs: lab.cluster.nowMs + i, fields }, [
        { receiver },
      ]);
    }
    await lab.cluster.advance(MINUTE_MS);
    const lost = Array.from({ length: 17 }, (_, i) => `${i}`).filter(
      (i) => !lab.received.some(({ by }) => by === i),
    );
    expect(lost).toEqual(['1', '2']);
  });

  it('does not send a change of the person on call after a later one', async () => {
    const lab = new Lab(ON_CALL);
    const queue = (await lab.start('a')).parts.app.get(EventQueue);
    const atMs = lab.cluster.nowMs - 1;
    await lab.cluster.advance(MINUTE_MS);
    const fields = { type: 'on_call_changed', schedule: 'ops', member: 'carol' } as const;
    queue.add({ identity: ['from a partition'], subject: 'schedule ops', atMs, fields });
    await lab.cluster.advance(MINUTE_MS);
    expect(lab.members).toEqual(['nobody > alice']);
  });

  it('pages on time while an event to the same webhook has no response', async () => {
    const lab = new Lab('{ receiver: pager, types: [on_call_changed] }');
    lab.responseMs = HOUR_MS;
    const server = await lab.start('a');
    await lab.cluster.advance(MINUTE_MS);
    const { nowMs } = lab.cluster;
    server.post({ labels: { alertname: 'A' }, startsAtMs: nowMs, endsAtMs: nowMs + HOUR_MS });
    await lab.cluster.advance(MINUTE_MS);
    expect([lab.attempts.length, lab.pagedAtMs]).toEqual([1, [nowMs + 1000]]);
  });

  it('omits labels that would not fit into a record', async () => {
    const lab = new Lab(ACKNOWLEDGEMENTS);
    await lab.acknowledge(await lab.start('a'), 'x'.repeat(5000));
    await lab.cluster.advance(MINUTE_MS);
    expect(lab.received[0]?.alerts).toEqual([{ fingerprint: expect.any(String), labels: {} }]);
  });

  it('sends nothing to a webhook that has not opted in', async () => {
    const lab = new Lab('');
    await lab.acknowledge(await lab.start('a'), 'A');
    await lab.cluster.advance(2 * MINUTE_MS);
    expect(lab.attempts).toEqual([]);
  });
});

it.each([
  ['{ receiver: sync }', 'missing required field "types"'],
  ['{ receiver: sync, types: [resolved] }', 'invalid type "resolved"'],
  ['{ receiver: alice, types: [acknowledged] }', 'expected one with webhook_configs'],
  ['{ receiver: sync, types: [on_call_changed], schedules: [x] }', 'undefined schedule "x"'],
  ['{ receiver: sync, types: [acknowledged], schedules: [ops] }', 'invalid schedules'],
])('rejects the subscription %s', (subscription, message) => {
  const extensions = { file: 'extensions.yml', text: extensionsOf(subscription, Date.now()) };
  expect(() => loadConfig({ text: MAIN, file: 'main.yml', mode: 'fallback', extensions })).toThrow(
    message,
  );
});
