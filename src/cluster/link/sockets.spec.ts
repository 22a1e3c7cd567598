import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { Registry } from '@prometheus-io/client';
import type { Endpoint } from '../../base/endpoint.ts';
import { NodeClock } from '../../base/node/node-clock.ts';
import { MemoryLogger } from '../../base/testing/memory-logger.ts';
import { SeededRandom } from '../../base/testing/seeded-random.ts';
import { fixture } from '../../receivers/testing/certificates.ts';
import { Cluster } from '../cluster.ts';
import { ClusterMetrics } from '../cluster.metrics.ts';
import { replicaClient, replicaHandler } from '../database/replica-http.ts';
import { Replicas } from '../database/replicas.ts';
import { seal, unseal } from '../database/sealed.ts';
import { Memberlist } from '../gossip/memberlist.ts';
import { type ClusterDelegate, type Membership, OWN_META } from '../membership.ts';
import { openNodeTransport } from '../../go/memberlist/transport/node-transport.ts';
import { RecordingObserver } from '../../go/memberlist/transport/testing/recording-observer.ts';
import type { ClusterTls } from '../../go/memberlist/transport/tls/cluster-tls.ts';
import { openTlsTransport } from '../../go/memberlist/transport/tls/tls-transport.ts';
import { MAX_PAYLOAD_BYTES } from './channel.ts';
import { clusterOptions } from './testing/test-network.ts';

const HOST = '127.0.0.1';
const LABEL = 'prod';
const KEY = new Uint8Array(32);

const clock = new NodeClock();
const random = new SeededRandom(1);
const logger = new MemoryLogger();

const credentials = (name: string) => () =>
  Promise.resolve({ cert: fixture(name), key: fixture(`${name}-key`), ca: fixture('ca') });
const TLS: ClusterTls = {
  clientAuth: { requestCert: true, rejectUnauthorized: true },
  rejectionReason: () => undefined,
  server: credentials('server'),
  client: credentials('client-a'),
};

/** A bound socket, and the membership to run on it. `seed` is the endpoint of the first replica. */
type Listen = (
  name: string,
  seed?: Endpoint,
) => Promise<{ endpoint: Endpoint; membership: (delegate: ClusterDelegate) => Membership }>;

let cleanup: AsyncDisposableStack;
beforeEach(() => void (cleanup = new AsyncDisposableStack()));
afterEach(() => cleanup.disposeAsync());

function gossip(tls?: ClusterTls, observer = new RecordingObserver()): Listen {
  return async (name) => {
    const options = {
      listen: { host: HOST, port: 0 },
      label: LABEL,
      compress: true,
      timeoutMs: 10_000,
    };
    const deps = { clock, observer };
    const transport = await (tls === undefined
      ? openNodeTransport(options, deps)
      : openTlsTransport(options, tls, deps));
    const identity = { name, endpoint: transport.bound, meta: OWN_META, label: LABEL };
    return {
      endpoint: transport.bound,
      membership: (delegate) =>
        new Memberlist(identity, { transport, clock, random, logger, delegate }),
    };
  };
}

const http: Listen = async (name, seed) => {
  const server = createServer().listen(0, HOST);
  cleanup.defer(() => server.close().closeAllConnections());
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  const send = replicaClient().post;
  const post = async (address: string, bytes: Uint8Array): Promise<Uint8Array> =>
    unseal(KEY, await send(address, seal(KEY, bytes, random)));
  return {
    endpoint: { host: HOST, port },
    membership: (delegate) => {
      const replicas = new Replicas(
        { name, address: `http://${HOST}:${port}/` },
        { clock, logger, delegate, post, hasReadDatabase: () => true },
      );
      const handle = async (bytes: Uint8Array): Promise<Uint8Array> =>
        seal(KEY, await replicas.receive(unseal(KEY, bytes)), random);
      server.on(
        'request',
        replicaHandler('/', handle, logger, () => undefined),
      );
      if (seed !== undefined) {
        const row = { name: 'a', address: `http://${HOST}:${seed.port}/`, leaseMs: 60_000 };
        clock.after(0, () => replicas.listed([row], clock.monotonic()));
      }
      return replicas;
    },
  };
};

async function createCluster(
  listen: Listen,
  name: string,
  seed?: Endpoint,
): Promise<[Cluster, Endpoint]> {
  const { endpoint, membership } = await listen(name, seed);
  const cluster = new Cluster(clusterOptions(name, endpoint, seed === undefined ? [] : [seed]), {
    clock,
    logger,
    membership,
    metrics: new ClusterMetrics(new Registry(), name),
    resolver: { addresses: (host) => Promise.resolve([host]) },
  });
  cleanup.defer(() => cluster.close());
  return [cluster, endpoint];
}

describe('replicaClient', () => {
  it('aborts a request to an unresponsive replica when its connections are closed', async () => {
    const server = createServer().listen(0, HOST);
    cleanup.defer(() => server.close().closeAllConnections());
    await once(server, 'listening');
    const { port } = server.address() as AddressInfo;
    const client = replicaClient();
    const response = client.post(`http://${HOST}:${port}/`, Uint8Array.of(1));
    await once(server, 'request');

    client.closeConnections();

    await expect(response).rejects.toMatchObject({ code: 'ECONNRESET' });
  });
});

describe('PeerLink on real sockets', () => {
  it.each([
    ['TCP', gossip()],
    ['TLS', gossip(TLS)],
    ['encrypted HTTP', http],
  ])('carries messages and the largest request over %s', async (_transport, listen) => {
    const [a, seed] = await createCluster(listen, 'a');
    const [b] = await createCluster(listen, 'b', seed);
    const received: string[] = [];
    a.link.channel('test', {
      onMessage: (data) => received.push(Buffer.from(data).toString()),
      onRequest: (data) => data,
    });
    const joined = Promise.withResolvers<string>();
    const channel = b.link.channel('test', { onPeerJoined: joined.resolve });
    a.start();
    b.start();
    const peer = await joined.promise;

    const messages = Array.from({ length: 2000 }, (_, i) => `磁盘 ${i}`);
    for (const message of messages) channel.broadcast(Buffer.from(message));
    const payload = Buffer.alloc(MAX_PAYLOAD_BYTES, 'alertname="DiskFull"');
    const response = await channel.request(peer, payload, 25_000);

    expect(payload.equals(response)).toBe(true);
    expect(received).toEqual(messages);
  });

  it.each([
    ['TCP', undefined],
    ['TLS', TLS],
  ])('reuses one %s connection for consecutive batches', async (_transport, tls) => {
    const observer = new RecordingObserver();
    const [a, seed] = await createCluster(gossip(tls, observer), 'a');
    const [b] = await createCluster(gossip(tls), 'b', seed);
    a.link.channel('test', { priority: 'high', onRequest: (data) => data });
    const joined = Promise.withResolvers<string>();
    const channel = b.link.channel('test', { priority: 'high', onPeerJoined: joined.resolve });
    a.start();
    b.start();
    const peer = await joined.promise;

    for (let i = 0; i < 20; i++) await channel.request(peer, Uint8Array.of(i), 25_000);

    // The margin allows for push/pull and for probes that fall back to a stream.
    expect(observer.streams.inbound).toBeLessThan(10);
    expect(observer.failures).toEqual([]);
  });
});
