import { once } from 'node:events';
import {
  constants,
  createSecureServer,
  type IncomingHttpHeaders,
  type ServerHttp2Stream,
} from 'node:http2';
import { createServer } from 'node:net';
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { ManualClock } from '../../../base/testing/manual-clock.ts';
import { resultOfError } from '../../../receivers/http/retry.ts';
import { fixture } from '../../../receivers/testing/certificates.ts';
import {
  type RawHttp2Server,
  type RawStream,
  startRawHttp2Server,
} from '../../../receivers/testing/raw-http2-server.ts';
import { aSender, post } from '../../../receivers/testing/senders.ts';
import { listen, startServer } from '../../../receivers/testing/test-server.ts';
import { Opened, turns } from '../../../receivers/testing/using.ts';
import type { HttpSender } from '../http-sender.ts';

const opened = new Opened();
let clock: ManualClock;
let sender: HttpSender;

beforeEach(() => {
  clock = new ManualClock();
  sender = opened.add(aSender({}, { clock }));
});
afterEach(() => opened.closeAll());

async function rawServer(
  answer = (stream: RawStream) => stream.respond(),
): Promise<RawHttp2Server> {
  return opened.add(await startRawHttp2Server(answer));
}

/** The status, or what the notification pipeline learns of the failure. */
function outcomeOf(url: string, body = '{}'): Promise<unknown> {
  const request = post(url, { body });
  return sender.send(request).then(
    ({ status }) => status,
    (error: unknown) => resultOfError(error, request.signal),
  );
}

/** Advances the clock, and lets each PING make its round trip. */
async function advance(seconds: number): Promise<void> {
  for (let elapsed = 0; elapsed < seconds; elapsed += 15) {
    await clock.advance(15_000);
    await turns(10);
  }
}

describe('HTTP/2', () => {
  it.each([
    ['GET', ''],
    ['DELETE', ''],
    ['DELETE', 'content'],
    ['POST', ''],
  ])('sends a %s request with the body %j', async (method, body) => {
    const server = opened.add(await startServer());
    expect((await sender.send(post(server.origin, { method, body }))).status).toBe(200);
    expect(server.received).toMatchObject([{ method, body, version: '2.0' }]);
  });

  it.each([
    [true, 'HTTP/2', '2.0'],
    [true, 'HTTP/1.1', '1.1'],
    [false, 'HTTP/2', '1.1'],
  ] as const)(
    'enabled on the client (%p), with a server of %s, uses HTTP/%s',
    async (enableHttp2, protocol, version) => {
      const server = opened.add(await startServer({ protocol }));
      sender = opened.add(aSender({ enableHttp2 }));
      const outcomes = await Promise.all(
        [1, 2, 3].map(() => outcomeOf(`${server.origin}/p?q`, 'ü')),
      );
      expect(outcomes).toEqual([200, 200, 200]);
      const request = {
        version,
        method: 'POST',
        url: '/p?q',
        body: 'ü',
        headers: { 'user-agent': 'Alertmanager/test' },
      };
      expect(server.received).toMatchObject([request, request, request]);
    },
  );

  it('sends headers that Node would reject as Go does', async () => {
    const server = opened.add(await startServer());
    const header = (...values: string[]) => ({ values, secrets: [], files: [] });
    sender = opened.add(
      aSender({ httpHeaders: { From: header('a', 'b'), Upgrade: header('h2c') } }),
    );
    await sender.send(post(server.origin, { headers: { 'user-agent': 'sdk/1' } }));
    expect(server.received[0]?.rawHeaders.slice(8).join(' ')).toBe(
      'user-agent sdk/1 from a from b content-length 2',
    );
  });

  it('opens another connection when hanging requests use all streams', async () => {
    const server = opened.add(
      await startServer({
        tls: { settings: { maxConcurrentStreams: 2 } },
        respond: ({ url }, response) => {
          if (url !== '/hang') response.end();
        },
      }),
    );
    const hanging = [outcomeOf(`${server.origin}/hang`), outcomeOf(`${server.origin}/hang`)];
    expect(await outcomeOf(server.origin)).toBe(200);
    expect(server.connections()).toBe(2);
    await sender.close();
    await Promise.all(hanging);
  });

  it('respects a low stream limit from the first request', async () => {
    const server = opened.add(
      await startServer({ tls: { settings: { maxConcurrentStreams: 1 } } }),
    );
    const outcomes = await Promise.all(Array.from({ length: 30 }, () => outcomeOf(server.origin)));
    expect(new Set(outcomes)).toEqual(new Set([200]));
    expect(server.received).toHaveLength(30);
  });
});

describe('an accepted request counts as accepted', () => {
  it('after many large requests that the server rejected unread', async () => {
    const server = createSecureServer({ cert: fixture('server'), key: fixture('server-key') });
    server.on('stream', (stream: ServerHttp2Stream, headers: IncomingHttpHeaders) => {
      stream.respond(
        { ':status': Number(headers['content-length']) > 2 ? 413 : 200 },
        { endStream: true },
      );
    });
    const { port, connections } = opened.add(await listen(server));
    const large = 'x'.repeat(4_000_000);
    for (let i = 0; i < 5; i++)
      expect(await outcomeOf(`https://localhost:${port}`, large)).toBe(413);
    expect(await outcomeOf(`https://localhost:${port}`)).toBe(200);
    expect(connections()).toBe(1);
  });

  it('with hundreds of response headers', async () => {
    const headers = Object.fromEntries(Array.from({ length: 500 }, (_, i) => [`x-${i}`, 'v']));
    const server = opened.add(
      await startServer({ respond: (_, response) => response.writeHead(200, headers).end() }),
    );
    expect(await outcomeOf(server.origin)).toBe(200);
  });

  it('over HTTP/1.1, once the server has sent an invalid HTTP/2 response', async () => {
    const server = await rawServer((stream) => stream.respond(['connection', 'keep-alive']));
    expect(await outcomeOf(server.origin)).toMatchObject({ retry: true, isOutcomeUnknown: true });
    expect(await outcomeOf(server.origin)).toBe(200);
    expect(server.http1Requests).toBe(1);
  });
});

describe('a request that the server did not process', () => {
  it.each<[string, (stream: RawStream) => void]>([
    ['REFUSED_STREAM', (stream) => stream.reset(constants.NGHTTP2_REFUSED_STREAM)],
    ['GOAWAY', (stream) => stream.goAway(0)],
    ['GOAWAY with an error', (stream) => stream.goAway(0, constants.NGHTTP2_ENHANCE_YOUR_CALM)],
    ['HTTP_1_1_REQUIRED', (stream) => stream.reset(constants.NGHTTP2_HTTP_1_1_REQUIRED)],
  ])('is repeated immediately after %s', async (_name, refuse) => {
    const server = await rawServer((stream) =>
      stream.connection === 1 ? refuse(stream) : stream.respond(),
    );
    expect(await outcomeOf(server.origin)).toBe(200);
    expect(server.connections()).toBe(2);
  });

  it('is repeated as often as the server ends a connection after one request', async () => {
    const server = await rawServer((stream) => {
      if (stream.id > 1) return;
      stream.goAway(1);
      stream.respond();
    });
    const outcomes = await Promise.all(Array.from({ length: 10 }, () => outcomeOf(server.origin)));
    expect(new Set(outcomes)).toEqual(new Set([200]));
    expect(server.connections()).toBe(10);
  });

  it('fails with a known outcome after three refusals', async () => {
    const server = await rawServer((stream) => stream.reset(constants.NGHTTP2_REFUSED_STREAM));
    const outcome = await outcomeOf(server.origin);
    expect(outcome).toMatchObject({
      retry: true,
      message: expect.stringContaining('refused by the server'),
    });
    expect(outcome).not.toHaveProperty('isOutcomeUnknown');
    expect(server.streams).toHaveLength(3);
  });
});

it.each<[string, (stream: RawStream) => void]>([
  ['a reset', (stream) => stream.reset(constants.NGHTTP2_INTERNAL_ERROR)],
  [
    'a GOAWAY that covers it',
    (stream) => stream.goAway(stream.id, constants.NGHTTP2_INTERNAL_ERROR),
  ],
])('a request that may have been processed is not repeated after %s', async (_name, fail) => {
  const server = await rawServer(fail);
  expect(await outcomeOf(server.origin)).toMatchObject({ retry: true, isOutcomeUnknown: true });
  expect(server.streams).toHaveLength(1);
});

describe('a connection', () => {
  it('fails its requests within 45 seconds of going silent, and is replaced', async () => {
    const server = await rawServer();
    await outcomeOf(server.origin);
    server.freeze();
    const outcome = outcomeOf(server.origin);
    await advance(45);
    expect(await outcome).toMatchObject({
      message: expect.stringContaining('no response to HTTP/2 PING'),
      isOutcomeUnknown: true,
    });
    expect(await outcomeOf(server.origin)).toBe(200);
  });

  it('fails its requests within 45 seconds of going silent after a GOAWAY', async () => {
    const server = await rawServer((stream) => stream.goAway(stream.id));
    const outcome = outcomeOf(server.origin);
    while (server.streams.length === 0) await turns(1);
    await advance(60);
    server.freeze();
    await advance(45);
    expect(await outcome).toMatchObject({ retry: true, isOutcomeUnknown: true });
  });

  it('delays requests by one second if its handshake hangs', async () => {
    const backend = createSecureServer(
      { cert: fixture('server'), key: fixture('server-key') },
      (_, response) => response.end(),
    );
    let isFirst = true;
    const balancer = createServer({ pauseOnConnect: true }, (socket) => {
      if (!isFirst) backend.emit('connection', socket);
      isFirst = false;
    });
    const { port, connections } = opened.add(await listen(balancer));
    const outcomes = [outcomeOf(`https://localhost:${port}`)];
    await once(balancer, 'connection');
    outcomes.push(outcomeOf(`https://localhost:${port}`));
    await clock.advance(1000);
    expect(await Promise.all(outcomes)).toEqual([200, 200]);
    expect(connections()).toBe(2);
  });

  it('is replaced before the next request if it goes silent while idle', async () => {
    const server = await rawServer();
    await outcomeOf(server.origin);
    server.freeze();
    await advance(45);
    expect(await outcomeOf(server.origin)).toBe(200);
    expect(server.streams.map(({ connection }) => connection)).toEqual([1, 2]);
  });

  it.each([false, true])('waits for a slow response (after a GOAWAY: %p)', async (isDraining) => {
    const server = await rawServer((stream) => isDraining && stream.goAway(stream.id));
    const outcome = outcomeOf(server.origin);
    while (server.streams.length === 0) await turns(1);
    await advance(600);
    server.streams[0]?.respond();
    expect(await outcome).toBe(200);
  });

  it('is closed after five idle minutes, with a PING every 30 seconds until then', async () => {
    const server = await rawServer();
    await outcomeOf(server.origin);
    await advance(300);
    await server.disconnected();
    expect(server.pings).toBeGreaterThanOrEqual(9);
    expect(server.pings).toBeLessThanOrEqual(10);
  });
});
