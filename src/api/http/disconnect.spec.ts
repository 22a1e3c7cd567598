import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { type AddressInfo, connect } from 'node:net';
import { text } from 'node:stream/consumers';
import { connect as connectTls } from 'node:tls';
import { afterEach, describe, expect, it } from '@jest/globals';
import { NodeClock } from '../../base/node/node-clock.ts';
import { MemoryLogger } from '../../base/testing/memory-logger.ts';
import { CERTIFICATE } from '../web-auth/testing/certificates.ts';
import { TLS } from '../web-auth/testing/tls-settings.ts';
import { hasDisconnected } from './disconnect.ts';
import { closeServers, type Listener, listenOn } from './listeners.ts';

const REQUEST = 'POST / HTTP/1.1\r\nHost: tocsin\r\nContent-Length: 2\r\n\r\n{}';

let servers: readonly Listener[] = [];
afterEach(() => closeServers(servers, new NodeClock(), 0));

async function listen(tls?: { readonly http2: boolean }) {
  const { promise, resolve } = Promise.withResolvers<[IncomingMessage, ServerResponse]>();
  servers = await listenOn([{ host: '127.0.0.1', port: 0, text: '' }], {
    handle: (...exchange) => resolve(exchange),
    tlsSettings: tls && { ...tls, ...TLS },
    logger: new MemoryLogger(),
  });
  return { port: (servers[0]?.address() as AddressInfo).port, exchange: promise };
}

describe('hasDisconnected', () => {
  async function check([request]: [IncomingMessage, ServerResponse]): Promise<boolean> {
    const { socket } = request;
    await text(request);
    return hasDisconnected(socket, new NodeClock());
  }

  it('is false while the client waits for the response', async () => {
    const { port, exchange } = await listen();
    const client = connect(port, '127.0.0.1');
    client.write(REQUEST);
    expect(await check(await exchange)).toBe(false);
    client.destroy();
  });

  it('is true if the client left while the event loop was blocked', async () => {
    const { port, exchange } = await listen();
    const client = `net.connect(${port}, '127.0.0.1').end(process.argv[1], () => process.exit())`;
    execFileSync(process.execPath, ['-e', client, REQUEST]);
    expect(await check(await exchange)).toBe(true);
  });
});

describe('a client that closes its sending side before its request is read', () => {
  it.each([
    ['plain HTTP', undefined],
    ['HTTPS', { http2: false }],
    ['HTTPS with HTTP/2 enabled', { http2: true }],
  ])('gets a response over %s', async (_, tls) => {
    const { port, exchange } = await listen(tls);
    const target = { port, host: '127.0.0.1' };
    const client = tls
      ? connectTls({ ...target, ca: CERTIFICATE, servername: 'localhost' })
      : connect(target);
    client.end(REQUEST);
    const [request, response] = await exchange;
    if (!request.socket.readableEnded) await once(request.socket, 'end');
    response.end(await text(request));
    expect(await text(client)).toMatch(/^HTTP\/1.1 200 .*\{\}$/s);
  });
});
