import { Agent, type IncomingMessage, request } from 'node:http';
import { Agent as SecureAgent } from 'node:https';
import type { AddressInfo } from 'node:net';
import { once } from 'node:events';
import { expect, it } from '@jest/globals';
import { NodeClock } from '../../base/node/node-clock.ts';
import { MemoryLogger } from '../../base/testing/memory-logger.ts';
import { CERTIFICATE } from '../web-auth/testing/certificates.ts';
import { TLS } from '../web-auth/testing/tls-settings.ts';
import { closeServers, listenOn, MAX_HEAD_BYTES } from './listeners.ts';
import type { TlsSettings } from './secure-server.ts';

it.each<[string, TlsSettings | undefined]>([
  ['plain HTTP', undefined],
  ['TLS', { ...TLS, http2: false }],
  ['TLS with HTTP/2 enabled', { ...TLS, http2: true }],
])('an oversized URL gets 431 over %s, on reused and new connections', async (_, tlsSettings) => {
  const servers = await listenOn([{ host: '127.0.0.1', port: 0, text: '' }], {
    handle: (_request, response) => response.end(),
    tlsSettings,
    logger: new MemoryLogger(),
  });
  const { port } = servers[0]?.address() as AddressInfo;
  const options = { keepAlive: true, ca: CERTIFICATE, servername: 'localhost' };
  const agent = tlsSettings === undefined ? new Agent(options) : new SecureAgent(options);
  const protocol = tlsSettings === undefined ? 'http:' : 'https:';
  const statuses: (number | undefined)[] = [];
  try {
    for (const share of [0.9, 1.1, 8]) {
      const path = `/${'a'.repeat(share * MAX_HEAD_BYTES)}`;
      const sent = request({ protocol, host: '127.0.0.1', port, path, agent }).end();
      const [response] = (await once(sent, 'response')) as [IncomingMessage];
      await once(response.resume(), 'end');
      statuses.push(response.statusCode);
    }
  } finally {
    agent.destroy();
    await closeServers(servers, new NodeClock(), 0);
  }
  expect(statuses).toEqual([200, 431, 431]);
});
