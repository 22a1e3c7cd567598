import { describe, expect, it } from '@jest/globals';
import { SourceIntake } from '../../alerts/sources/source-intake.ts';
import { zabbix } from '../../alerts/sources/testing/messages.ts';
import { Audit } from '../../audit/audit.ts';
import { ANY_AUDIT, ANY_FLUSH, HistoryService } from '../../explain/history/history.service.ts';
import { TimelineService } from '../../explain/timeline/timeline.service.ts';
import { memoryHistory } from '../../history/memory-history.ts';
import { type ClusterReplica, TestCluster } from '../testing/test-cluster.ts';

it.each([0, 5000])(
  'shows who resolved an alert on a replica whose clock is %d ms ahead of the resolving one',
  async (skewMs) => {
    const cluster = new TestCluster('gossip');
    const { clock } = cluster.network;
    const settle = async <T>(work: Promise<T>): Promise<T> =>
      (await Promise.all([work, cluster.advance(3000)]))[0];
    const a = await cluster.start('a', { history: memoryHistory(clock) });
    const b = await cluster.start('b', { history: memoryHistory(clock), skewMs });
    await cluster.advance(15_000);
    await settle(a.postToSource('zabbix', zabbix({ event_id: '9', event_name: 'Disk' })));
    await cluster.advance(20_000);
    const [alert] = a.firing;
    const [copy] = b.firing;
    if (alert === undefined || copy === undefined) throw new Error('the alert is not firing');

    const entry = { action: 'alert resolved', target: alert.labels.fingerprint } as const;
    const resolution = a.parts.app.get(SourceIntake).resolve(alert);
    await settle(resolution.then(() => a.parts.app.get(Audit).recordSystem('ann', entry)));
    const timeline = await settle(b.parts.app.get(TimelineService).timeline(copy.labels));
    expect(timeline?.events.find(({ kind }) => kind === 'resolved')).toMatchObject({ by: 'ann' });
    await Promise.all([a.kill(), b.kill()]);
  },
);

describe('the history of a gossip cluster', () => {
  const HOOK = "webhook_configs: [{ url: 'http://127.0.0.1/' }]";
  /** A route notifies the pager at once, and the chat escalates to it later. */
  const files = {
    main: `
route:
  receiver: chat
  group_wait: 5s
  group_interval: 30s
  routes: [{ receiver: pager, matchers: [alertname=A], continue: true }, { receiver: chat }]
receivers: [{ name: chat, ${HOOK} }, { name: pager, ${HOOK} }]`,
    extensions:
      'receivers: [{ name: chat, follow_ups: [{ unless: acknowledged, after: 2m, receiver: pager }] }]',
  };
  const settle = async <T>(cluster: TestCluster, work: Promise<T>): Promise<T> =>
    (await Promise.all([work, cluster.advance(3000)]))[0];

  it('names a replica that has left, until it returns with its disk', async () => {
    const cluster = new TestCluster('gossip', files);
    const { clock } = cluster.network;
    const history = memoryHistory(clock);
    const a = await cluster.start('a', { history: memoryHistory(clock) });
    const b = await cluster.start('b', { history });
    const departed = async (on: ClusterReplica, fromMs = -Infinity): Promise<unknown> => {
      await cluster.advance(60_000);
      const service = on.parts.app.get(HistoryService);
      const [flushes, audit] = await settle(
        cluster,
        Promise.all([
          service.flushes({ ...ANY_FLUSH, fromMs, limit: 1 }),
          service.audit({ ...ANY_AUDIT, fromMs, limit: 1 }),
        ]),
      );
      expect(audit.departedPeers).toEqual(flushes.departedPeers);
      return flushes.departedPeers?.map(({ name }) => name);
    };
    expect(await departed(a)).toBeUndefined();
    await b.kill();
    expect(await departed(a)).toEqual(['b']);
    expect(await departed(a, cluster.nowMs)).toBeUndefined();

    const emptyDisk = await cluster.start('b', { history: memoryHistory(clock) });
    expect(await departed(emptyDisk)).toEqual(['b']);
    const renamed = await cluster.start('c', { history });
    expect(await departed(a)).toBeUndefined();
    await Promise.all([a, emptyDisk, renamed].map((each) => each.kill()));
  });

  it('covers the last minutes of a replica that nobody saw leave, as after a restore', async () => {
    const cluster = new TestCluster('gossip');
    const { clock } = cluster.network;
    const history = memoryHistory(clock);
    const lost = [
      await cluster.start('a', { history }),
      await cluster.start('b', { history: memoryHistory(clock) }),
    ];
    await cluster.advance(300_000);
    const fromMs = cluster.nowMs;
    for (const replica of lost) await replica.kill();
    const restored = await cluster.start('a', { history });
    await cluster.advance(60_000);
    const service = restored.parts.app.get(HistoryService);
    const { departedPeers } = await settle(
      cluster,
      service.audit({ ...ANY_AUDIT, fromMs, limit: 1 }),
    );
    expect(departedPeers).toMatchObject([{ name: 'b' }]);
    await restored.kill();
  });

  it('names the sender of a notification, also after it has died with its history', async () => {
    const cluster = new TestCluster('gossip');
    const start = async (name: string): Promise<ClusterReplica> => {
      const replica = await cluster.start(name, { history: memoryHistory(cluster.network.clock) });
      replica.parts.cluster.directory.setInfo(name, {
        hostname: `host-${name}`,
        version: '1.2.3',
        peerName: '',
      });
      return replica;
    };
    const outcomes = async ({ parts }: ClusterReplica): Promise<unknown[]> => {
      const { flushes } = await settle(cluster, parts.app.get(HistoryService).latest({}, 10));
      return flushes.map(({ replicaName, integrations }) => ({ replicaName, ...integrations[0] }));
    };
    const [a, b] = [await start('a'), await start('b')];
    await cluster.advance(15_000);
    b.parts.cluster.directory.setInfo('a', { hostname: 'host-a', version: '1.2.3', peerName: '' });
    const { nowMs } = cluster;
    a.post({
      labels: { alertname: 'A' },
      startsAtMs: nowMs,
      updatedAtMs: nowMs,
      endsAtMs: nowMs + 3_600_000,
    });
    await cluster.advance(25_000);
    const skipped = { replicaName: 'host-b', kind: 'skipped', alreadySent: true, sentBy: 'host-a' };
    expect(await outcomes(a)).toMatchObject([
      skipped,
      { replicaName: 'host-a', kind: 'sent', sentBy: 'host-a' },
    ]);

    await a.kill();
    await cluster.advance(20_000);
    expect(await outcomes(b)).toMatchObject([skipped]);
    const [timeline] = await settle(
      cluster,
      Promise.all(b.firing.map(({ labels }) => b.parts.app.get(TimelineService).timeline(labels))),
    );
    expect(timeline?.events).toMatchObject([
      { kind: 'fired' },
      { kind: 'sent', sentBy: ['host-a'] },
    ]);
    expect(timeline?.departedPeers).toMatchObject([{ name: 'a', displayName: 'host-a' }]);
    await b.kill();
  });

  it('does not date an escalation by the first flush of a replica that replaced its sender', async () => {
    const cluster = new TestCluster('gossip', files);
    const { clock } = cluster.network;
    const a = await cluster.start('a', { history: memoryHistory(clock) });
    await cluster.advance(15_000);
    const { nowMs } = cluster;
    const times = { startsAtMs: nowMs, updatedAtMs: nowMs, endsAtMs: nowMs + 3_600_000 };
    a.post({ labels: { alertname: 'A' }, ...times });
    await cluster.advance(200_000);
    const b = await cluster.start('b', { history: memoryHistory(clock) });
    await cluster.advance(20_000);
    await a.kill();
    await cluster.advance(60_000);
    const [timeline] = await settle(
      cluster,
      Promise.all(b.firing.map(({ labels }) => b.parts.app.get(TimelineService).timeline(labels))),
    );
    expect(
      timeline?.events.map(
        ({ at, kind, receiver = '' }) => `${at.slice(14, 19)} ${kind} ${receiver}`,
      ),
    ).toEqual(['00:15 fired ', '00:20 sent chat', '00:20 sent pager', '02:20 sent pager']);
    expect(timeline?.departedPeers).toMatchObject([{ name: 'a' }]);
    await b.kill();
  });
});
