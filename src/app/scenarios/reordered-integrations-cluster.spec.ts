// Replicas agree on an integration's notification log entry, whichever lists they have.
import { describe, expect, it } from '@jest/globals';
import { ConfigReloader } from '../../config/reloader.ts';
import { NotificationLog } from '../../notify/log/notification-log.ts';
import { failing } from '../../notify/testing/pipeline-lab.ts';
import { type ClusterReplica, TestCluster } from '../testing/test-cluster.ts';

const MINUTE = 60_000;
/** Enough for each replica to be the first in the sending order of some. */
const GROUPS = 8;

/** Makes a replica use the log as Alertmanager and 0.14.0 do: by position, and copying the notes that it does not know. */
function ignoreOwners({ parts: { app } }: ClusterReplica): void {
  const log = app.get(NotificationLog);
  const of = log.of.bind(log);
  const wrapped = new WeakSet();
  log.of = (receiver) => {
    const slot = of(receiver);
    if (wrapped.has(slot)) return slot;
    wrapped.add(slot);
    const record = slot.record.bind(slot);
    slot.peek = () => undefined;
    slot.record = (groupKey, sent, nowMs) => {
      const notes = Object.entries(sent.notes ?? {}).filter(([name]) => name !== 'owner');
      return record(groupKey, { ...sent, notes: Object.fromEntries(notes) }, nowMs);
    };
    return slot;
  };
  for (const { receiver } of log.allOf('team')) log.of(receiver);
}

describe('replicas', () => {
  /** Starts a replica for each list of webhooks, and notifies a firing alert in every group. */
  async function startCluster(lists: readonly string[], legacy: readonly number[] = []) {
    const cluster = new TestCluster('gossip');
    const current = [...lists];
    const down = new Set<string>();
    let sent: string[] = [];
    const start = async (i: number, previous?: ClusterReplica): Promise<ClusterReplica> => {
      const names = (): string[] => current[i]?.split(' ') ?? [];
      const files = {
        get main() {
          const hooks = names().map((name) => `{ url: 'http://hooks.test/${name}' }`);
          return `
route: { receiver: team, group_by: [group], group_wait: 5s, group_interval: 1m }
receivers: [{ name: team, webhook_configs: [${hooks.join()}] }]`;
        },
        extensions: '',
      };
      return cluster.start(`replica-${i}`, {
        files,
        ...(previous && { disk: previous.parts.disk }),
        notifierOf: (_receiver, index) => {
          const name = names()[index] ?? '';
          return {
            notify: ({ alerts }) => {
              if (down.has(name)) return Promise.resolve(failing(true));
              const isFiring = alerts.some(({ status }) => status === 'firing');
              sent.push(`${name} ${isFiring ? 'firing' : 'resolved'}`);
              return Promise.resolve({ kind: 'sent' });
            },
          };
        },
      });
    };
    const replicas: ClusterReplica[] = [];
    for (const i of lists.keys()) replicas.push(await start(i));
    for (const [i, replica] of replicas.entries()) if (legacy.includes(i)) ignoreOwners(replica);
    await cluster.advance(MINUTE);
    const startsAtMs = cluster.nowMs;
    const lab = {
      down,
      post(alertname: string, forMs = 60 * MINUTE): void {
        const times = { startsAtMs, endsAtMs: cluster.nowMs + forMs };
        for (const replica of replicas)
          for (let group = 0; group < GROUPS; group++)
            replica.post({ labels: { alertname, group: `${group}` }, ...times });
      },
      async reload(i: number, list: string): Promise<void> {
        current[i] = list;
        const reloader = replicas[i]?.parts.app.get(ConfigReloader);
        if (reloader !== undefined) await cluster.network.clock.complete(reloader.reload());
      },
      async restart(i: number, isLegacy = false): Promise<void> {
        await replicas[i]?.kill();
        const replica = await start(i, replicas[i]);
        if (isLegacy) ignoreOwners(replica);
        replicas[i] = replica;
      },
      /** The notifications of the next three minutes, per group. */
      async next(): Promise<Record<string, number>> {
        await cluster.advance(3 * MINUTE);
        const counts = Array.from(
          Map.groupBy(sent, (line) => line),
          ([line, { length }]) => [line, length / GROUPS] as const,
        );
        sent = [];
        return Object.fromEntries(counts);
      },
    };
    lab.post('X');
    return { ...lab, first: await lab.next() };
  }

  it('page only the added webhook while they reload in turn', async () => {
    const lab = await startCluster(['old', 'old', 'old']);
    await lab.reload(0, 'new old');
    expect(await lab.next()).toEqual({ 'new firing': 1 });
    await lab.reload(1, 'new old');
    expect(await lab.next()).toEqual({});
    await lab.reload(2, 'new old');
    await lab.restart(0);
    expect(await lab.next()).toEqual({});
    lab.post('X', 0);
    expect(await lab.next()).toEqual({ 'new resolved': 1, 'old resolved': 1 });
  });

  it.each([
    ['a b', 'b a'],
    ['a b', 'b'],
  ])('notify each webhook once while they keep the lists "%s" and "%s"', async (before, after) => {
    const lab = await startCluster([before, before]);
    await lab.reload(0, after);
    expect(await lab.next()).toEqual({});
    lab.post('Y');
    expect(await lab.next()).toEqual({ 'a firing': 1, 'b firing': 1 });
    lab.post('X', 0);
    lab.post('Y', 0);
    expect(await lab.next()).toEqual({ 'a resolved': 1, 'b resolved': 1 });
  });

  it('page each webhook once for a new group while their lists differ', async () => {
    expect((await startCluster(['new old', 'old'])).first).toEqual({
      'new firing': 1,
      'old firing': 1,
    });
  });

  it('send once if each has its own address for the same webhook', async () => {
    const { first } = await startCluster(['east', 'west']);
    expect((first['east firing'] ?? 0) + (first['west firing'] ?? 0)).toBe(1);
  });

  it('page a failing webhook when it recovers, although their lists differ in order', async () => {
    const lab = await startCluster(['a b', 'b a']);
    lab.down.add('b');
    lab.post('Y');
    expect(await lab.next()).toEqual({ 'a firing': 1 });
    lab.down.clear();
    expect(await lab.next()).toEqual({ 'b firing': 1 });
  });

  describe('with one that knows no owners', () => {
    it('send each notification once through an upgrade and a rollback', async () => {
      const lab = await startCluster(['a b', 'a b'], [0, 1]);
      await lab.restart(0);
      expect(await lab.next()).toEqual({});
      lab.post('Y');
      expect(await lab.next()).toEqual({ 'a firing': 1, 'b firing': 1 });
      await lab.restart(0, true);
      expect(await lab.next()).toEqual({});
      lab.post('X', 0);
      lab.post('Y', 0);
      expect(await lab.next()).toEqual({ 'a resolved': 1, 'b resolved': 1 });
    });

    it.each(['new a b', 'b a', 'b'])(
      'notify every webhook of "%s", at most twice, and then stay quiet',
      async (list) => {
        const lab = await startCluster(['a b', 'a b'], [1]);
        for (const i of [0, 1]) await lab.reload(i, list);
        await lab.next();
        for (const [change, status] of [
          [() => lab.post('Y'), 'firing'],
          [() => ['X', 'Y'].forEach((name) => lab.post(name, 0)), 'resolved'],
          [() => lab.post('Z'), 'firing'],
        ] as const) {
          change();
          const counts = await lab.next();
          const expected = list.split(' ').map((name) => `${name} ${status}`);
          expect(Object.keys(counts).sort()).toEqual(expected.sort());
          expect(Object.values(counts).filter((count) => count < 1 || count > 2)).toEqual([]);
          expect(await lab.next()).toEqual({});
        }
      },
    );
  });
});
