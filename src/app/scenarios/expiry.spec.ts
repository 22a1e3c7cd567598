import { afterEach, describe, expect, it } from '@jest/globals';
import { AlertStore } from '../../alerts/alert-store.ts';
import { isExpired } from '../../alerts/expiry.ts';
import { finish } from '../../base/time-slices.ts';
import { TRANSPORTS } from '../../cluster/link/testing/test-network.ts';
import { TimelineService } from '../../explain/timeline/timeline.service.ts';
import { ReceiverMonitor } from '../../generation/receiver-monitor.ts';
import { memoryHistory } from '../../history/memory-history.ts';
import { LabelInterner } from '../../labels/interner.ts';
import type { Notifier } from '../../notify/notifier.ts';
import { type ClusterReplica, type ReplicaOptions, TestCluster } from '../testing/test-cluster.ts';

const MINUTE = 60_000;
const LABELS = { alertname: 'NodeDown' };

let cluster: TestCluster;
let a: ClusterReplica;
let b: ClusterReplica;
let startsAtMs: number;
let notified: string[];

const notifier: Notifier = {
  notify: ({ alerts }) => {
    notified.push(...alerts.map((each) => (isExpired(each) ? 'expired' : each.status)));
    return Promise.resolve({ kind: 'sent' });
  },
};

function start(name: string, options?: ReplicaOptions): Promise<ClusterReplica> {
  return cluster.start(name, {
    notifier,
    history: memoryHistory(cluster.network.clock),
    ...options,
  });
}

/** Fires the alert through a load balancer. */
async function fire(transport: (typeof TRANSPORTS)[number]): Promise<void> {
  cluster = new TestCluster(transport);
  notified = [];
  a = await start('a');
  b = await start('b');
  await cluster.advance(15_000);
  startsAtMs = cluster.nowMs;
  for (const target of [a, b, a]) await post(target, 4 * MINUTE);
}

/** Posts the alert, and waits for Prometheus's resend interval. */
function post(target: ClusterReplica, lifetimeMs: number): Promise<void> {
  target.post({ labels: LABELS, startsAtMs, endsAtMs: cluster.nowMs + lifetimeMs });
  return cluster.advance(MINUTE);
}

/** The minute of the last receipt in each replica's timeline, after the store has collected the alert. */
async function recordedExpiries(): Promise<(number | undefined)[]> {
  await cluster.advance(6 * MINUTE);
  const timelines = [a, b].map(({ parts: { app } }) => {
    app.get(AlertStore).collect(cluster.nowMs);
    return app.get(TimelineService).timeline(app.get(LabelInterner).intern(LABELS));
  });
  await cluster.advance(3000);
  return (await Promise.all(timelines)).map(
    (each) => each?.expiry && (Date.parse(each.expiry.lastReceivedAt) - startsAtMs) / MINUTE,
  );
}

afterEach(() => Promise.all([a.kill(), b.kill()]));

describe.each(TRANSPORTS)('behind a load balancer, over %s', (transport) => {
  it.each(['a', 'b'])('an alert expires everywhere after a last resend to %s', async (name) => {
    await fire(transport);
    await post(name === 'a' ? a : b, 4 * MINUTE);
    expect(await recordedExpiries()).toEqual([3, 3]);
    expect(notified).toEqual(['firing', 'expired']);
  });

  it.each([
    ['a', 0],
    ['a', 5000],
    ['b', 5000],
  ])('one recovery to %s, %d ms in the future, is not an expiry', async (name, aheadMs) => {
    await fire(transport);
    await post(name === 'a' ? a : b, aheadMs);
    expect(await recordedExpiries()).toEqual([undefined, undefined]);
    expect(notified).toEqual(['firing', 'resolved']);
  });
});

it('shows a recovery in the timeline of a replica that missed it during a partition', async () => {
  await fire('gossip');
  cluster.network.isolated.add('b');
  await post(a, 0);
  await cluster.advance(5 * MINUTE);
  cluster.network.isolated.clear();
  expect(await recordedExpiries()).toEqual([undefined, undefined]);
});

it('reports no expiry after a restart, because the recovery may have been lost', async () => {
  await fire('gossip');
  await Promise.all([a.kill(), b.kill()]);
  await cluster.advance(MINUTE);
  a = await start('a', { disk: a.parts.disk });
  b = await start('b', { disk: b.parts.disk });
  expect(await recordedExpiries()).toEqual([undefined, undefined]);
  expect(notified).toEqual(['firing', 'resolved']);
});

it("reports the last alert and a receiver's last notification on every replica", async () => {
  await fire('gossip');
  for (const { app } of [a.parts, b.parts]) {
    expect(app.get(AlertStore).lastReceivedAtMs).toBe(startsAtMs + 2 * MINUTE);
    const [health] = finish(app.get(ReceiverMonitor).receiverHealth());
    expect(health?.lastSuccessAtMs).toBeGreaterThan(startsAtMs);
  }
  expect(notified).toEqual(['firing']);
});
