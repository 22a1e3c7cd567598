import { describe, expect, it } from '@jest/globals';
import { sleep } from '../../base/clock.ts';
import { MINUTE_MS } from '../../base/duration.ts';
import { TRANSPORTS } from '../../cluster/link/testing/test-network.ts';
import { ClusterReceiverHealth } from '../../generation/cluster-receiver-health.ts';
import { ReceiverTests } from '../../generation/receiver-tests.ts';
import type { Notifier } from '../../notify/notifier.ts';
import { TestCluster } from '../testing/test-cluster.ts';

const main = `
route: { receiver: chat, group_wait: 10s, group_interval: 5m }
receivers: [{ name: chat, webhook_configs: [{ url: 'http://hook/' }] }]`;

describe.each(TRANSPORTS)('a receiver test over %s', (transport) => {
  async function start() {
    const cluster = new TestCluster(transport, { main, extensions: '' });
    const hook = {
      failure: undefined as 'permanent' | 'temporary' | undefined,
      requests: [] as { kind: unknown; atMs: number }[],
    };
    const notifierOf = (): Notifier => ({
      async notify({ kind }, signal) {
        hook.requests.push({ kind, atMs: cluster.nowMs });
        if (kind === 'test') await sleep(cluster.network.clock, 3000, signal);
        if (hook.failure === undefined) return { kind: 'sent' };
        return {
          kind: 'failed',
          retry: hook.failure === 'temporary',
          reason: 'other',
          message: 'down',
        };
      },
    });
    const a = await cluster.start('a', { notifierOf });
    const b = await cluster.start('b', { notifierOf });
    await cluster.advance(15_000);
    const within = async <T>(ms: number, work: Promise<T>): Promise<T> =>
      (await Promise.all([work, cluster.advance(ms)]))[0];
    const test = (replica: typeof a, id: string) =>
      replica.parts.app.get(ReceiverTests).run('chat', {}, id);
    const health = async (replica: typeof a) =>
      (await within(500, replica.parts.app.get(ClusterReceiverHealth).read())).integrations[0];
    const fire = (): void => {
      const times = { startsAtMs: cluster.nowMs, endsAtMs: cluster.nowMs + 60 * MINUTE_MS };
      for (const replica of [a, b]) replica.post({ labels: { alertname: 'A' }, ...times });
    };
    return { cluster, hook, a, b, within, test, health, fire };
  }

  it('is sent once per ID, whichever replica gets the repeated request', async () => {
    const { cluster, hook, a, b, within, test } = await start();
    const doubleClick = [test(a, 'one'), test(a, 'one')];
    await cluster.advance(1000);
    const outcomes = await within(5000, Promise.all([...doubleClick, test(b, 'one')]));
    outcomes.push(await within(1000, test(b, 'one')));
    expect(hook.requests).toHaveLength(1);
    expect(outcomes.filter(({ isRepeat }) => !isRepeat)).toHaveLength(1);
    for (const { report } of outcomes)
      expect(report.integrations).toMatchObject([{ status: 'sent' }]);
    await within(5000, test(b, 'two'));
    expect(hook.requests).toHaveLength(2);
  });

  it('shows in the health of every replica, with the time of the next retry', async () => {
    const { cluster, hook, a, b, within, test, health, fire } = await start();
    hook.failure = 'permanent';
    fire();
    await cluster.advance(MINUTE_MS);
    hook.failure = undefined;
    await within(5000, test(a, 'one'));
    const {
      failingSinceMs = NaN,
      testSucceededAtMs,
      nextRetryAtMs = NaN,
    } = (await health(b)) ?? {};
    expect(testSucceededAtMs).toBeGreaterThan(failingSinceMs);

    await cluster.advance(6 * MINUTE_MS);
    expect(hook.requests.at(-1)?.atMs).toBeCloseTo(nextRetryAtMs, -4);
    const recovered = await health(b);
    expect(recovered?.failingSinceMs ?? recovered?.testSucceededAtMs).toBeUndefined();
    expect(recovered?.lastErrorAtMs).toBeLessThan(testSucceededAtMs ?? NaN);
  });

  it('reports the end of the backoff as the next retry during a flush', async () => {
    const { cluster, hook, a, health, fire } = await start();
    hook.failure = 'temporary';
    fire();
    await cluster.advance(3 * MINUTE_MS);
    const { nextRetryAtMs = NaN } = (await health(a)) ?? {};
    const nowMs = cluster.nowMs;
    await cluster.advance(2 * MINUTE_MS);
    expect(hook.requests.find(({ atMs }) => atMs >= nowMs)?.atMs).toBeCloseTo(nextRetryAtMs, -3);
  });
});
