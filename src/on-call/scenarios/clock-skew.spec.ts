import { describe, expect, it } from '@jest/globals';
import { zabbix } from '../../alerts/sources/testing/messages.ts';
import { type ClusterReplica, TestCluster } from '../../app/testing/test-cluster.ts';
import { Acknowledgements } from '../acknowledgements/acknowledgements.ts';
import { EscalationRequests } from '../escalation/escalation-requests.ts';

const MINUTE = 60_000;
const PROBLEM = zabbix({ event_id: '9', event_name: 'Disk' });
const FILES = {
  main: `
route: { receiver: chat, group_by: [alertname], group_wait: 5s, group_interval: 10s }
receivers:
  - { name: chat, webhook_configs: [{ url: 'http://127.0.0.1/' }] }
  - { name: phone, webhook_configs: [{ url: 'http://127.0.0.1/' }] }`,
  extensions:
    'receivers: [{ name: chat, follow_ups: [{ unless: acknowledged, after: 40s, receiver: phone }] }]',
};
const TEAM_FILES = {
  main: `
route: { receiver: ops, group_wait: 5s, routes: [{ receiver: db, matchers: [team=db] }] }
receivers:
  - { name: ops, webhook_configs: [{ url: 'http://127.0.0.1/' }] }
  - { name: db, webhook_configs: [{ url: 'http://127.0.0.1/' }] }`,
  extensions: `
people: [{ name: alice }, { name: bob }, { name: dave }]
contact_methods: [{ name: push, webhook_configs: [{ url: 'http://127.0.0.1/' }] }]
receivers:
  - { name: ops, escalation: { steps: [{ by: push, to: alice }, { after: 2m, by: push, to: bob }] } }
  - { name: db, escalation: { steps: [{ by: push, to: dave }] } }`,
};

let cluster: TestCluster;
let a: ClusterReplica;
let b: ClusterReplica;

const paged = (): string[] => cluster.pages.map(({ receiver }) => receiver);
const storeOf = ({ parts }: ClusterReplica): Acknowledgements => parts.app.get(Acknowledgements);

async function post(body: unknown): Promise<void> {
  await Promise.all([a.postToSource('zabbix', body), cluster.advance(15_000)]);
}

/** An alert is acknowledged on `a`, whose clock is right. Returns the acknowledgement's ID. */
async function startAcknowledged(skewMs: number, forMs = 0): Promise<string> {
  cluster = new TestCluster('gossip', FILES);
  a = await cluster.start('a');
  b = await cluster.start('b', { skewMs });
  await cluster.advance(15_000);
  await post(PROBLEM);
  const request = { alerts: a.firing, by: 'ann', via: 'api', comment: '', forMs } as const;
  const [added] = await Promise.all([
    storeOf(a).add(request, cluster.nowMs),
    cluster.advance(1000),
  ]);
  return added?.id ?? '';
}

describe.each([2 * MINUTE, -2 * MINUTE])('with a replica whose clock is off by %d ms', (skewMs) => {
  it.each(['a', 'b'])(
    'each step is notified once and on time if the clock of %s is right',
    async (name) => {
      cluster = new TestCluster('gossip', FILES);
      a = await cluster.start('a', { skewMs: name === 'a' ? 0 : skewMs });
      b = await cluster.start('b', { skewMs: name === 'a' ? skewMs : 0 });
      await cluster.advance(15_000);
      await post(PROBLEM);
      await cluster.advance(3 * MINUTE);
      const [first, second] = cluster.pages.map(({ atMs }) => atMs);
      expect(paged()).toEqual(['chat', 'phone']);
      expect(Number(second) - Number(first)).toBeCloseTo(40_000, -3);
    },
  );

  it('an acknowledgement stops the escalation for as long as requested', async () => {
    await startAcknowledged(skewMs, 90_000);
    await cluster.advance(85_000);
    expect(paged()).toEqual(['chat']);
    await cluster.advance(10_000);
    const covered = [a, b].map((each) =>
      each.firing.map((alert) => storeOf(each).of(alert, each.parts.clock.now()) !== undefined),
    );
    expect(covered).toEqual([[false], [false]]);
  });

  it('an acknowledgement covers its firing, and no later one, after that replica restarts', async () => {
    await startAcknowledged(skewMs);
    await b.kill();
    b = await cluster.start('b', { skewMs, disk: b.parts.disk });
    await cluster.advance(MINUTE);
    expect(paged()).toEqual(['chat']);

    await post({ ...PROBLEM, event_value: '0' });
    await post({ ...PROBLEM, event_id: '10' });
    await a.kill();
    await cluster.advance(MINUTE);
    expect(paged()).toEqual(['chat', 'chat', 'phone']);
  });

  it("a reassignment stops the own team's steps on both, until it returns", async () => {
    cluster = new TestCluster('gossip', TEAM_FILES);
    a = await cluster.start('a');
    b = await cluster.start('b', { skewMs });
    await cluster.advance(15_000);
    await post(PROBLEM);
    const alerts = a.firing.map((alert) => ({ alert, isHome: false }));
    const details = { digest: '', by: 'alice', target: 'team:db', note: '' };
    const reassigned = a.parts.app.get(EscalationRequests).reassign(alerts, details);
    await Promise.all([reassigned, cluster.advance(9 * MINUTE)]);
    expect(paged()).toEqual(['alice/push', 'dave/push']);
    await cluster.advance(4 * MINUTE);
    expect(paged().slice(2)).toEqual(['alice/push', 'bob/push']);
  });

  it('a withdrawal on that replica has the right time on both', async () => {
    const id = await startAcknowledged(skewMs, 90_000);
    const atMs = cluster.nowMs;
    await Promise.all([storeOf(b).withdraw(id, atMs + skewMs), cluster.advance(1000)]);
    expect(storeOf(a).get(id)?.endedAtMs).toBeCloseTo(atMs, -3);
    expect(storeOf(b).get(id)?.endedAtMs).toBe(atMs + skewMs);
  });
});
