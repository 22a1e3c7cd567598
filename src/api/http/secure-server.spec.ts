import { once } from 'node:events';
import type { RequestListener } from 'node:http';
import { type ClientHttp2Session, connect, constants, type OutgoingHttpHeaders } from 'node:http2';
import type { AddressInfo } from 'node:net';
import { afterEach, describe, expect, it } from '@jest/globals';
import { NodeClock } from '../../base/node/node-clock.ts';
import { MemoryLogger } from '../../base/testing/memory-logger.ts';
import { CERTIFICATE } from '../web-auth/testing/certificates.ts';
import { TLS } from '../web-auth/testing/tls-settings.ts';
import { closeServers, type Listener, listenOn } from './listeners.ts';

const MIB = 1024 * 1024;
const LARGE_BODY = Buffer.alloc(4 * MIB);

const handle: RequestListener = ({ url }, response) => {
  if (url === '/large') response.end(LARGE_BODY);
  else if (url === '/endless') response.write('[');
  else response.end();
};

let servers: readonly Listener[] = [];
let session: ClientHttp2Session;

afterEach(async () => {
  session.destroy();
  await closeServers(servers, new NodeClock(), 0);
});

async function openSession(): Promise<void> {
  servers = await listenOn([{ host: '127.0.0.1', port: 0, text: '' }], {
    handle,
    tlsSettings: { ...TLS, http2: true },
    logger: new MemoryLogger(),
  });
  const { port } = servers[0]?.address() as AddressInfo;
  session = connect(`https://127.0.0.1:${port}`, {
    ca: CERTIFICATE,
    servername: 'localhost',
    maxSendHeaderBlockLength: MIB,
  });
  await once(session, 'remoteSettings');
}

async function status(headers: OutgoingHttpHeaders = {}): Promise<unknown> {
  const [response] = (await once(session.request(headers), 'response')) as [OutgoingHttpHeaders];
  return response[':status'];
}

/** Requests `path`, and cancels the request once the response has started. */
async function abandon(path: string): Promise<void> {
  const stream = session.request({ ':path': path });
  await once(stream, 'response');
  stream.close(constants.NGHTTP2_CANCEL);
  await once(stream.resume(), 'close');
}

function fields(count: number, value = 'x'): OutgoingHttpHeaders {
  return Object.fromEntries(Array.from({ length: count }, (_, i) => [`x-${i}`, value]));
}

describe('an HTTP/2 connection that a reverse proxy shares between clients', () => {
  it('accepts requests after 400 MiB of abandoned responses', async () => {
    await openSession();
    for (let i = 0; i < 100; i++) await abandon('/large');
    expect(await status()).toBe(200);
  });

  it('accepts requests while large responses wait for slow clients', async () => {
    await openSession();
    for (let i = 0; i < 8; i++) await status({ ':path': '/large' });
    expect(await status()).toBe(200);
  });

  it('accepts requests after a burst of cancellations', async () => {
    await openSession();
    for (let i = 0; i < 15; i++)
      await Promise.all(Array.from({ length: 100 }, () => abandon('/endless')));
    expect(await status()).toBe(200);
  });

  it('accepts a request with as many cookies as a browser keeps', async () => {
    await openSession();
    expect(await status(fields(200))).toBe(200);
  });

  it.each([
    ['too many header fields', fields(300)],
    ['oversized headers', fields(2, 'a'.repeat(32_700))],
  ])('rejects only the request that has %s', async (_, headers) => {
    await openSession();
    await status();
    await expect(status(headers)).rejects.toThrow('NGHTTP2_ENHANCE_YOUR_CALM');
    expect(await status()).toBe(200);
  });

  it('lets a client send 1 MiB per round trip', async () => {
    await openSession();
    await status();
    expect(session.remoteSettings.initialWindowSize).toBe(MIB);
    expect(session.state.remoteWindowSize).toBe(MIB);
  });
});
