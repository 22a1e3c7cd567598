// Worker thread of a Kafka output. Loading the client (about a second) and compression would block the event loop.
import type { ConnectionOptions } from '@platformatic/kafka';
import dns from 'node:dns';
import { workerData } from 'node:worker_threads';
import { lookupWith } from '../../go/dns/resolver.ts';
import { NodeClock } from '../../base/node/node-clock.ts';
import { nodeResolver } from '../../go/dns/node-resolver.ts';
import { readTextFileSync } from '../../base/node/text-file.ts';
import { serveRequests } from '../../base/node/worker-server.ts';
import { Secret } from '../../base/secret.ts';
import { SecureContexts } from '../../go/tls/secure-contexts.ts';
import { readTlsNow, tlsOptions } from '../../go/http-client/transport/tls-material.ts';
import { eventBinary } from './event-binary.ts';
import type { KafkaRequest, KafkaThreadData } from './kafka-messages.ts';
import { KafkaProducer } from './kafka-producer.ts';

// The client has no `lookup` option. This affects only this thread, whose end also cancels the lookups.
Object.assign(dns, {
  lookup: lookupWith(nodeResolver(new NodeClock()), new AbortController().signal),
});

const data = workerData as KafkaThreadData;
const contexts = new SecureContexts();
const producer = new KafkaProducer(data, connectionOptions);

function connectionOptions(): ConnectionOptions {
  if (data.tls === undefined) return {};
  const { key, ...rest } = data.tls;
  const config = { ...rest, ...(key !== undefined && { key: new Secret(key) }) };
  const optionsFor = tlsOptions(config, readTlsNow(config, readTextFileSync), contexts);
  // One set of options serves all brokers.
  const { servername, ...shared } = optionsFor(data.brokers[0] ?? '');
  const hasFinalDot = data.brokers.some((broker) => broker.includes('.:'));
  return {
    tls: {
      ...shared,
      checkServerIdentity: (host, certificate) =>
        optionsFor(host).checkServerIdentity(host, certificate),
    },
    // With `true`, the client sends each broker's host as it is, and brokers reject a name with a final dot.
    tlsServerName: config.serverName ? (servername ?? false) : !hasFinalDot,
  };
}

serveRequests({
  handle: ({ events }: KafkaRequest) =>
    producer.send(events.map((json) => Buffer.from(data.isProtobuf ? eventBinary(json) : json))),
});
