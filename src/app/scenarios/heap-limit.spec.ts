import { beforeEach, describe, expect, it } from '@jest/globals';
import { Registry } from '@prometheus-io/client';
import { AlertStore } from '../../alerts/alert-store.ts';
import { zabbix } from '../../alerts/sources/testing/messages.ts';
import { AlertIntake } from '../../api/ingestion/alert-intake.ts';
import { Logger } from '../../base/logger.ts';
import { FakeHeap } from '../../base/testing/fake-heap.ts';
import type { MemoryLogger } from '../../base/testing/memory-logger.ts';
import { finish } from '../../base/time-slices.ts';
import { LabelInterner } from '../../labels/interner.ts';
import { type ClusterReplica, TestCluster } from '../testing/test-cluster.ts';

const HOUR = 3_600_000;
const FULL = (): number => 0.9;
const PROBLEM = zabbix({ event_id: '1', event_name: 'Disk' });

let cluster: TestCluster;
let heap: FakeHeap;
let replica: ClusterReplica;

beforeEach(async () => {
  cluster = new TestCluster('database');
  heap = new FakeHeap();
  replica = await cluster.start('a', { heap });
  await cluster.advance(15_000);
});

/** Posts to API v2. A name with a leading hyphen is resolved. */
function post(names: readonly string[], target = replica): void {
  const endsAt = new Date(cluster.network.clock.now()).toISOString();
  const alerts = names.map((name) =>
    name.startsWith('-')
      ? { labels: { alertname: name.slice(1) }, endsAt }
      : { labels: { alertname: name } },
  );
  finish(target.parts.app.get(AlertIntake).acceptInSteps(JSON.stringify(alerts), HOUR));
}

async function postToSource(body: unknown): Promise<void> {
  await Promise.all([replica.postToSource('zabbix', body), cluster.advance(1500)]);
}

async function rejectedFrom(origin: string): Promise<number | undefined> {
  const metric = replica.parts.app
    .get(Registry)
    .getSingleMetric('tocsin_alerts_heap_limited_total');
  return (await metric?.get())?.values.find(({ labels }) => labels['origin'] === origin)?.value;
}

const storm = (count: number): string[] => Array.from({ length: count }, (_, i) => `Storm${i}`);

describe('API v2 at the heap limit', () => {
  it('rejects only the new alerts of a batch, and notifies for the known ones', async () => {
    post(['Firing', 'Resolving']);
    await cluster.advance(10_000);
    post(['Waiting']);
    heap.live = FULL;
    expect(() => post(['New', 'Firing', '-Resolving'])).toThrow('1 of 3 alerts rejected');
    await cluster.advance(40_000);
    expect(cluster.notified).toEqual([
      'Firing firing',
      'Resolving firing',
      'Waiting firing',
      'Resolving resolved',
    ]);
    expect(await rejectedFrom('api')).toBe(1);
  });

  it('retains no labels of rejected alerts, and logs once a minute', () => {
    heap.live = FULL;
    for (let i = 0; i < 2; i++) expect(() => post(storm(10))).toThrow('heap limit reached');
    const { app } = replica.parts;
    expect(app.get(LabelInterner).size).toBe(0);
    const { lines } = app.get<MemoryLogger>(Logger);
    expect(lines.filter(({ message }) => message.includes('heap limit'))).toHaveLength(1);
  });

  it('stops within a batch, and accepts new alerts again soon after the storm resolves', async () => {
    heap.live = () => replica.parts.app.get(AlertStore).size / 160;
    expect(() => post(storm(200))).toThrow('72 of 200 alerts rejected');
    await cluster.advance(1000);
    post(storm(128).map((name) => `-${name}`));
    await cluster.advance(60_000);
    post(['New']);
    expect(replica.firingNames).toEqual(['New']);
  });
});

describe('a source at the heap limit', () => {
  it('cannot add an alert, but can change the labels of a known one and resolve it', async () => {
    await postToSource(PROBLEM);
    heap.live = FULL;
    const other = zabbix({ event_id: '2', event_name: 'Memory' });
    await expect(postToSource(other)).rejects.toMatchObject({ code: 'source.heap-limit' });
    await postToSource({ ...PROBLEM, event_name: 'Renamed' });
    expect(replica.firingNames).toEqual(['Renamed']);
    await postToSource({ ...PROBLEM, event_value: '0' });
    expect([replica.firingNames, await rejectedFrom('source')]).toEqual([[], 1]);
  });
});

describe('a replica at the heap limit', () => {
  it('applies updates from its peer, and fetches new alerts once it has space', async () => {
    const peer = await cluster.start('b');
    post(['Known'], peer);
    await cluster.advance(15_000);
    heap.live = FULL;
    post(['-Known', 'New'], peer);
    await cluster.advance(60_000);
    expect([replica.firingNames, await rejectedFrom('peer')]).toEqual([[], 1]);
    expect(cluster.notified).toContain('New firing');
    heap.live = () => 0;
    await cluster.advance(2000);
    expect(replica.firingNames).toEqual(['New']);
  });
});

describe('stored alerts that exceed the heap limit', () => {
  async function restart(withHeap: FakeHeap): Promise<void> {
    await cluster.advance(2000);
    await replica.kill();
    replica = await cluster.start('a', { disk: replica.parts.disk, heap: withHeap });
  }

  it('are kept if the previous process held them, unless it is crashing repeatedly', async () => {
    post(storm(5));
    heap.live = () => 0.89;
    await restart(heap);
    expect(replica.firingNames).toHaveLength(5);
    await cluster.advance(400_000);
    await restart(heap);
    expect(replica.firingNames).toHaveLength(5);
    await restart(heap);
    expect(replica.firingNames).toEqual([]);
  });

  it('are dropped for good from a smaller heap, newest first, and those of sources last', async () => {
    post(storm(5));
    await postToSource(PROBLEM);
    const small = Object.assign(new FakeHeap(), { limitBytes: heap.limitBytes / 2 });
    let rows = 0;
    small.live = () => (rows++ < 2 ? 0.7 : 0.81);
    await restart(small);
    const restored = ['Disk', 'Storm0', 'Storm1'];
    expect([replica.firingNames, await rejectedFrom('storage')]).toEqual([restored, 3]);
    await restart(new FakeHeap());
    expect(replica.firingNames).toEqual(restored);
  });
});
