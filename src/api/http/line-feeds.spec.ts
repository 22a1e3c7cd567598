import { createServer, type Server } from 'node:http';
import { type AddressInfo, connect } from 'node:net';
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { acceptBareLineFeeds } from './line-feeds.ts';

let server: Server;
let served: string[] = [];

beforeEach(async () => {
  served = [];
  server = createServer((request, response) => {
    let body = '';
    request.on('data', (chunk: Buffer) => (body += chunk.toString('latin1')));
    request.on('end', () => {
      served.push(`${request.method} ${request.url} ${body} ${request.socket.remoteAddress}`);
      response.end();
    });
  });
  acceptBareLineFeeds(server);
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
});

afterEach(() => {
  server.closeAllConnections();
  server.close();
});

/** Sends the parts in order, and returns the first lines of the responses received before the connection closes. */
function send(...parts: readonly string[]): Promise<readonly string[]> {
  return new Promise((resolve, reject) => {
    let text = '';
    const socket = connect((server.address() as AddressInfo).port, '127.0.0.1', () => {
      void (async () => {
        for (const part of parts) {
          socket.write(part, 'latin1');
          for (let i = 0; i < 5; i++) await new Promise((next) => setImmediate(next));
        }
      })();
    });
    socket.on('data', (data) => (text += data.toString('latin1')));
    socket.on('error', reject);
    socket.on('close', () => resolve(text.match(/^HTTP.*$/gm) ?? []));
  });
}

const OK = 'HTTP/1.1 200 OK';
const BAD = 'HTTP/1.1 400 Bad Request';

describe('requests whose lines end in LF', () => {
  it.each([
    ['of HTTP/1.0', ['GET /a HTTP/1.0\n\n'], 'GET /a  127.0.0.1'],
    ['of HTTP/1.1', ['GET /a HTTP/1.1\nHost: a\n\n'], 'GET /a  127.0.0.1'],
    ['in part', ['GET /a HTTP/1.1\r\nHost: a\n\n'], 'GET /a  127.0.0.1'],
    ['that are typed', ['GET /a HTTP/1.1\n', 'Host: a\n', '\n'], 'GET /a  127.0.0.1'],
    [
      'with a body, which stays as it is',
      ['POST /a HTTP/1.1\nHost: a\nContent-Length: 6\n\n\n\xfc', '\r\n\n\n'],
      'POST /a \n\xfc\r\n\n\n 127.0.0.1',
    ],
  ])('%s get a response, then the connection closes', async (_name, parts, expected) => {
    expect(await send(...parts)).toEqual([OK]);
    expect(served).toEqual([expected]);
  });
});

describe('rejected requests', () => {
  it.each([
    ['nonsense', 'nonsense\n\n'],
    ['nonsense with the right line ends', 'nonsense\r\n\r\n'],
    [
      'a request whose end two programs could see in different places',
      'POST /a HTTP/1.1\nHost: a\nContent-Length: 2\nTransfer-Encoding: chunked\n\n0\r\n\r\n',
    ],
    ['a head without end', `GET /a HTTP/1.1\nHost: a\n${'x: y\n'.repeat(20_000)}`],
  ])('is %s', async (_name, text) => {
    expect(await send(text)).toEqual([BAD]);
    expect(served).toEqual([]);
  });

  it('include a bare-LF request after another request, which is not handled twice', async () => {
    const first = 'POST /a HTTP/1.1\r\nHost: a\r\nContent-Length: 0\r\n\r\n';
    await send(`${first}POST /b HTTP/1.1\nHost: a\nContent-Length: 0\n\n`);
    expect(served.map((each) => each.split(' ')[1])).toEqual(['/a']);
  });
});
