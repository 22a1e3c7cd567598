// The retries of a resolution delay the next page only at their own integration.
import { once } from 'node:events';
import { expect, it } from '@jest/globals';
import { HOUR_MS } from '../../base/duration.ts';
import type { HttpSender } from '../../go/http-client/http-sender.ts';
import { Silences } from '../../muting/silences/silences.ts';
import { equal } from '../../muting/silences/testing/a-silence.ts';
import type { Notifier } from '../../notify/notifier.ts';
import { failing } from '../../notify/testing/pipeline-lab.ts';
import { msToNs } from '../../state/records/records.ts';
import { Engine } from '../testing/engine.ts';
import { type ClusterReplica, TestCluster } from '../testing/test-cluster.ts';

const HOOK = "webhook_configs: [{ url: 'http://hook.test/' }]";

/** Returns a function that posts an alert. By default, the alert has been firing since the server settled. */
async function startServer(cluster: TestCluster, options: Parameters<TestCluster['start']>[1]) {
  const replica = await cluster.start('a', options);
  await cluster.advance(30_000);
  const startsAtMs = cluster.nowMs;
  return (alertname: string, forMs: number, sinceMs = startsAtMs): void =>
    replica.post({ labels: { alertname }, startsAtMs: sinceMs, endsAtMs: cluster.nowMs + forMs });
}

it('pages a healthy integration after group_wait while another one fails', async () => {
  const main = `
route: { receiver: team }
receivers: [{ name: team, pagerduty_configs: [{ routing_key: k }], ${HOOK} }]`;
  const cluster = new TestCluster('gossip', { main, extensions: '' });
  const sentAtMs: number[] = [];
  let isDown = false;
  let notifiers = 0;
  const notifierOf = (): Notifier => {
    const isFirst = notifiers++ === 0;
    return {
      notify: async () => {
        if (isDown && isFirst) return failing(true);
        sentAtMs.push(cluster.nowMs);
        return { kind: 'sent' };
      },
    };
  };
  const post = await startServer(cluster, { notifierOf });

  post('A', HOUR_MS);
  await cluster.advance(60_000);
  isDown = true;
  post('B', HOUR_MS);
  await cluster.advance(340_000);
  for (const name of ['A', 'B']) post(name, 0);
  await cluster.advance(540_000);
  const firedAtMs = cluster.nowMs;
  post('C', HOUR_MS, firedAtMs);
  await cluster.advance(40_000);
  expect(sentAtMs.filter((atMs) => atMs > firedAtMs)).toHaveLength(1);
});

it.each([
  { sibling: 'a chat that is owed the alert', options: '', firing: '' },
  { sibling: 'a chat that is owed nothing', options: 'send_resolved: false', firing: 'Z' },
])('does not list a resolved alert again while $sibling fails', async ({ options, firing }) => {
  const main = `
global: { slack_api_url: 'http://chat.test/' }
route: { receiver: team }
receivers: [{ name: team, slack_configs: [{ ${options} }, { send_resolved: true }] }]`;
  const cluster = new TestCluster('gossip', { main, extensions: '' });
  const messages: string[] = [];
  const healthy: Notifier = {
    notify: async ({ alerts }) => {
      messages.push(alerts.map(({ alert }) => alert.labels.get('alertname')).join(''));
      return { kind: 'sent' };
    },
  };
  const notifiers: Notifier[] = [{ notify: async () => failing(true) }];
  const post = await startServer(cluster, { notifierOf: () => notifiers.shift() ?? healthy });

  for (const name of `A${firing}`) post(name, HOUR_MS);
  await cluster.advance(60_000);
  post('A', 0);
  await cluster.advance(900_000);
  post('B', HOUR_MS, cluster.nowMs);
  await cluster.advance(900_000);
  expect(messages).toEqual([`A${firing}`, `A${firing}`, `B${firing}`]);
});

it.each(['restart', 'reload'] as const)(
  'does not notify an omitted resolution again after a %s without clustering',
  async (change) => {
    const files = (groupWait: string) => ({
      main: `
route: { receiver: team, group_wait: ${groupWait} }
receivers: [{ name: team, pagerduty_configs: [{ routing_key: k }], ${HOOK} }]`,
      extensions: '',
    });
    let engine = await Engine.start(files('30s'), '2026-03-02T02:00:00Z', {
      nameOf: ({ type }) => type,
    });
    engine.fire('A B C');
    await engine.until('02:01');
    engine.cut('pagerduty');
    engine.resolve('A');
    await engine.until('02:06');
    engine.resolve('B');
    await engine.until('02:16');
    // A new timing replaces the group, which forgets its last flush as in a restart.
    if (change === 'reload') await engine.reload(files('20s'));
    else engine = await engine.restart(files('30s'));
    await engine.until('02:30');
    expect(engine.notified.filter((line) => line.includes('webhook'))).toEqual([
      '02:00:30 webhook A B C',
      '02:05:30 webhook -A B C',
      '02:10:30 webhook -B C',
    ]);
  },
);

it('pages a fallback on time while its receiver fails', async () => {
  const main = `
route: { receiver: team }
receivers: [{ name: team, ${HOOK} }, { name: backup, ${HOOK} }]`;
  const extensions =
    'receivers: [{ name: team, follow_ups: [{ unless: delivered, after: 1m, receiver: backup }] }]';
  const engine = await Engine.start({ main, extensions }, '2026-03-02T02:00:00Z');
  engine.fire('A');
  await engine.until('02:01:00');
  engine.cut('team');
  engine.fire('B');
  await engine.until('02:07:00');
  engine.resolve('A B');
  await engine.until('02:15:40');
  engine.fire('C');
  await engine.until('02:18:00');
  expect(engine.notified.at(-1)).toBe('02:17:10 backup C');
});

it.each([
  { request: 'report of missed alerts', options: '' },
  { request: 'resolution', options: 'send_resolved: true' },
])('pages after group_wait beside a hanging $request', async ({ options }) => {
  const main = `
global: { slack_api_url: 'http://chat.test/' }
route: { receiver: team }
receivers: [{ name: team, slack_configs: [{ ${options} }, { send_resolved: true }] }]`;
  const cluster = new TestCluster('gossip', { main, extensions: '' });
  const sentAtMs: number[] = [];
  let notifiers = 0;
  const hanging: Notifier = {
    notify: async (_, signal) => {
      await once(signal, 'abort');
      return failing(true);
    },
  };
  const healthy: Notifier = {
    notify: async () => {
      sentAtMs.push(cluster.nowMs);
      return { kind: 'sent' };
    },
  };
  const notifierOf = (): Notifier => (notifiers++ === 0 ? hanging : healthy);
  const replica = await cluster.start('a', { notifierOf });
  await cluster.advance(30_000);
  const post = (alertname: string, startsAtMs: number, forMs: number): void =>
    replica.post({ labels: { alertname }, startsAtMs, endsAtMs: cluster.nowMs + forMs });

  const startsAtMs = cluster.nowMs;
  post('A', startsAtMs, HOUR_MS);
  await cluster.advance(60_000);
  post('A', startsAtMs, 0);
  await cluster.advance(600_000);
  const firedAtMs = cluster.nowMs;
  post('B', firedAtMs, HOUR_MS);
  await cluster.advance(300_000);
  expect(sentAtMs.at(-1)).toBe(firedAtMs + 30_000);
});

it.each([
  { when: 'in its first flush', hasUndelivered: false, extensions: '' },
  { when: 'after an alert was undelivered', hasUndelivered: true, extensions: '' },
  {
    when: 'beside a wait for min_interval',
    hasUndelivered: false,
    extensions: `receivers: [{ name: team, http_configs: [{ url: 'http://sms.test/', json: {}, min_interval: 15m }] }]`,
  },
])(
  'pages a healthy integration while another retries its resolution $when',
  async ({ hasUndelivered, extensions }) => {
    const main = `
route: { receiver: team }
receivers: [{ name: team, pagerduty_configs: [{ routing_key: k }], ${HOOK} }]`;
    const cluster = new TestCluster('gossip', { main, extensions });
    const messages: [string[], string[]] = [[], []];
    const [pager, hook] = messages;
    let isDown = false;
    let notifiers = 0;
    const notifierOf = (): Notifier => {
      const own = messages[notifiers++] ?? [];
      return {
        notify: async ({ alerts }) => {
          if (isDown && own === pager) return failing(true);
          const firing = alerts.filter(({ status }) => status === 'firing');
          own.push(firing.map(({ alert }) => alert.labels.get('alertname')).join() || 'resolved');
          return { kind: 'sent' };
        },
      };
    };
    const httpSender: HttpSender = {
      redact: (text) => text,
      close: () => Promise.resolve(),
      send: () => Promise.resolve({ status: 200, headers: {}, body: '' }),
    };
    const post = await startServer(cluster, { notifierOf, httpSender });

    post('A', HOUR_MS);
    await cluster.advance(60_000);
    isDown = true;
    if (hasUndelivered) {
      post('B', HOUR_MS);
      await cluster.advance(300_000);
      post('B', 0);
    }
    post('A', 0);
    await cluster.advance(280_000);
    post('C', HOUR_MS, cluster.nowMs);
    await cluster.advance(31_000);
    expect(hook.slice(-2)).toEqual(['resolved', 'C']);

    isDown = false;
    await cluster.advance(120_000);
    expect(pager).toEqual(['A', 'resolved', 'C']);
  },
);

it.each([
  { request: 'report of missed alerts', options: '', expected: ['-A B'] },
  { request: 'email of missed alerts', options: 'to: a@b.test', expected: ['-A B'] },
  { request: 'resolution of an unsent alert', options: 'send_resolved: true', expected: ['-A B'] },
  { request: 'muted resolution', options: 'send_resolved: true', expected: ['A', '-A', 'B'] },
])('pages a recovered integration whose $request still hangs', async (testCase) => {
  const { request, options, expected } = testCase;
  const type = request.startsWith('email') ? 'email' : 'slack';
  const main = `
global: { slack_api_url: 'http://chat.test/', smtp_smarthost: 'mail:25', smtp_from: a@b.test }
route: { receiver: team }
receivers: [{ name: team, ${type}_configs: [{ ${options} }] }]`;
  const cluster = new TestCluster('gossip', { main, extensions: '' });
  const messages: string[] = [];
  const isMuted = request === 'muted resolution';
  let isHanging = !isMuted;
  const notifier: Notifier = {
    notify: async ({ alerts }, signal) => {
      if (isHanging) {
        // An email with a firing alert would outlive its flush.
        if (type === 'slack' || alerts[0]?.status === 'resolved') await once(signal, 'abort');
        return failing(true);
      }
      const names = alerts.map(
        ({ alert, status }) =>
          `${status === 'resolved' ? '-' : ''}${alert.labels.get('alertname')}`,
      );
      messages.push(names.join(' '));
      return { kind: 'sent' };
    },
  };
  const replica = await cluster.start('a', { notifierOf: () => notifier });
  await cluster.advance(30_000);
  const post = (alertname: string, startsAtMs: number, forMs: number): void =>
    replica.post({ labels: { alertname }, startsAtMs, endsAtMs: cluster.nowMs + forMs });

  const startsAtMs = cluster.nowMs;
  post('A', startsAtMs, HOUR_MS);
  await cluster.advance(60_000);
  isHanging = true;
  if (isMuted) {
    const { nowMs } = cluster;
    const times = { startsAtNs: msToNs(nowMs), endsAtNs: msToNs(nowMs + HOUR_MS) };
    const fields = { id: '', createdBy: 'ann', comment: '', annotations: {}, ...times };
    const silence = { ...fields, matcherSets: [[equal('alertname', 'A')]] };
    await Promise.all([replica.parts.app.get(Silences).set(silence, nowMs), cluster.advance(1000)]);
  }
  post('A', startsAtMs, 0);
  await cluster.advance(300_000);
  isHanging = false;
  post('B', cluster.nowMs, HOUR_MS);
  await cluster.advance(32_000);
  expect(messages).toEqual(expected);
});

it.each([[['a']], [['a', 'b']]])(
  'pages a new firing right after its late resolution, with the replicas %j',
  async (names) => {
    const main = `
route: { receiver: team }
receivers: [{ name: team, ${HOOK} }]`;
    const cluster = new TestCluster('gossip', { main, extensions: '' });
    const replicas: ClusterReplica[] = [];
    for (const name of names) replicas.push(await cluster.start(name));
    await cluster.advance(30_000);
    const post = (startsAtMs: number, forMs: number): void => {
      const alert = { labels: { alertname: 'A' }, startsAtMs, endsAtMs: cluster.nowMs + forMs };
      for (const replica of replicas) replica.post(alert);
    };

    const startsAtMs = cluster.nowMs;
    post(startsAtMs, HOUR_MS);
    await cluster.advance(60_000);
    cluster.isReceiverDown = true;
    post(startsAtMs, 0);
    await cluster.advance(290_000);
    post(cluster.nowMs, HOUR_MS);
    await cluster.advance(35_000);
    cluster.isReceiverDown = false;
    await cluster.advance(120_000);
    expect(cluster.notified).toEqual(['A firing', 'A resolved', 'A firing']);
  },
);
