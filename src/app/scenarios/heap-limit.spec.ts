import { beforeEach, describe, expect, it } from '@jest/globals';
import { Registry } from '@prometheus-io/client';
import { AlertStore } from '../../alerts/alert-store.ts';
import { PAGE_SOURCE, pageAlert } from '../../alerts/sources/manual-page.ts';
import { SourceIntake } from '../../alerts/sources/source-intake.ts';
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
/** Where a storm stops: new alerts are rejected, but the reserve for sources is free. */
const STORM = (): number => 0.72;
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

async function postToSource(body: unknown, target = replica): Promise<void> {
  await Promise.all([target.postToSource('zabbix', body), cluster.advance(1500)]);
}

/** Posts one alert for each name in a single request. */
async function postAs(
  source: string,
  names: readonly string[],
  status: 'firing' | 'resolved' = 'firing',
): Promise<void> {
  const alerts = names.map((id) => ({
    ...pageAlert({ schedule: 'ops', id, message: id, by: 'Ann' }, { alertname: id }),
    identity: `${source}/id/${id}`,
    status,
  }));
  const intake = replica.parts.app.get(SourceIntake);
  const accepted = intake.accept({ ...PAGE_SOURCE, name: source }, alerts);
  await Promise.all([accepted.catch(() => undefined), cluster.advance(1500)]);
  await accepted;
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

describe('a source during a storm', () => {
  it('is notified while API v2 rejects new alerts', async () => {
    heap.live = STORM;
    expect(() => post(['New'])).toThrow('heap limit reached');
    await postToSource(PROBLEM);
    await cluster.advance(10_000);
    expect(cluster.notified).toEqual(['Disk firing']);
  });

  it('can add an alert however many it had before', async () => {
    await postAs('busy', storm(150));
    heap.live = STORM;
    await postAs('busy', ['New']);
    expect(replica.firingNames).toContain('New');
  });

  it('gets no error for the resolution of an unknown alert', async () => {
    heap.live = STORM;
    await expect(postAs('quiet', ['Unknown'], 'resolved')).resolves.toBeUndefined();
  });

  it('cannot use up the reserve of manual pages', async () => {
    heap.live = STORM;
    await expect(postAs('noisy', storm(150))).rejects.toThrow('50 of 150 alerts rejected');
    await postAs(PAGE_SOURCE.name, ['Page']);
    expect(replica.firingNames).toContain('Page');
  });

  it('regains its part of the reserve when its alerts have resolved', async () => {
    heap.live = STORM;
    await postAs('noisy', storm(100));
    await postAs('noisy', storm(100), 'resolved');
    await cluster.advance(60_000);
    await postAs('noisy', ['New']);
    expect(replica.firingNames).toEqual(['New']);
  });
});

describe('a source that finds the reserve full', () => {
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

  it('accepts the alert of a source from its peer, and notifies it if the peer fails', async () => {
    const peer = await cluster.start('b');
    await cluster.advance(15_000);
    heap.live = STORM;
    post(['New'], peer);
    await postToSource(PROBLEM, peer);
    await peer.kill();
    expect(cluster.notified).toEqual([]);
    await cluster.advance(60_000);
    expect(cluster.notified).toEqual(['Disk firing']);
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
