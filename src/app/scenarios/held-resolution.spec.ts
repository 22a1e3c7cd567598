// The only peer and the only sender are unreachable, so the replica holds the resolution of its expired alerts.
import { describe, expect, it } from '@jest/globals';
import { AlertStore } from '../../alerts/alert-store.ts';
import { AlertBuilder } from '../../alerts/testing/builders.ts';
import { alertListQuery } from '../../api/ext/alerts/alert-list-query.ts';
import { AlertsService } from '../../api/ext/alerts/alerts.service.ts';
import { finish } from '../../base/time-slices.ts';
import { ExplainService } from '../../explain/explain.service.ts';
import { LabelInterner } from '../../labels/interner.ts';
import { Silences } from '../../muting/silences/silences.ts';
import { equal } from '../../muting/silences/testing/a-silence.ts';
import type { Notifier } from '../../notify/notifier.ts';
import { msToNs } from '../../state/records/records.ts';
import { TestCluster } from '../testing/test-cluster.ts';

const MINUTE = 60_000;
const CONFIG = `
route: { receiver: chat, group_wait: 10s, group_interval: 2m, repeat_interval: 20m }
receivers:
  - { name: chat, webhook_configs: [{ url: 'http://hook/' }] }
  - { name: phone, webhook_configs: [{ url: 'http://hook/' }] }`;
const ESCALATION = `
receivers: [{ name: chat, follow_ups: [{ unless: acknowledged, after: 20s, receiver: phone }] }]`;
/** By default, an expired alert's resolution also waits for the end of its silence. */
const RESOLVES_MUTED = {
  extensions: 'receivers: [{ name: chat, mute_action: send_resolved_when_muted }]',
};

/** Pages `A`, and holds its resolution. `lasting` names alerts that fire for two hours without a resend. */
async function startHold({ extensions = '', lasting = [] as string[] } = {}) {
  const cluster = new TestCluster('gossip', { main: CONFIG, extensions });
  const sent: string[] = [];
  const failing = new Set<string>();
  const notifierOf = (receiver: string): Notifier => ({
    notify: ({ alerts }) => {
      if (failing.has(receiver))
        return Promise.resolve({
          kind: 'failed',
          retry: false,
          reason: 'other',
          message: 'failed',
        });
      const names = alerts.map(
        ({ alert, status }) => (status === 'firing' ? '' : '-') + alert.labels.get('alertname'),
      );
      sent.push([receiver, ...names].join(' '));
      return Promise.resolve({ kind: 'sent' });
    },
  });
  const [peer, replica] = [
    await cluster.start('a', { notifierOf }),
    await cluster.start('b', { notifierOf }),
  ];
  const { app } = replica.parts;
  await cluster.advance(15_000);
  /** Posts one batch. */
  const post = (names: readonly string[], lifetimeMs = 4 * MINUTE, ageMs = 0): void => {
    const { nowMs } = cluster;
    const builder = new AlertBuilder(nowMs, app.get(LabelInterner));
    const fields = {
      startsAtMs: nowMs - ageMs,
      endsAtMs: nowMs + lifetimeMs,
      generatorUrl: '/graph?g0.expr=up',
    };
    app.get(AlertStore).put(
      names.map((alertname) => builder.alert({ labels: { alertname }, ...fields })),
      nowMs,
    );
  };
  const explainHold = async () => {
    const explained = app.get(ExplainService).explain({ labels: { alertname: 'A' } });
    await cluster.advance(10_000);
    return (await explained).hold;
  };
  const heldAlerts = async () => {
    const found = app.get(ExplainService).heldAlerts();
    await cluster.advance(1000);
    return (await found).heldAlerts;
  };
  const heldInList = async (params: Readonly<Record<string, readonly string[]>>) => {
    const service = app.get(AlertsService);
    const list = service.cachedList(alertListQuery.parse(params));
    await cluster.advance(1000);
    return finish(service.groupsPage(await list, { limit: 10, offset: 0 }, 1)).heldAlerts?.count;
  };
  const silence = async (alertname: string): Promise<void> => {
    const { nowMs } = cluster;
    const times = { startsAtNs: msToNs(nowMs), endsAtNs: msToNs(nowMs + 60 * MINUTE) };
    const fields = { id: '', createdBy: 'ann', comment: '', annotations: {}, ...times };
    const saved = app
      .get(Silences)
      .set({ ...fields, matcherSets: [[equal('alertname', alertname)]] }, nowMs);
    await cluster.advance(5000);
    await saved;
  };
  post(['A']);
  post(lasting, 120 * MINUTE);
  await cluster.advance(MINUTE);
  await peer.kill();
  await cluster.advance(10 * MINUTE);
  expect(await explainHold()).toMatchObject({ delays: 'resolution' });
  sent.length = 0;
  return { cluster, post, explainHold, heldAlerts, heldInList, silence, sent, failing };
}

describe('a held resolution', () => {
  it('is sent before the page of a new alert, which opens a new incident', async () => {
    const { cluster, post, sent } = await startHold();
    post(['B']);
    await cluster.advance(9000);
    expect(sent).toEqual(['chat -A']);
    await cluster.advance(2000);
    expect(sent).toEqual(['chat -A', 'chat B']);
  });

  it('is in the status until the hold ends', async () => {
    const { cluster, heldAlerts } = await startHold();
    await cluster.advance(20 * MINUTE);
    expect(await heldAlerts()).toMatchObject({ count: 1, page: [{ title: 'A' }] });
    await cluster.advance(10 * MINUTE);
    expect(await heldAlerts()).toBeUndefined();
  });

  it('is in the alert lists whose filters match it, also while other alerts fire', async () => {
    const { heldInList } = await startHold({ lasting: ['B'] });
    expect(await heldInList({})).toBe(1);
    expect(await heldInList({ receiver: ['chat'], filter: ['alertname=A'] })).toBe(1);
    expect(await heldInList({ receiver: ['phone'] })).toBeUndefined();
    expect(await heldInList({ filter: ['alertname=B'] })).toBeUndefined();
  });

  it('is sent to an escalation step before the new alert reaches it', async () => {
    const { cluster, post, sent } = await startHold({ extensions: ESCALATION });
    post(['B']);
    await cluster.advance(MINUTE);
    expect(sent.filter((line) => line.startsWith('phone'))).toEqual(['phone -A', 'phone B']);
  });

  it('is not sent if the batch of a new alert resends the held one', async () => {
    const { cluster, post, sent } = await startHold();
    post(['B', 'A']);
    await cluster.advance(MINUTE);
    expect(sent).toEqual(['chat A B']);
  });

  it('of a silenced alert is sent when the hold ends', async () => {
    const { cluster, silence, sent } = await startHold(RESOLVES_MUTED);
    await silence('A');
    await cluster.advance(20 * MINUTE);
    expect(sent).toEqual([]);
    await cluster.advance(4 * MINUTE);
    expect(sent).toEqual(['chat -A']);
  });

  it('of a silenced alert is sent before the page of a new alert', async () => {
    const { cluster, post, silence, sent } = await startHold(RESOLVES_MUTED);
    await silence('A');
    await cluster.advance(3 * MINUTE);
    post(['B']);
    await cluster.advance(11_000);
    expect(sent).toEqual(['chat -A', 'chat B']);
  });

  it('is not sent for a new alert that began before the held one expired', async () => {
    const { cluster, post, sent } = await startHold();
    post(['B'], 4 * MINUTE, 9 * MINUTE);
    await cluster.advance(11_000);
    expect(sent).toEqual(['chat -A B']);
  });

  it('is retried if it fails after a silence has begun', async () => {
    const { cluster, silence, sent, failing } = await startHold(RESOLVES_MUTED);
    await silence('A');
    failing.add('chat');
    await cluster.advance(25 * MINUTE);
    failing.clear();
    await cluster.advance(3 * MINUTE);
    expect(sent).toEqual(['chat -A']);
  });

  it('does not make a silenced alert of its group page', async () => {
    const { cluster, silence, sent } = await startHold({ lasting: ['B'] });
    for (const name of ['A', 'B']) await silence(name);
    await cluster.advance(40 * MINUTE);
    expect(sent).toEqual([]);
  });

  it('is listed in a repeat, after which Explain names no hold', async () => {
    const { cluster, explainHold, sent } = await startHold({ lasting: ['B'] });
    await cluster.advance(12 * MINUTE);
    expect(sent).toEqual(['chat -A B']);
    expect(await explainHold()).toBeUndefined();
  });
});
