import { describe, expect, it } from '@jest/globals';
import { zabbix } from '../../alerts/sources/testing/messages.ts';
import { StorageStatus } from '../../api/storage-status.ts';
import { DAY_MS, HOUR_MS } from '../../base/duration.ts';
import { Engine } from '../testing/engine.ts';
import { TestCluster } from '../testing/test-cluster.ts';

const MAIN = `
route:
  receiver: chat
  group_by: [alertname]
  group_wait: 1s
  group_interval: 30s
  routes: [{ matchers: [alertname=Slow], group_wait: 10m }]
receivers: [{ name: chat, webhook_configs: [{ url: http://chat }] }, { name: phone }]
`;

function start(): Promise<Engine> {
  return Engine.start({ main: MAIN, extensions: '' }, '2026-03-02T02:00:00Z');
}

/** Crashes at 02:00:10, and restarts with the fault. */
async function restart(engine: Engine, kind: 'unreadable' | 'unmounted' | 'read-only') {
  await engine.until('02:00:10');
  engine.disk.faults.set({ kind });
  return engine.crash();
}

async function recoverAt(engine: Engine, time: string): Promise<void> {
  await engine.until(time);
  engine.disk.faults.set(undefined);
  await engine.clock.advance(10_000);
}

const names = ({ store }: Engine): string[] =>
  Array.from(store.values(), ({ labels }) => labels.get('alertname')).sort();

describe.each(['unreadable', 'unmounted', 'read-only'] as const)(
  'a disk that is %s at startup',
  (kind) => {
    it('is reported, and loses neither stored nor new silences and alerts', async () => {
      const first = await start();
      await first.silence('alertname', 'Old', HOUR_MS);
      first.fire('Stored');
      const engine = await restart(first, kind);
      const status = engine.app.get(StorageStatus);
      expect(status.problems).toMatchObject([{ error: expect.stringContaining('not loaded') }]);
      await engine.silence('alertname', 'New', HOUR_MS);
      engine.fire('Paged');
      await recoverAt(engine, '02:01:00');
      engine.fire('Old New');
      await engine.until('02:02:00');
      expect(status.problems).toEqual([]);

      const next = await engine.crash();
      await next.until('02:05:00');
      expect(names(next)).toEqual(['New', 'Old', 'Paged', 'Stored']);
      expect(next.notified).toEqual(['02:00:01 chat Stored', '02:00:11 chat Paged']);
    });

    it.each(['02:01:00', '03:00:00'])(
      'notifies once of a resolution before a load at %s',
      async (time) => {
        const first = await start();
        first.fire('A');
        const engine = await restart(first, kind);
        engine.resolve('A');
        await recoverAt(engine, time);
        await engine.until('03:10:00');
        expect(engine.notified.map((line) => line.slice(9))).toEqual(['chat A', 'chat -A']);
      },
    );

    it('keeps the timer of a waiting group', async () => {
      const first = await start();
      first.fire('Slow');
      const engine = await restart(first, kind);
      await recoverAt(engine, '02:05:00');
      await engine.until('02:20:00');
      expect(engine.notified).toEqual(['02:10:00 chat Slow']);
    });

    it('keeps the acknowledgement of an alert that is resent with another start', async () => {
      const first = await start();
      first.fire('A');
      await first.until('02:00:05');
      await first.acknowledge('A');
      const engine = await restart(first, kind);
      await engine.until('02:00:20');
      engine.fire('A');
      await recoverAt(engine, '02:01:00');
      const { length } = engine.notified;
      await engine.until('07:00:00');
      expect(engine.notified).toHaveLength(length);
    });

    it('does not extend a stored alert by the time until the load', async () => {
      const first = await start();
      const nowMs = first.clock.now();
      first.post('A', { startsAtMs: nowMs, endsAtMs: nowMs + 240_000 });
      const engine = await restart(first, kind);
      await recoverAt(engine, '02:10:00');
      expect(engine.notified.map((line) => line.slice(9))).toEqual(['chat A', 'chat -A']);
    });
  },
);

it('resolves a stored missing-heartbeat alert whose heartbeat returned before the load', async () => {
  const extensions =
    'expected_alerts: [{ name: prometheus, matchers: [alertname=Watchdog], group_by: [job], known: [{ job: p }], for: 1m }]';
  const first = await Engine.start({ main: MAIN, extensions }, '2026-03-02T01:55:00Z');
  const engine = await restart(first, 'unreadable');
  engine.fire('Watchdog', { job: 'p' });
  await recoverAt(engine, '02:00:20');
  await engine.until('02:01:00');
  expect(engine.notified.map((line) => line.slice(14))).toEqual([
    'ExpectedAlertMissing',
    'Watchdog',
    '-ExpectedAlertMissing',
  ]);
});

it('keeps the timer of an escalation that began again before the load', async () => {
  const extensions = `
receivers:
  - { name: chat, follow_ups: [{ receiver: phone, after: 5m, unless: acknowledged }] }
  - { name: phone, webhook_configs: [{ url: 'http://phone' }] }`;
  const first = await Engine.start({ main: MAIN, extensions }, '2026-03-02T01:58:00Z');
  first.fire('A');
  const engine = await restart(first, 'unreadable');
  engine.resend('A');
  await recoverAt(engine, '02:01:00');
  const next = await engine.crash();
  await next.until('02:10:00');
  expect(next.notified.filter((line) => line.includes('phone'))).toEqual(['02:03:01 phone A']);
});

describe('a replica whose disk is unreadable at startup', () => {
  it("ends a source's stored alert whose recovery had other labels", async () => {
    const cluster = new TestCluster('gossip');
    const flags = ['--no-cluster.share-alerts'];
    const problem = zabbix({ event_id: '1', event_name: 'Disk' });
    const first = await cluster.start('a', { flags });
    const { disk } = first.parts;
    await Promise.all([first.postToSource('zabbix', problem), cluster.advance(60_000)]);
    await first.kill();
    disk.faults.set({ kind: 'unreadable' });
    const next = await cluster.start('a', { disk, flags });
    await next.postToSource('zabbix', { ...problem, event_name: 'Resolved', event_value: '0' });
    disk.faults.set(undefined);
    await cluster.advance(120_000);
    expect([next.firingNames, cluster.notified]).toEqual([[], ['Disk firing', 'Disk resolved']]);
  });

  it('does not page for a stored alert that has resolved on its peer', async () => {
    const cluster = new TestCluster('gossip');
    const [first, peer] = [await cluster.start('a'), await cluster.start('b')];
    const { disk } = first.parts;
    const labels = { alertname: 'A' };
    await cluster.advance(30_000);
    peer.post({ labels, endsAtMs: cluster.nowMs + DAY_MS });
    await cluster.advance(60_000);
    await first.kill();
    peer.post({ labels, endsAtMs: cluster.nowMs });
    await cluster.advance(35 * 60_000);
    disk.faults.set({ kind: 'unreadable' });
    const next = await cluster.start('a', { disk });
    await cluster.advance(60_000);
    disk.faults.set(undefined);
    await cluster.advance(120_000);
    expect([next.firingNames, cluster.notified]).toEqual([[], ['A firing', 'A resolved']]);
  });
});
