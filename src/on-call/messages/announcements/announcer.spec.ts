import { describe, expect, it } from '@jest/globals';
import { TestCluster } from '../../../app/testing/test-cluster.ts';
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
  replica.post({
    labels: { alertname: 'A' },
    startsAtMs: cluster.nowMs,
    endsAtMs: cluster.nowMs + HOUR_MS,
  });
  await cluster.advance(MINUTE_MS);
  const startMs = cluster.nowMs;
  const request = { alerts: replica.firing, by: 'alice', via: 'api', comment: '', forMs } as const;
  await cluster.network.clock.complete(
    replica.parts.app.get(Acknowledgements).add(request, startMs),
  );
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
});
