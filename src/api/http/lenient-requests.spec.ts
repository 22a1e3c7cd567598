import { once } from 'node:events';
import { createServer, type Server } from 'node:http';
import { type AddressInfo, connect } from 'node:net';
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { acceptLenientRequests } from './lenient-requests.ts';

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
  acceptLenientRequests(server);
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

describe('a URL with unescaped UTF-8', () => {
  const FIRST = 'GET /first HTTP/1.1\r\nHost: a\r\n\r\n';
  const UNESCAPED = 'GET /a?site=Z\xc3\xbcrich HTTP/1.1\r\nHost: a\r\n\r\n';
  const ESCAPED = 'GET /a?site=Z%c3%bcrich  127.0.0.1';

  it('is escaped', async () => {
    expect(await send(UNESCAPED)).toEqual([OK]);
    expect(served).toEqual([ESCAPED]);
  });

  it('is escaped on a reused connection', async () => {
    const socket = connect((server.address() as AddressInfo).port, '127.0.0.1');
    socket.write(FIRST);
    await once(socket, 'data');
    socket.write(UNESCAPED, 'latin1');
    await once(socket.resume(), 'close');
    expect(served).toEqual(['GET /first  127.0.0.1', ESCAPED]);
  });

  it('is rejected behind another request in its packet, which is not handled twice', async () => {
    await send(FIRST + UNESCAPED);
    expect(served.map((each) => each.split(' ')[1])).toEqual(['/first']);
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
