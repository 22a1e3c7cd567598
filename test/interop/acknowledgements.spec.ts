import { expect, it } from '@jest/globals';
import { postJson } from '../support/http.ts';
import { InteropCluster } from './cluster.ts';
import { flushTimesMs, untilFlushed, untilGroupsDeleted } from './flushes.ts';
import { type Kind, WAIT_MS } from './replica.ts';

const REPEAT_MS = 10_000;

it.each<[first: Kind, second: Kind, groupInterval: string]>([
  // Longer than the peer wait: otherwise Alertmanager itself sends a stale snapshot after a resolution.
  ['tocsin', 'alertmanager', '7s'],
  ['alertmanager', 'tocsin', '3s'],
])(
  'in a cluster of %s and %s nobody repeats what is acknowledged, and what is new comes at once',
  async (first, second, groupInterval) => {
    await using cluster = await InteropCluster.create();
    const { sink, replicas } = cluster;
    const config = `
route: { receiver: hook, group_by: [team], group_wait: 1s, group_interval: ${groupInterval}, repeat_interval: ${REPEAT_MS}ms }
receivers: [{ name: hook, webhook_configs: [{ url: '${sink.url()}' }] }]
`;
    const flags = ['--cluster.peer-timeout=4s', '--log.level=debug'];
    for (const kind of [first, second]) await cluster.start(kind, { config, flags });
    await cluster.together();
    const post = async (names: readonly string[], endsAt?: string): Promise<void> => {
      const alerts = names.map((alertname) => ({ labels: { alertname, team: 'db' }, endsAt }));
      await cluster.postAlerts(alerts);
    };
    const notified = (): string[] =>
      sink.deliveries.map(({ payload }) =>
        payload.alerts.map(({ labels, status }) => `${labels['alertname']}:${status}`).join(' '),
      );
    await post(['A']);
    await sink.waitUntil((all) => all.length > 0, 30_000);
    const tocsin = replicas.find(({ kind }) => kind === 'tocsin');
    const found = await fetch(`${tocsin?.server.url ?? ''}/api/v2/alerts`);
    const alerts = ((await found.json()) as readonly { readonly fingerprint: string }[]).map(
      ({ fingerprint }) => fingerprint,
    );
    const url = `${tocsin?.server.url ?? ''}/api/ext/v1/acknowledgements`;
    expect((await postJson(url, { alerts, by: 'ann' })).status).toBe(201);
    const before = notified().length;
    await untilFlushed(replicas, 'db', Date.now() + 3 * REPEAT_MS);
    expect(notified()).toHaveLength(before);
    await post(['A', 'B']);
    const postedAtMs = Date.now();
    await sink.waitUntil((all) => all.length > before, WAIT_MS);
    await post(['A', 'B'], new Date().toISOString());
    await untilGroupsDeleted(replicas);
    expect(notified().slice(before)).toEqual(['A:firing B:firing', 'A:resolved B:resolved']);
    // No replica finished a flush with the new alert before it was notified.
    const notifiedAtMs = sink.deliveries[before]?.atMs ?? Infinity;
    const isBetween = (atMs: number): boolean => atMs > postedAtMs && atMs < notifiedAtMs;
    for (const replica of replicas)
      expect(flushTimesMs(replica).filter(isBetween).length).toBeLessThanOrEqual(1);
  },
  180_000,
);
