// Incidents across replicas: the shipped modules on virtual time.
import { hash } from 'node:crypto';
import { beforeEach, describe, expect, it, jest } from '@jest/globals';
import { AlertBuilder } from '../../alerts/testing/builders.ts';
import { Records } from '../../cluster/records/records.ts';
import { Silences } from '../../muting/silences/silences.ts';
import { equal } from '../../muting/silences/testing/a-silence.ts';
import { INCIDENT_KIND } from '../escalation/incident-kind.ts';
import { IncidentRecords } from '../escalation/incident-records.ts';
import { msToNs } from '../../state/records/records.ts';
import { stopApplication } from '../../app/lifecycle.ts';
import { type ClusterReplica, TestCluster } from '../../app/testing/test-cluster.ts';
import { ESCALATION_CLOCKS_KIND } from '../escalation/legacy/clock-kind.ts';

const MINUTE = 60_000;
const MAIN = `
route: { receiver: chat, group_by: [alertname], group_wait: 1s, group_interval: 30s }
receivers:
  - { name: chat, webhook_configs: [{ url: 'http://chat.test/' }] }
  - { name: phone, webhook_configs: [{ url: 'http://phone.test/' }] }
`;
const EXTENSIONS = `
receivers:
  - { name: chat, follow_ups: [{ after: 4m, unless: acknowledged, receiver: phone }] }
`;

let cluster: TestCluster;
let startMs: number;

beforeEach(() => {
  cluster = new TestCluster('gossip', { main: MAIN, extensions: EXTENSIONS });
  startMs = cluster.network.clock.now();
});

function post(
  replicas: readonly ClusterReplica[],
  startsAtMs: number,
  endsInMs = 60 * MINUTE,
): void {
  const nowMs = cluster.network.clock.now();
  const times = { startsAtMs, endsAtMs: nowMs + endsInMs, updatedAtMs: nowMs };
  for (const replica of replicas) replica.post({ labels: { alertname: '磁盘已满' }, ...times });
}

function silence({ parts: { app } }: ClusterReplica, forMs: number): void {
  const nowMs = cluster.network.clock.now();
  const times = { startsAtNs: msToNs(nowMs), endsAtNs: msToNs(nowMs + forMs) };
  const scope = { id: '', matcherSets: [[equal('alertname', '磁盘已满')]], annotations: {} };
  void app.get(Silences).set({ ...scope, ...times, createdBy: 'ann', comment: '' }, nowMs);
}

const until = (minutes: number): Promise<void> =>
  cluster.advance(startMs + minutes * MINUTE - cluster.network.clock.now());

/** The minutes in which the alert was escalated. */
const escalations = (): number[] =>
  cluster.pages
    .filter(({ receiver }) => receiver === 'phone')
    .map(({ atMs }) => Math.floor((atMs - startMs) / MINUTE));

function recordsOf({ parts: { app } }: ClusterReplica): object[] {
  return [...app.get(Records).registrations]
    .filter(({ kind }) => kind.name === INCIDENT_KIND.name)
    .flatMap(({ set }) => [...set.values()]);
}

describe('an incident in a cluster', () => {
  it('escalates on time if a follower lacks the alert that continues it', async () => {
    const flags = ['--no-cluster.share-alerts'];
    const [a, b] = [await cluster.start('a', { flags }), await cluster.start('b', { flags })];
    await until(0.5);
    const firedAtMs = cluster.nowMs;
    post([a, b], firedAtMs);
    await until(2.5);
    const { nowMs } = cluster;
    const times = { startsAtMs: nowMs, endsAtMs: nowMs + 60 * MINUTE, updatedAtMs: nowMs };
    // For this group, b is first in the sending order.
    b.post({ labels: { alertname: '磁盘已满', instance: 'next' }, ...times });
    await until(3.2);
    post([a, b], firedAtMs, 0);
    await until(8);
    expect(escalations()).toEqual([4]);
  });

  it.each(['a', 'b'])(
    'sends a short alert to a step without a delay if %s has crashed',
    async (name) => {
      cluster = new TestCluster('gossip', {
        main: MAIN,
        extensions: EXTENSIONS.replace('4m', '0s'),
      });
      const [a, b] = [await cluster.start('a'), await cluster.start('b')];
      const [crashed, survivor] = name === 'a' ? [a, b] : [b, a];
      await until(0.5);
      await crashed.kill();
      post([survivor], cluster.nowMs, 2500);
      await until(2);
      expect(escalations()).not.toEqual([]);
    },
  );

  it.each(['a', 'b'])(
    'keeps the timer of a replaced alert if both replicas crash, and %s loses its disk',
    async (name) => {
      const [a, b] = [await cluster.start('a'), await cluster.start('b')];
      await until(0.5);
      const firedAtMs = cluster.nowMs;
      post([a, b], firedAtMs);
      await until(2);
      const times = { startsAtMs: cluster.nowMs, endsAtMs: cluster.nowMs + 60 * MINUTE };
      const next = { labels: { alertname: '磁盘已满', instance: 'next' }, ...times };
      for (const replica of [a, b]) replica.post(next);
      await until(2.6);
      post([a, b], firedAtMs, 0);
      await until(3.3);
      await Promise.all([a.kill(), b.kill()]);
      const restarted = [
        await cluster.start('a', name === 'a' ? {} : { disk: a.parts.disk }),
        await cluster.start('b', name === 'b' ? {} : { disk: b.parts.disk }),
      ];
      await until(3.8);
      for (const replica of restarted) replica.post(next);
      await until(8);
      expect(escalations()).toEqual([4]);
    },
  );

  it('is saved by a follower that shuts down before its turn', async () => {
    cluster = new TestCluster('database', { main: MAIN, extensions: EXTENSIONS });
    const flags = ['--no-cluster.share-alerts'];
    const a = await cluster.start('a', { flags });
    // For this group, b is first in the sending order. It lacks the alert, and so writes no record.
    const b = await cluster.start('b', { flags });
    await until(0.5);
    post([a], cluster.nowMs);
    await cluster.advance(1100);
    expect(recordsOf(b)).toEqual([]);
    await Promise.all([stopApplication(a.parts.app), until(1)]);
    expect(recordsOf(b)).toHaveLength(1);
  });

  it('ends when a follower sends the resolution in place of a crashed replica', async () => {
    const [a, b] = [await cluster.start('a'), await cluster.start('b')];
    await until(0.5);
    const firedAtMs = cluster.nowMs;
    post([a, b], firedAtMs);
    await until(1.9);
    post([a, b], firedAtMs, 0);
    await until(2);
    // For this group, b is first in the sending order. Its next flush is a second later.
    await b.kill();
    await until(3);
    const firedAgainAtMs = cluster.nowMs;
    post([a], firedAgainAtMs);
    post([await cluster.start('b', { disk: b.parts.disk })], firedAgainAtMs);
    await until(8);
    expect(escalations()).toEqual([7]);
  });

  it('escalates on time after a rollout onto empty disks', async () => {
    const hourAgoMs = startMs - 60 * MINUTE;
    const a = await cluster.start('a');
    post([a], hourAgoMs);
    await until(2);
    post([await cluster.start('b')], hourAgoMs);
    await until(3);
    await a.kill();
    await until(6);
    expect(escalations()).toEqual([4]);
  });

  it.each(['none', 'a', 'b', 'c'])(
    'sends a step with after: 0s once, after at most one peer wait (crashed replica: %s)',
    async (crashed) => {
      cluster = new TestCluster('gossip', {
        main: MAIN,
        extensions: EXTENSIONS.replace('4m', '0s'),
      });
      const replicas = new Map<string, ClusterReplica>();
      for (const name of ['a', 'b', 'c']) replicas.set(name, await cluster.start(name));
      await cluster.advance(MINUTE);
      post([...replicas.values()], cluster.nowMs);
      await replicas.get(crashed)?.kill();
      for (const forMs of [crashed === 'none' ? 2000 : 17_000, 3 * MINUTE]) {
        await cluster.advance(forMs);
        expect(cluster.pages.map(({ receiver }) => receiver).sort()).toEqual(['chat', 'phone']);
      }
    },
  );

  it('resumes from the timers that 0.5.0 shared', async () => {
    // The key and the content are those that 0.5.0 writes for this group.
    const group = hash('sha256', '0 {}\nchat\n{}:{alertname="磁盘已满"}').slice(0, 32);
    await until(2);
    const b = await cluster.start('b');
    const { fingerprint } = new AlertBuilder(startMs).alert({
      labels: { alertname: '磁盘已满' },
    }).labels;
    const clocks = [
      { fingerprint, firingSinceMs: startMs - 60 * MINUTE, revision: 0, sinceMs: startMs },
    ];
    for (const { kind, set } of b.parts.app.get(Records).registrations)
      if (kind.name === ESCALATION_CLOCKS_KIND.name)
        set.merge({ group, changedAtMs: startMs, clocks }, cluster.nowMs);
    post([b], startMs - 60 * MINUTE);
    await until(7);
    expect(escalations()).toEqual([4]);
  });

  it('keeps the time spent muted for a replica that joins later', async () => {
    const a = await cluster.start('a');
    post([a], startMs);
    await until(0.9);
    silence(a, 2 * MINUTE);
    await until(3.5);
    post([await cluster.start('b')], startMs);
    await until(4.5);
    await a.kill();
    await until(8);
    expect(escalations()).toEqual([6]);
  });

  it('does not write while nothing changes', async () => {
    const replicas = [await cluster.start('a'), await cluster.start('b')];
    await until(0.5);
    post(replicas, startMs);
    await until(1);
    const before = replicas.map((each) => recordsOf(each));
    await until(4.4);
    expect(before.map((records) => records.length)).toEqual([1, 1]);
    expect(replicas.map((each) => recordsOf(each))).toEqual(before);
  });

  it('is recorded by one replica', async () => {
    const replicas = [await cluster.start('a'), await cluster.start('b'), await cluster.start('c')];
    const writes = replicas.map(({ parts }) => jest.spyOn(parts.app.get(IncidentRecords), 'put'));
    await until(0.5);
    post(replicas, startMs);
    await until(6);
    expect(escalations()).toEqual([4]);
    expect(writes.map(({ mock }) => mock.calls.length).sort()).toEqual([0, 0, 2]);
  });

  it.each(['a', 'b'])('is recorded although %s has just crashed', async (name) => {
    const [a, b] = [await cluster.start('a'), await cluster.start('b')];
    const [crashed, survivor] = name === 'a' ? [a, b] : [b, a];
    await until(0.5);
    await crashed.kill();
    post([survivor], startMs);
    await cluster.advance(3500);
    expect(recordsOf(survivor)).toHaveLength(1);
  });

  it('ignores the record of an earlier firing whose resolution was missed', async () => {
    const flags = ['--no-cluster.share-alerts'];
    const a = await cluster.start('a', { flags });
    post([a], startMs);
    const b = await cluster.start('b', { flags });
    await until(1);
    await a.kill();
    await until(2);
    post([b], cluster.network.clock.now());
    await until(8);
    expect(escalations()).toEqual([6]);
  });

  it('starts over on a replica that was down while an escalated alert resolved and fired again', async () => {
    const [a, b] = [await cluster.start('a'), await cluster.start('b')];
    post([a, b], startMs);
    await until(5);
    await a.kill();
    post([b], startMs, 0);
    await until(6.9);
    post([b], cluster.network.clock.now());
    await cluster.start('a', { disk: a.parts.disk });
    await until(12);
    expect(escalations()).toEqual([4, 10]);
  });

  it('starts over on a replica that has just learned of a muted resolution', async () => {
    const [a, b] = [await cluster.start('a'), await cluster.start('b')];
    post([a, b], startMs);
    await until(1);
    await a.kill();
    silence(b, MINUTE);
    post([b], startMs, 0);
    await until(3.05);
    const restarted = await cluster.start('a', { disk: a.parts.disk });
    await cluster.advance(3000);
    post([restarted], cluster.network.clock.now());
    await until(9);
    expect(escalations()).toEqual([7]);
  });

  it.each(['a', 'b'])('starts when a silence ends while %s is starting', async (name) => {
    const replicas = { a: await cluster.start('a'), b: await cluster.start('b') };
    const restarted = name === 'a' ? replicas.a : replicas.b;
    silence(replicas.a, 3.05 * MINUTE);
    await until(0.005);
    post([replicas.a, replicas.b], startMs);
    await until(2);
    await restarted.kill();
    await until(3.06);
    await cluster.start(name, { disk: restarted.parts.disk });
    await until(9);
    expect(escalations()).toEqual([7]);
  });

  it('keeps an added timer when a replica returns that missed the first notification', async () => {
    const files = { main: MAIN.replace('group_wait: 1s', 'group_wait: 20s'), extensions: '' };
    const [a, b] = [await cluster.start('a', { files }), await cluster.start('b', { files })];
    post([a, b], startMs);
    await until(0.25);
    await b.kill();
    await until(1);
    // The alert was notified before escalation was configured, so its timer starts at the next flush.
    await a.kill();
    await cluster.start('a', { disk: a.parts.disk });
    await until(3);
    await cluster.start('b', { disk: b.parts.disk });
    await until(8);
    expect(escalations()).toEqual([5]);
  });

  it('starts over when a resolved alert fires again with the same start time', async () => {
    const replicas = [await cluster.start('a'), await cluster.start('b')];
    post(replicas, startMs);
    await until(1);
    post(replicas, startMs, 0);
    await until(2);
    post(replicas, startMs);
    await until(8);
    expect(escalations()).toEqual([6]);
  });
});
