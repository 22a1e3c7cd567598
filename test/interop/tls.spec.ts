import { describe, expect, it } from '@jest/globals';
import { httpRequest } from '../support/http.ts';
import { Replica } from '../support/replica.ts';
import { writeTlsConfig } from './certificates.ts';
import { InteropCluster } from './cluster.ts';
import { type Kind, programOf } from './replica.ts';

const LIMIT_MS = 150_000;

/** Shows TLS traffic in either program. */
const SENT = /^alertmanager_tls_transport_packet_bytes_sent_total [1-9]/m;

/** A replica without TLS tries to join, and must not become a member. */
const outsider = (cluster: InteropCluster): Promise<Replica> =>
  Replica.start({
    program: programOf('tocsin'),
    config: cluster.config,
    peers: cluster.replicas.map(({ gossip }) => gossip),
  });

describe('over mutual TLS', () => {
  it.concurrent.each<[first: Kind, second: Kind]>([
    ['tocsin', 'tocsin'],
    ['tocsin', 'alertmanager'],
    ['alertmanager', 'tocsin'],
  ])(
    '%s and %s know each other, share silences short and long, and notify once',
    (first, second) =>
      InteropCluster.with(async (cluster) => {
        const file = await writeTlsConfig(cluster.directory);
        cluster.flags = [...cluster.flags, `--cluster.tls-config=${file}`];
        await cluster.start(first);
        const stranger = await outsider(cluster);
        const late = await cluster.start(second);
        await cluster.together();
        await cluster.exchangeSilences();
        await cluster.exchangeSilences('x'.repeat(900));
        await cluster.notifyOnce(['A', 'B', 'C']);
        for (const { server } of cluster.replicas)
          expect((await httpRequest(`${server.url}/metrics`)).text).toMatch(SENT);
        expect((await stranger.cluster()).peers).toHaveLength(1);
        await stranger.stop();
        await cluster.stop(late);
        await cluster.together();
        expect(cluster.sink.deliveries).toHaveLength(6);
      }),
    LIMIT_MS,
  );
});
