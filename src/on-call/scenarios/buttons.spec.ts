import { describe, expect, it } from '@jest/globals';
import { PressHandler } from '../responding/buttons/press-handler.ts';
import { type ClusterReplica, TestCluster } from '../../app/testing/test-cluster.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../base/duration.ts';
import { Secret } from '../../base/secret.ts';
import { stub } from '../../base/testing/stub.ts';
import type { HttpSender } from '../../go/http-client/http-sender.ts';
import type { Notifier } from '../../notify/notifier.ts';
import type { Press, PressReply } from '../../receivers/buttons/listener.ts';
import { withButton } from '../../receivers/buttons/with-button.ts';
import { Acknowledgements } from '../acknowledgements/acknowledgements.ts';
import { AnswerLinks } from '../acknowledgements/answer-links.ts';
import { AckLinks } from '../acknowledgements/links.ts';

const FIRING_MS = 2 * DAY_MS;
const MAIN = `
route: { receiver: ops, group_by: [alertname], group_wait: 1s, group_interval: 1m }
receivers: [{ name: ops, webhook_configs: [{ url: http://ops }] }]
inhibit_rules: [{ source_matchers: [instance=switch], target_matchers: [instance=behind-switch] }]`;

const TWO_CHATS = `
route:
  receiver: ops
  group_wait: 1s
  routes: [{ receiver: ops, continue: true }, { receiver: db, continue: true }, { receiver: hook }]
receivers:
  - { name: ops, telegram_configs: [{ bot_token: '1:a', chat_id: 1 }] }
  - { name: db, telegram_configs: [{ bot_token: '1:a', chat_id: 2 }] }
  - { name: hook, webhook_configs: [{ url: http://hook }] }`;

/** Two replicas whose notifications have a Telegram button. Presses reach the second one. */
async function startLab(extensions = 'acknowledge: { link_key_file: link.key }', main = MAIN) {
  const cluster = new TestCluster('gossip', { main, extensions });
  const replicas: ClusterReplica[] = [];
  const tokens: string[] = [];
  const replies: PressReply[] = [];
  for (const [i, name] of ['a', 'b'].entries()) {
    const notify: Notifier['notify'] = (notification, signal) => {
      const deps = { services: {}, tokens: appOf(i).get(AnswerLinks) };
      return withButton('telegram', deps, async (_sender, _notification, _signal, button) => {
        tokens.push(...[button?.() ?? []].flat());
        return { kind: 'sent' };
      })(stub<HttpSender>({}), notification, signal);
    };
    replicas.push(await cluster.start(name, { notifier: { notify } }));
  }
  const appOf = (i: number) => (replicas[i] as ClusterReplica).parts.app;
  const useKeys = (...keys: readonly string[]): void => {
    for (const { parts } of replicas)
      parts.app.get(AckLinks).replace(keys.map((key) => new Secret(key)));
  };
  useKeys('first');
  await cluster.advance(MINUTE_MS);
  const acknowledgements = appOf(1).get(Acknowledgements);

  /** Makes simultaneous presses of the first message's button, and resolves to the texts of the replies. */
  async function pressAndWait(
    waitMs: number,
    ...presses: readonly Partial<Press>[]
  ): Promise<readonly string[]> {
    const count = replies.length;
    const handler = appOf(1).get(PressHandler);
    const base: Press = {
      token: tokens[0] ?? '',
      user: { name: 'alice', id: '42' },
      reply: async (reply) => void replies.push(reply),
    };
    for (const each of presses)
      void handler.handle('telegram', { ...base, ...each }, new AbortController().signal);
    await cluster.advance(waitMs);
    return replies.slice(count).map(({ text }) => text);
  }

  return {
    cluster,
    tokens,
    replies,
    useKeys,
    acknowledgements,
    /** Posts DiskFull alerts for these instances, and by default waits for the flush. A lifetime of 0 resolves them. */
    async post(
      instances: readonly string[],
      lifetimeMs = FIRING_MS,
      waitMs = MINUTE_MS + 5000,
    ): Promise<void> {
      const { nowMs } = cluster;
      for (const replica of replicas)
        for (const instance of instances) {
          const labels = { alertname: 'DiskFull', instance };
          replica.post({
            labels,
            annotations: {},
            startsAtMs: nowMs,
            endsAtMs: nowMs + lifetimeMs,
          });
        }
      await cluster.advance(waitMs);
    },
    pressAndWait,
    press: (...presses: readonly Partial<Press>[]) =>
      pressAndWait(5000, ...(presses.length > 0 ? presses : [{}])),
    /** The instances that are acknowledged on the first replica. */
    acknowledged: (): readonly string[] =>
      (replicas[0]?.firing ?? [])
        .filter((alert) => appOf(0).get(Acknowledgements).of(alert, cluster.nowMs))
        .map(({ labels }) => labels.get('instance')),
  };
}

describe('a button', () => {
  it.each([
    ['en', '1 alert is no longer reported, without a recovery. The sender may be down.'],
    ['zh', '1 条告警已停止上报，未收到恢复消息，发送方可能已宕机。'],
  ])('gives no all-clear for an expired alert in %s', async (language, reply) => {
    const lab = await startLab(
      `{ acknowledge: { link_key_file: link.key }, page: { language: ${language} } }`,
    );
    await lab.post(['db-1'], 3 * MINUTE_MS, 0);
    await lab.post(['db-1'], 4 * MINUTE_MS, 10 * MINUTE_MS);
    expect(await lab.press()).toEqual([reply]);
  });

  it('covers neither a newer alert of its group nor a muted one', async () => {
    const lab = await startLab();
    await lab.post(['db-1', 'switch', 'behind-switch']);
    await lab.post(['db-2']);
    expect(await lab.press()).toEqual([
      'alice acknowledged 2 alerts (DiskFull) for 12h.\n1 other alert is not acknowledged.\n• DiskFull: db-2',
    ]);
    expect(lab.acknowledged()).toEqual(['db-1', 'switch']);
    expect(lab.tokens[0]?.length).toBeLessThanOrEqual(64);
  });

  it('is followed by a button for exactly the alerts that remain', async () => {
    const lab = await startLab();
    await lab.post(['db-1']);
    await lab.post(['db-2', '数据库-3'], FIRING_MS, 1000);
    await lab.press();
    await lab.post(['db-4'], FIRING_MS, 1000);
    await lab.press({ token: lab.replies[0]?.token ?? '' });
    expect(lab.acknowledged()).toEqual(['db-1', 'db-2', '数据库-3']);
    await lab.press({ token: lab.replies[1]?.token ?? '' });
    expect(lab.replies).toMatchObject([
      { needsAction: true, text: expect.stringContaining('• DiskFull: 数据库-3') },
      { needsAction: true, text: expect.stringMatching(/not acknowledged.\n• DiskFull: db-4$/) },
      { needsAction: false, token: undefined },
    ]);
    expect(lab.replies[0]?.token?.length).toBeLessThanOrEqual(64);
  });

  it('names five of the remaining alerts, and counts the others', async () => {
    const lab = await startLab();
    await lab.post(['db-1']);
    await lab.post(Array.from({ length: 8 }, (_, i) => `web-${i}`));
    const [text] = await lab.press();
    expect(text).toMatch(
      /8 other alerts are not acknowledged.(\n• DiskFull: web-\d){5}\n• and 3 more$/,
    );
    await lab.press({ token: lab.replies[0]?.token ?? '' });
    expect(lab.acknowledged()).toHaveLength(9);
  });

  it('covers an alert that returns before the next flush', async () => {
    const lab = await startLab();
    await lab.post(['db-1']);
    await lab.post(['db-1'], 0, 1000);
    expect(await lab.press()).toEqual([expect.stringContaining('only a short flap')]);
    await lab.post(['db-1']);
    expect([lab.acknowledged(), lab.replies[0]?.needsAction]).toEqual([['db-1'], false]);
  });

  it('does not cover the next firing, even if that begins within a second of a press in a flap', async () => {
    const lab = await startLab();
    // The group flushes at 1 s and 61 s.
    await lab.post(['db-1'], FIRING_MS, 30_000);
    await lab.post(['db-1'], 0, 30_800);
    await lab.pressAndWait(500, {});
    await lab.post(['db-1']);
    expect(lab.replies[0]?.text).toContain('only a short flap');
    expect([lab.acknowledged(), lab.tokens.length]).toEqual([[], 2]);
  });

  it.each([
    ['no receiver', '[]', false],
    ['only one of two chats', '[ops]', false],
    ['every chat', '[ops, db]', true],
  ])('counts as announced or not if announce_to lists %s', async (_name, listed, isAnnounced) => {
    const lab = await startLab(`acknowledge: { announce_to: ${listed} }`, TWO_CHATS);
    await lab.post(['db-1']);
    await lab.press();
    expect(lab.replies).toMatchObject([{ isAcknowledged: true, isAnnounced }]);
  });

  it('does not acknowledge a later firing', async () => {
    const lab = await startLab();
    await lab.post(['db-1']);
    await lab.post(['db-1'], 0);
    lab.cluster.skip(20 * HOUR_MS);
    await lab.post(['db-1']);
    expect(await lab.press()).toEqual([expect.stringContaining('the alerts fired again')]);
    expect(lab.acknowledged()).toEqual([]);
  });

  it.each([
    [23, 'acknowledged 2 alerts'],
    [25, 'has expired'],
  ])('after %i hours replies "%s"', async (hours, reply) => {
    const lab = await startLab();
    await lab.post(['db-1', 'db-2']);
    lab.cluster.skip(hours * HOUR_MS);
    await lab.cluster.advance(20 * MINUTE_MS);
    expect(await lab.press()).toEqual([expect.stringContaining(reply)]);
  });

  it('changes nothing if it is replayed after a withdrawal, and replies only to a new press', async () => {
    const lab = await startLab();
    await lab.post(['db-1']);
    expect(await lab.press({ isReplay: true })).toHaveLength(1);
    for (const { id } of [...lab.acknowledgements.all])
      void lab.acknowledgements.withdraw(id, lab.cluster.nowMs);
    expect(await lab.press({ isReplay: true })).toEqual([]);
    expect(await lab.press()).toEqual([expect.stringContaining('their acknowledgement ended')]);
    expect(lab.acknowledged()).toEqual([]);
  });

  it('counts once in a flood, and once if two people press together', async () => {
    const lab = await startLab();
    await lab.post(['db-1']);
    const flood = Array.from({ length: 5000 }, () => ({}));
    expect((await lab.press(...flood, { user: { name: 'bob', id: '7' } })).toSorted()).toEqual([
      'Already acknowledged by alice (telegram:42).',
      'alice acknowledged 1 alert (DiskFull) for 12h.',
    ]);
    expect(lab.acknowledgements.size).toBe(1);
  });

  it('works until its key is removed', async () => {
    const lab = await startLab();
    await lab.post(['db-1']);
    lab.useKeys('second');
    expect(await lab.press()).toEqual([expect.stringContaining('is invalid')]);
    lab.useKeys('second', 'first');
    expect(await lab.press()).toEqual([expect.stringContaining('acknowledged 1 alert')]);
  });

  it('replies in the language of the page', async () => {
    const lab = await startLab('{ acknowledge: { for: 0s }, page: { language: zh } }');
    await lab.post(['db-1']);
    expect(await lab.press({ user: { name: '小明', id: '8' } })).toEqual([
      '小明 已确认 1 条告警（DiskFull），直到告警恢复。',
    ]);
  });
});
