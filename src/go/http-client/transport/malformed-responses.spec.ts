import { createServer } from 'node:net';
import { afterEach, describe, expect, it } from '@jest/globals';
import { aSender, post } from '../../../receivers/testing/senders.ts';
import {
  type Responder,
  listen,
  PROTOCOLS,
  startServer,
} from '../../../receivers/testing/test-server.ts';
import { Opened, turns } from '../../../receivers/testing/using.ts';

const opened = new Opened();
afterEach(() => opened.closeAll());

/** A server that responds with the given raw chunks and closes the connection. */
async function startRawServer(...parts: readonly string[]): Promise<string> {
  const server = createServer((socket) => {
    socket.once('data', () => {
      void (async () => {
        for (const part of parts) {
          socket.write(part);
          await turns(5);
        }
        socket.end();
      })();
    });
  });
  return `http://127.0.0.1:${opened.add(await listen(server)).port}/`;
}

const OK = 'HTTP/1.1 200 OK\r\n';

describe('a 200 response counts as success', () => {
  it.each<[string, string, readonly string[]]>([
    ['whose lines end in LF', 'ok', ['HTTP/1.1 200 OK\nContent-Length: 2\n\nok']],
    [
      'after an interim response',
      'ok',
      [`HTTP/1.1 100 Continue\r\n\r\n${OK}Content-Length: 2\r\n\r\nok`],
    ],
    ['with two lengths', '', [`${OK}Content-Length: 2\r\nContent-Length: 2\r\n\r\nok`]],
    [
      'with both a length and chunks',
      'ok',
      [`${OK}Content-Length: 9\r\nTransfer-Encoding: chunked\r\n\r\n2\r\nok\r\n0\r\n\r\n`],
    ],
    ['that ends before its length', 'ok', [`${OK}Content-Length: 9\r\n\r\nok`]],
    ['without its last chunk', 'ok', [`${OK}Transfer-Encoding: chunked\r\n\r\n2\r\nok\r\n`]],
    [
      'with a chunk that has no size',
      'ok',
      [`${OK}Transfer-Encoding: chunked\r\n\r\n2\r\nok\r\n`, 'x\r\n'],
    ],
    ['with more than was announced', 'ok', [`${OK}Content-Length: 2\r\n\r\nok and more`]],
    ['with a space in the name of a header', '', [`${OK}X Status: fine\r\n\r\n`]],
    ['with a folded header', '', [`${OK}X-Status: all\r\n fine\r\nContent-Length: 0\r\n\r\n`]],
    ['that is sent line by line', '', ['HTTP/1.1 200 OK\n', 'no header\n', '\n']],
    [
      'after an interim response, line by line',
      '',
      ['HTTP/1.1 100 Go on\n\n', 'HTTP/1.1 200 OK\n', 'no header\n', '\n'],
    ],
    ['with megabytes of headers', '', [`${OK}Set-Cookie: a=${'x'.repeat(3_000_000)}\r\n\r\n`]],
    ['that is truncated within its headers', '', [`${OK}Content-Le`]],
  ])('%s', async (_name, body, parts) => {
    const sender = opened.add(aSender());
    const received = await sender.send(post(await startRawServer(...parts)));
    expect({ status: received.status, body: received.body }).toEqual({ status: 200, body });
  });

  it.each(PROTOCOLS)('if the connection drops (%s)', async (protocol) => {
    const respond: Responder = ({ socket }, response) => {
      response.writeHead(200).write('ok', () => setImmediate(() => socket.destroy()));
    };
    const server = opened.add(await startServer({ respond, protocol }));
    const sender = opened.add(aSender());
    expect(await sender.send(post(server.origin))).toMatchObject({ status: 200, body: 'ok' });
  });

  it.each(PROTOCOLS)('if the body never ends, after the timeout (%s)', async (protocol) => {
    const controller = new AbortController();
    const respond: Responder = (_request, response) => {
      response.writeHead(200).write('ok', () => void turns(10).then(() => controller.abort()));
    };
    const server = opened.add(await startServer({ respond, protocol }));
    const sender = opened.add(aSender());
    const { signal } = controller;
    expect((await sender.send(post(server.origin, { signal }))).status).toBe(200);
  });
});

it('unless it is truncated and the request needs the whole response', async () => {
  const query = post(await startRawServer(`${OK}Content-Length: 9\r\n\r\nok`), {
    needsFullBody: true,
  });
  await expect(opened.add(aSender()).send(query)).rejects.toThrow('incomplete response');
});

describe('a request gets no response', () => {
  it.each([
    ['only an interim response', 'HTTP/1.1 100 Continue\r\n\r\n'],
    ['a server with another protocol', 'SSH-2.0 x\r\n'],
    ['half a status', 'HTTP/1.1 20'],
    ['nothing', ''],
  ])('from %s', async (_name, text) => {
    const sender = opened.add(aSender());
    await expect(sender.send(post(await startRawServer(text)))).rejects.toThrow(
      /^Post "<redacted>": /,
    );
  });
});
