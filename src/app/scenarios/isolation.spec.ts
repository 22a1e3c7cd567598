// A replica hears neither a peer nor a sender, and cannot tell whether they have failed or its own network has.
import { describe, expect, it } from '@jest/globals';
import { AlertStore } from '../../alerts/alert-store.ts';
import { IsolationDetector } from '../../alerts/completeness/isolation.ts';
import { StateCompleteness } from '../../alerts/completeness/state-completeness.ts';
import { stub } from '../../base/testing/stub.ts';
import { ClusterConnection } from '../../cluster/cluster-connection.ts';
import type { DatabaseCluster } from '../../cluster/database/database-cluster.ts';
import { TRANSPORTS } from '../../cluster/link/testing/test-network.ts';
import { ExplainService } from '../../explain/explain.service.ts';
import type { FailureReason, Notifier } from '../../notify/notifier.ts';
import { type ClusterReplica, TestCluster } from '../testing/test-cluster.ts';

const MINUTE = 60_000;
/** Enough groups that each replica is the first sender of some. */
const NAMES = ['A', 'B', 'C', 'D'];
const FALLBACK = `
receivers: [{ name: chat, follow_ups: [{ unless: delivered, after: 45s, receiver: phone }] }]`;

interface Setup {
  readonly sendResolved?: boolean;
  readonly extensions?: string;
  readonly generatorUrl?: string;
  readonly groupInterval?: string;
  readonly hasThirdReplica?: boolean;
  /** Why an attempt at a failing receiver fails. */
  readonly reason?: FailureReason;
}

describe.each(TRANSPORTS)('isolation (%s)', (transport) => {
  async function startPair(setup: Setup = {}) {
    const { sendResolved = true, extensions = '', reason = 'other', groupInterval = '30s' } = setup;
    const { generatorUrl = 'http://prometheus/graph?g0.expr=up' } = setup;
    const hook = `webhook_configs: [{ url: 'http://hook/', send_resolved: ${sendResolved} }]`;
    const main = `
route: { receiver: chat, group_by: [alertname], group_wait: 10s, group_interval: ${groupInterval} }
receivers: [{ name: chat, ${hook} }, { name: phone, ${hook} }]`;
    const cluster = new TestCluster(transport, { main, extensions });
    const sent: string[] = [];
    /** The receivers that a replica cannot reach, as `REPLICA RECEIVER`. */
    const unreachable = new Set<string>();
    const start = (name: string) => {
      const notifierOf = (receiver: string): Notifier => ({
        notify: ({ alerts }) => {
          if (unreachable.has(`${name} ${receiver}`))
            return Promise.resolve({ kind: 'failed', retry: true, reason, message: 'failed' });
          for (const { alert, status } of alerts)
            sent.push(`${receiver} ${alert.labels.get('alertname')} ${status}`);
          return Promise.resolve({ kind: 'sent' });
        },
      });
      return cluster.start(name, { notifierOf });
    };
    const [a, b] = [await start('a'), await start('b')];
    const c = setup.hasThirdReplica === true ? await start('c') : undefined;
    await cluster.advance(15_000);
    const startsAtMs = cluster.nowMs;
    const post = (replicas: readonly ClusterReplica[], sinceMs = startsAtMs): void => {
      const times = { startsAtMs: sinceMs, endsAtMs: cluster.nowMs + 4 * MINUTE, generatorUrl };
      for (const replica of replicas)
        for (const alertname of NAMES) replica.post({ labels: { alertname }, ...times });
    };
    const resendFor = async (minutes: number, replicas: readonly ClusterReplica[]) => {
      for (let i = 0; i < minutes; i++) {
        await cluster.advance(MINUTE);
        post(replicas);
      }
    };
    post([a, b]);
    return { cluster, a, b, c, post, resendFor, unreachable, sent: () => sent.toSorted() };
  }

  const each = (...suffixes: string[]): string[] =>
    NAMES.flatMap((name) => suffixes.map((suffix) => `chat ${name} ${suffix}`));

  it.each([true, false])(
    'sends nothing when the copies of a cut-off replica expire, with send_resolved: %s',
    async (sendResolved) => {
      const { cluster, a, b, resendFor, sent } = await startPair({ sendResolved });
      await resendFor(1, [a, b]);
      cluster.network.isolated.add('b');
      await resendFor(7, [a]);
      cluster.network.isolated.delete('b');
      await resendFor(5, [a, b]);
      expect(sent()).toEqual(each('firing'));
    },
  );

  it('sends nothing during a second isolation', async () => {
    const { cluster, a, b, resendFor, sent } = await startPair();
    for (const minutes of [1, 5]) {
      await resendFor(1, [a, b]);
      cluster.network.isolated.add('b');
      await resendFor(minutes, [a]);
      cluster.network.isolated.delete('b');
    }
    expect(sent()).toEqual(each('firing'));
  });

  it('resolves after the rest of the lifetime if the peer returns, but no sender', async () => {
    const { cluster, a, b, resendFor, sent } = await startPair();
    await resendFor(1, [a, b]);
    cluster.network.isolated.add('b');
    await cluster.advance(2 * MINUTE);
    cluster.network.isolated.delete('b');
    await cluster.advance(3 * MINUTE);
    expect(sent()).toEqual(each('firing'));
    await cluster.advance(3 * MINUTE);
    expect(sent()).toEqual(each('firing', 'resolved'));
  });

  it('does not extend an isolation that a sender has ended when the peer returns', async () => {
    const { cluster, b, resendFor } = await startPair();
    const completeness = b.parts.app.get(StateCompleteness);
    cluster.network.isolated.add('b');
    await resendFor(1, [b]);
    const toMs = cluster.nowMs;
    cluster.network.isolated.delete('b');
    await cluster.advance(30_000);
    expect(completeness.isolation).toMatchObject({ toMs, isOngoing: false });
  });

  it('continues the firing of a held alert with a new start once the peer has returned', async () => {
    const { cluster, a, b, post, resendFor, sent } = await startPair();
    await resendFor(1, [a, b]);
    cluster.network.isolated.add('b');
    await cluster.advance(5 * MINUTE);
    cluster.network.isolated.delete('b');
    await cluster.advance(30_000);
    post([a, b], cluster.nowMs);
    await cluster.advance(MINUTE);
    expect(sent()).toEqual(each('firing'));
  });

  if (transport === 'database')
    it('begins before the copies expire if the database lists an unreachable peer', async () => {
      const { cluster, a, b, resendFor } = await startPair();
      const { app, clock } = b.parts;
      // The replicas of a `TestCluster` have no `DatabaseCluster`.
      const connection = new ClusterConnection(b.parts.cluster, stub<DatabaseCluster>({}));
      const detector = new IsolationDetector(connection, app.get(AlertStore), clock);
      await resendFor(1, [a, b]);
      detector.check();
      expect(detector.latest).toBeUndefined();
      cluster.network.fault = () => 'lose-batch';
      await resendFor(3, [a]);
      await cluster.advance(59_000);
      detector.check();
      expect([b.parts.cluster.order.size, b.firingNames]).toEqual([2, NAMES]);
      expect(detector.latest).toMatchObject({ isOngoing: true, mayBePeerFailure: true });
    });

  it('resolves on time if a replica without peers still hears a sender', async () => {
    const { cluster, a, b, resendFor, sent } = await startPair();
    await resendFor(1, [a, b]);
    await a.kill();
    await resendFor(1, [b]);
    await cluster.advance(4 * MINUTE + 35_000);
    expect(sent()).toEqual(each('firing', 'resolved'));
  });

  it('holds a resolution for 30 minutes if the only peer and the only sender die, and explains it', async () => {
    const { cluster, a, b, resendFor, sent } = await startPair();
    await resendFor(1, [a, b]);
    const until = new Date(cluster.nowMs + 34 * MINUTE).toISOString();
    await a.kill();
    await cluster.advance(33 * MINUTE);
    const explained = b.parts.app.get(ExplainService).explain({ labels: { alertname: 'A' } });
    await cluster.advance(10_000);
    expect((await explained).hold).toEqual({ delays: 'resolution', cause: 'isolation', until });
    expect(sent()).toEqual(each('firing'));
    await cluster.advance(85_000);
    expect(sent()).toEqual(each('firing', 'resolved'));
  });

  it('resolves the alert of a script on time if the only peer dies', async () => {
    const { cluster, a, b, resendFor, sent } = await startPair({ generatorUrl: '' });
    await resendFor(1, [a, b]);
    await a.kill();
    await cluster.advance(4 * MINUTE + 35_000);
    expect(sent()).toEqual(each('firing', 'resolved'));
  });

  it.each([true, false])(
    'holds the alert of a script if two peers die, and pages it when it returns, with send_resolved: %s',
    async (sendResolved) => {
      const { cluster, a, b, c, post, resendFor, sent } = await startPair({
        sendResolved,
        generatorUrl: '',
        hasThirdReplica: true,
      });
      await resendFor(1, [a, b]);
      await Promise.all([a.kill(), c?.kill()]);
      await cluster.advance(10 * MINUTE);
      post([b]);
      await cluster.advance(11_000);
      expect(sent()).toEqual(each('firing', 'firing'));
      await cluster.advance(3 * MINUTE);
      expect(sent()).toEqual(each('firing', 'firing'));
    },
  );

  it('sends a held resolution when the hold ends between two flushes', async () => {
    const { cluster, a, b, resendFor, sent } = await startPair({ groupInterval: '10m' });
    await resendFor(1, [a, b]);
    await a.kill();
    await cluster.advance(10 * MINUTE);
    b.post({ labels: { alertname: 'E' }, startsAtMs: cluster.nowMs, endsAtMs: cluster.nowMs });
    await cluster.advance(4 * MINUTE + 30_000);
    expect(sent()).toEqual(each('firing', 'resolved'));
  });

  it('gives a new alert its own escalation timer while another one is held', async () => {
    const extensions = FALLBACK.replace('delivered, after: 45s', 'acknowledged, after: 10m');
    const { cluster, a, b, resendFor, sent } = await startPair({ extensions });
    await resendFor(1, [a, b]);
    await a.kill();
    await cluster.advance(20 * MINUTE);
    const times = { startsAtMs: cluster.nowMs, endsAtMs: cluster.nowMs + 60 * MINUTE };
    b.post({ labels: { alertname: 'A', instance: 'new' }, ...times });
    const calls = (): string[] => sent().filter((line) => line.startsWith('phone'));
    await cluster.advance(10 * MINUTE);
    expect(calls()).toEqual([]);
    await cluster.advance(15_000);
    expect(calls()).toEqual(['phone A firing']);
  });

  it.each([
    ['the only peer for a minute', { minutes: 1 }],
    ['two peers for three minutes', { minutes: 3, hasThirdReplica: true }],
  ])('pages no fallback of a delivered step after losing %s', async (_, { minutes, ...setup }) => {
    const { cluster, a, b, resendFor, unreachable, sent } = await startPair({
      extensions: FALLBACK,
      ...setup,
    });
    await cluster.advance(2000);
    cluster.network.isolated.add('b');
    unreachable.add('b chat').add('b phone');
    await resendFor(minutes, [a]);
    cluster.network.isolated.delete('b');
    unreachable.clear();
    await resendFor(3, [a, b]);
    expect(new Set(sent())).toEqual(new Set(each('firing')));
  });

  it('pages the fallback 40 seconds late if the only peer dies and no sender posts', async () => {
    const { cluster, a, unreachable, sent } = await startPair({ extensions: FALLBACK });
    unreachable.add('a chat').add('b chat');
    await cluster.advance(15_000);
    await a.kill();
    await cluster.advance(79_000);
    expect(sent()).toEqual([]);
    await cluster.advance(2000);
    expect(sent()).toEqual(NAMES.map((name) => `phone ${name} firing`));
  });

  it('pages the fallback 20 seconds after the next post if the only peer dies', async () => {
    const { cluster, a, b, post, unreachable, sent } = await startPair({ extensions: FALLBACK });
    unreachable.add('a chat').add('b chat');
    await cluster.advance(15_000);
    await a.kill();
    await cluster.advance(45_000);
    post([b]);
    await cluster.advance(19_000);
    expect(sent()).toEqual([]);
    await cluster.advance(2000);
    expect(sent()).toEqual(NAMES.map((name) => `phone ${name} firing`));
  });

  it('explains the hold on a fallback', async () => {
    const { cluster, a, b, unreachable } = await startPair({ extensions: FALLBACK });
    const explainHold = async () => {
      const explained = b.parts.app.get(ExplainService).explain({ labels: { alertname: 'A' } });
      await cluster.advance(10_000);
      return (await explained).hold;
    };
    // group_wait, the fallback's `after`, and the hold.
    const until = new Date(cluster.nowMs + 10_000 + 45_000 + 40_000).toISOString();
    unreachable.add('a chat').add('b chat');
    await cluster.advance(15_000);
    expect(await explainHold()).toBeUndefined();
    await a.kill();
    await cluster.advance(MINUTE);
    expect(await explainHold()).toEqual({ delays: 'fallback', cause: 'isolation', until });
  });

  it('pages the fallback on time if the only peer dies and the service responds with errors', async () => {
    const setup = { extensions: FALLBACK, reason: 'serverError' } as const;
    const { cluster, a, unreachable, sent } = await startPair(setup);
    unreachable.add('a chat').add('b chat');
    await cluster.advance(15_000);
    await a.kill();
    await cluster.advance(41_000);
    expect(sent()).toEqual(NAMES.map((name) => `phone ${name} firing`));
  });
});
