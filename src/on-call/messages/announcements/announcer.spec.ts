import { describe, expect, it } from '@jest/globals';
import { type ClusterReplica, TestCluster } from '../../../app/testing/test-cluster.ts';
import { HOUR_MS, MINUTE_MS } from '../../../base/duration.ts';
import type { Notifier, SendResult } from '../../../notify/notifier.ts';
import { isAnnouncement } from '../../../receivers/announcement.ts';
import { Acknowledgements } from '../../acknowledgements/acknowledgements.ts';

const FILES = {
  main: `
route: { receiver: chat, group_wait: 1s }
receivers: [{ name: chat, slack_configs: [{ api_url: 'http://slack.test/' }] }]`,
  extensions: 'acknowledge: { announce_to: [chat] }',
};
const TEMPORARY = { kind: 'failed', retry: true, reason: 'serverError', message: '503' } as const;

/** Fires an alert, and acknowledges it once it is notified. Resolves to the time of the acknowledgement. */
async function acknowledgeAlert(
  cluster: TestCluster,
  replica: ClusterReplica,
  forMs: number,
): Promise<number> {
  replica.post({
    labels: { alertname: 'A' },
    startsAtMs: cluster.nowMs,
    endsAtMs: cluster.nowMs + HOUR_MS,
  });
  await cluster.advance(MINUTE_MS);
  const { nowMs } = cluster;
  const request = { alerts: replica.firing, by: 'alice', via: 'api', comment: '', forMs } as const;
  await cluster.network.clock.complete(replica.parts.app.get(Acknowledgements).add(request, nowMs));
  return nowMs;
}

/** Acknowledges a notified alert, and returns the minute and type of each announcement attempt in the next 20 minutes. */
async function attempts(
  results: readonly SendResult[],
  forMs = HOUR_MS,
): Promise<readonly string[]> {
  const cluster = new TestCluster('gossip', FILES);
  const made: string[] = [];
  const notify: Notifier['notify'] = (notification) => {
    if (!isAnnouncement(notification)) return Promise.resolve({ kind: 'sent' });
    const result = results[made.length] ?? { kind: 'sent' };
    made.push(`${Math.floor((cluster.nowMs - startMs) / MINUTE_MS)} ${notification.event.kind}`);
    return Promise.resolve(result);
  };
  const replica = await cluster.start('a', { notifierOf: () => ({ notify }) });
  const startMs = await acknowledgeAlert(cluster, replica, forMs);
  await cluster.advance(20 * MINUTE_MS);
  return made;
}

describe('the announcement of an acknowledgement', () => {
  it('is retried every minute until it is sent', async () => {
    expect(await attempts([TEMPORARY, TEMPORARY])).toEqual([
      '0 acknowledged',
      '1 acknowledged',
      '2 acknowledged',
    ]);
  });

  it('is dropped after 15 minutes', async () => {
    const made = await attempts(Array.from({ length: 20 }, () => TEMPORARY));
    expect(made.at(-1)).toMatch(/^1[45] acknowledged/);
  });

  it.each([
    ['a permanent failure', { ...TEMPORARY, retry: false }],
    ['an attempt that may have been delivered', { ...TEMPORARY, isOutcomeUnknown: true } as const],
  ])('is not retried after %s', async (_title, result) => {
    expect(await attempts([result])).toEqual(['0 acknowledged']);
  });

  it('is not retried once the acknowledgement has expired', async () => {
    expect(await attempts([TEMPORARY, TEMPORARY], 90_000)).toEqual([
      '0 acknowledged',
      '1 acknowledged',
      '1 ended',
    ]);
  });

  it('is sent once if it was pending when all replicas restarted', async () => {
    const cluster = new TestCluster('gossip', FILES);
    const { clock } = cluster.network;
    let isChatDown = true;
    let sent = 0;
    const notify: Notifier['notify'] = (notification) => {
      if (!isAnnouncement(notification)) return Promise.resolve({ kind: 'sent' });
      if (isChatDown) return Promise.resolve(TEMPORARY);
      sent++;
      return new Promise((resolve) => clock.after(1000, () => resolve({ kind: 'sent' })));
    };
    const options = { notifier: { notify } };
    const [a, b] = [await cluster.start('a', options), await cluster.start('b', options)];
    await acknowledgeAlert(cluster, a, HOUR_MS);
    await cluster.advance(30_000);
    await Promise.all([a.kill(), b.kill(), cluster.advance(0)]);
    isChatDown = false;
    await cluster.start('a', { ...options, disk: a.parts.disk });
    await cluster.start('b', { ...options, disk: b.parts.disk });
    await cluster.advance(2 * MINUTE_MS);
    expect(sent).toBe(1);
  });
});
