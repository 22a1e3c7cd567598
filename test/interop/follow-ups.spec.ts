import { expect, it } from '@jest/globals';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { getJson, postJson } from '../support/http.ts';
import { InteropCluster } from './cluster.ts';
import {
  flushTimesMs,
  untilFlushesStarted,
  untilGroupsDeleted,
  untilPeerWaitsEnded,
} from './flushes.ts';
import type { Kind } from './replica.ts';

/** A repeat comes with a flush: after 12 s. */
const REPEAT_MS = 11_000;
/** Longer than the third replica's peer wait, so that all replicas flush at the same times unless one stalls. */
const GROUP_INTERVAL_MS = 6000;

const EXTENSIONS = `
receivers:
  - { name: chat, follow_ups: [{ unless: acknowledged, after: 7s, receiver: phone, repeat_interval: 1h }] }
`;

it.each<readonly [Kind, Kind, Kind]>([
  ['alertmanager', 'tocsin', 'tocsin'],
  ['tocsin', 'tocsin', 'alertmanager'],
])(
  'in a cluster of %s, %s and %s one replica follows up what nobody has acknowledged, and all heed who has',
  async (...kinds) => {
    await using cluster = await InteropCluster.create();
    const { sink, replicas, directory } = cluster;
    const extensions = join(directory, 'tocsin.yml');
    await writeFile(extensions, EXTENSIONS);
    const hook = `webhook_configs: [{ url: '${sink.url()}' }]`;
    const config = `
route: { receiver: chat, group_by: [alertname], group_wait: 1s, group_interval: ${GROUP_INTERVAL_MS}ms, repeat_interval: ${REPEAT_MS}ms }
receivers: [{ name: chat, ${hook} }, { name: phone, ${hook} }]
`;
    for (const kind of kinds) {
      const own = kind === 'tocsin' ? [`--config.extensions=${extensions}`] : [];
      const flags = ['--cluster.peer-timeout=2s', '--log.level=debug', ...own];
      await cluster.start(kind, { config, flags });
    }
    await cluster.together();
    /** `phone A firing`, in the order of receivers and alerts. */
    const notified = (from = 0): readonly string[] =>
      sink.deliveries
        .slice(from)
        .map(({ payload }) =>
          [payload.receiver, payload.groupLabels['alertname'], payload.status].join(' '),
        )
        .sort();

    await cluster.post(['A', 'B']);
    await sink.waitUntil((all) => all.length === 2, 30_000);
    expect(notified()).toEqual(['chat A firing', 'chat B firing']);
    const url = replicas.find(({ kind }) => kind === 'tocsin')?.server.url ?? '';
    const all = (await getJson(`${url}/api/v2/alerts`)) as readonly {
      readonly fingerprint: string;
      readonly labels: Readonly<Record<string, string>>;
    }[];
    const alerts = all
      .filter(({ labels }) => labels['alertname'] === 'B')
      .map((each) => each.fingerprint);
    expect(
      (await postJson(`${url}/api/ext/v1/acknowledgements`, { alerts, by: 'ann' })).status,
    ).toBe(201);

    // A escalates once and repeats at its receiver. B does neither.
    await sink.waitUntil((all) => all.length === 5, 60_000);
    expect(notified(2)).toEqual(['chat A firing', 'chat A firing', 'phone A firing']);
    // If only the third replica's flush saw the resolution, its peer wait would end at the first one's next flush.
    const flushesPerGroup = Math.max(...replicas.map((each) => flushTimesMs(each, 'A').length));
    for (const name of ['A', 'B']) await untilFlushesStarted(replicas, name, flushesPerGroup);
    // After its peer wait, Alertmanager notifies with the alerts as they were when the wait began.
    for (const replica of replicas.filter(({ kind }) => kind === 'alertmanager'))
      await untilPeerWaitsEnded(replica, 2 * flushesPerGroup);
    const before = sink.deliveries.length;
    await cluster.post(['A', 'B'], new Date().toISOString());
    await untilGroupsDeleted(replicas);
    expect(notified(before)).toEqual(['chat A resolved', 'chat B resolved', 'phone A resolved']);
  },
  180_000,
);
