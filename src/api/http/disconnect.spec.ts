import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { createServer, type IncomingMessage, type Server } from 'node:http';
import { type AddressInfo, connect } from 'node:net';
import { text } from 'node:stream/consumers';
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { NodeClock } from '../../base/node/node-clock.ts';
import { hasDisconnected } from './disconnect.ts';

const REQUEST = 'POST / HTTP/1.1\r\nHost: tocsin\r\nContent-Length: 2\r\n\r\n{}';

describe('hasDisconnected', () => {
  let server: Server;
  let port: number;

  beforeEach(async () => {
    server = createServer().listen(0, '127.0.0.1');
    await once(server, 'listening');
    ({ port } = server.address() as AddressInfo);
  });
  afterEach(() => server.close().closeAllConnections());

  async function checkNextRequest(): Promise<boolean> {
    const [request] = (await once(server, 'request')) as [IncomingMessage];
    const { socket } = request;
    await text(request);
    return hasDisconnected(socket, new NodeClock());
  }

  it('is false while the client waits for the response', async () => {
    const client = connect(port, '127.0.0.1');
    client.write(REQUEST);
    expect(await checkNextRequest()).toBe(false);
    client.destroy();
  });

  it('is true if the client left while the event loop was blocked', async () => {
    const client = `net.connect(${port}, '127.0.0.1').end(process.argv[1], () => process.exit())`;
    execFileSync(process.execPath, ['-e', client, REQUEST]);
    expect(await checkNextRequest()).toBe(true);
  });
});
