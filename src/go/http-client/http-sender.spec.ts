import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { getEventListeners } from 'node:events';
import { Socket } from 'node:net';
import { afterEach, describe, expect, it, jest } from '@jest/globals';
import { NodeHeap } from '../../base/node/node-heap.ts';
import { Secret } from '../../base/secret.ts';
import { ManualClock } from '../../base/testing/manual-clock.ts';
import { orAborted } from '../../base/timeout.ts';
import { aSender, post } from '../../receivers/testing/senders.ts';
import {
  PROTOCOLS,
  type Responder,
  startServer,
  type TestServer,
} from '../../receivers/testing/test-server.ts';
import { Opened, turns } from '../../receivers/testing/using.ts';
import { HttpError, RESPONSE_BODY_LIMIT, type HttpSender } from './http-sender.ts';
import { IdleConnections } from './transport/idle-connections.ts';

const REQUEST_START = 'http.client.request.start';

const opened = new Opened();
afterEach(() => opened.closeAll());

async function startTestServer(respond?: Responder): Promise<TestServer> {
  return opened.add(await startServer({ protocol: 'plain HTTP', ...(respond && { respond }) }));
}

function createSender(...parts: Parameters<typeof aSender>): HttpSender {
  return opened.add(aSender(...parts));
}

/** Refers weakly to each HTTP/1.1 request that the test starts, and to its agent. */
function trackRequests(): readonly Record<'request' | 'agent', WeakRef<object>>[] {
  const requests: Record<'request' | 'agent', WeakRef<object>>[] = [];
  const onStart = (message: unknown): void => {
    const { request } = message as { request: { agent: object } };
    requests.push({ request: new WeakRef(request), agent: new WeakRef(request.agent) });
  };
  subscribe(REQUEST_START, onStart);
  opened.add({ close: async () => void unsubscribe(REQUEST_START, onStart) });
  return requests;
}

async function collectGarbage(): Promise<void> {
  await turns(10);
  new NodeHeap().collectGarbage();
}

describe('a request', () => {
  it('is sent with its method, path, query, headers and body', async () => {
    const server = await startTestServer();
    await createSender().send(
      post(`${server.origin}/a%20b/c?d=e&f#fragment`, { body: '{"ü":"🏔️"}' }),
    );
    const [request] = server.received;
    expect(request).toMatchObject({
      method: 'POST',
      url: '/a%20b/c?d=e&f',
      body: '{"ü":"🏔️"}',
      version: '1.1',
    });
    expect(request?.headers).toMatchObject({
      host: `127.0.0.1:${server.port}`,
      'user-agent': 'Alertmanager/test',
      'content-type': 'application/json',
      'content-length': String(Buffer.byteLength('{"ü":"🏔️"}')),
    });
    expect(request?.headers).not.toHaveProperty('accept-encoding');
  });

  it('uses the conventional spelling of header names', async () => {
    const server = await startTestServer();
    const own = { values: ['1'], secrets: [], files: [] };
    await createSender({ httpHeaders: { 'x-own': own }, basicAuth: { username: 'u' } }).send(
      post(server.origin),
    );
    expect(server.received[0]?.rawHeaders.filter((_, i) => i % 2 === 0)).toEqual([
      'Host',
      'User-Agent',
      'Content-Type',
      'X-Own',
      'Authorization',
      'Content-Length',
    ]);
  });

  it('returns the status, headers and body', async () => {
    const server = await startTestServer((_request, response) => {
      response.writeHead(418, { 'x-own': 'a' }).end('tëapot');
    });
    const { status, headers, body } = await createSender().send(post(server.origin));
    expect({ status, own: headers['x-own'], body }).toEqual({
      status: 418,
      own: 'a',
      body: 'tëapot',
    });
  });

  it('reuses its connection', async () => {
    const server = await startTestServer();
    const sender = createSender();
    for (let i = 0; i < 5; i++) await sender.send(post(server.origin));
    expect(server.connections()).toBe(1);
  });

  it.each([
    ['timeout=1000', 1, [300_000]],
    ['timeout=60, max=100', 1, [59_000]],
    ['timeout=1', 3, [0, 0, 0]],
  ])('sets one idle timeout per connection for Keep-Alive: %s', async (hint, count, timeouts) => {
    const server = await startTestServer((_request, response) =>
      response.setHeader('Keep-Alive', hint).end(),
    );
    const sender = createSender();
    const spy = jest.spyOn(Socket.prototype, 'setTimeout');
    opened.add({ close: async () => spy.mockRestore() });
    for (let i = 0; i < 3; i++) await sender.send(post(server.origin));
    const isServerSide = (socket: unknown): boolean =>
      server.received.some((each) => each.socket === socket);
    const calls = spy.mock.calls.filter((_, i) => !isServerSide(spy.mock.contexts[i]));
    expect(calls.map(([timeoutMs]) => timeoutMs)).toEqual(timeouts);
    expect(server.connections()).toBe(count);
  });

  it('leaves no listener on its signal', async () => {
    const server = await startTestServer();
    const { signal } = new AbortController();
    await createSender().send(post(server.origin, { signal }));
    await turns(1);
    expect(getEventListeners(signal, 'abort')).toEqual([]);
  });

  it('in a burst reuses the connections of the earlier batch', async () => {
    const server = await startTestServer();
    const clock = new ManualClock();
    const sender = createSender({}, { clock });
    const responses = Array.from({ length: 64 }, () => sender.send(post(server.origin)));
    await Promise.all(responses.slice(0, 32));
    await clock.advance(0);
    await Promise.all(responses);
    expect(server.received).toHaveLength(64);
    expect(server.connections()).toBeLessThanOrEqual(32);
  });

  it('takes the first free connection, and closes its own if no request uses it', async () => {
    const server = await startTestServer((_request, response) => {
      response.setHeader('connection', server.received.length === 1 ? 'keep-alive' : 'close').end();
    });
    const slow = Promise.withResolvers<string[]>();
    const lookups = [Promise.resolve(['127.0.0.1'])];
    const clock = new ManualClock();
    const sender = createSender(
      {},
      { clock, resolver: { addresses: () => lookups.pop() ?? slow.promise } },
    );
    await Promise.all([sender.send(post(server.origin)), sender.send(post(server.origin))]);
    expect(server.connections()).toBe(1);

    slow.resolve(['127.0.0.1']);
    while (server.connections() < 2) await turns(1);
    await turns(5);
    await clock.advance(1000);
    await server.disconnected();
  });

  it('fails only with its own connection attempt', async () => {
    const server = await startTestServer();
    const slow = Promise.withResolvers<string[]>();
    const lookups = [slow.promise];
    const addresses = () => lookups.pop() ?? Promise.reject(new Error('no such host'));
    const sender = createSender({}, { resolver: { addresses } });
    const first = sender.send(post(server.origin));
    await expect(sender.send(post(server.origin))).rejects.toThrow('no such host');
    slow.resolve(['127.0.0.1']);
    expect((await first).status).toBe(200);
  });

  it('gets another connection after the server has closed an idle one', async () => {
    const server = await startTestServer();
    const sender = createSender();
    await sender.send(post(server.origin));
    const socket = server.received[0]?.socket;
    await new Promise((resolve) => socket?.once('close', resolve).destroy());
    await turns(5);
    expect((await sender.send(post(server.origin))).status).toBe(200);
  });

  it('closes the oldest idle connection of any sender beyond a quarter of the file descriptors', async () => {
    const idleConnections = new IdleConnections(8);
    const held = Promise.withResolvers<() => void>();
    const busy = await startTestServer(({ url }, response) => {
      if (url === '/hold') held.resolve(() => response.end());
      else response.end();
    });
    const busySender = createSender({}, { idleConnections });
    await busySender.send(post(busy.origin));
    const pending = busySender.send(post(`${busy.origin}/hold`));
    const respond = await held.promise;

    const [oldest, kept] = [await startTestServer(), await startTestServer()];
    const sender = createSender({}, { idleConnections });
    for (const { origin } of [oldest, kept]) await sender.send(post(origin));
    respond();
    expect((await pending).status).toBe(200);
    await oldest.disconnected();
    await sender.send(post(kept.origin));
    expect([busy.connections(), kept.connections()]).toEqual([1, 1]);
  });

  it('closes the oldest idle connection beyond the heap share', async () => {
    const [oldest, kept] = [await startTestServer(), await startTestServer()];
    const sender = createSender({}, { idleConnections: new IdleConnections(Infinity, 4096) });
    for (const { origin } of [oldest, kept, kept, oldest]) await sender.send(post(origin));
    expect([oldest.connections(), kept.connections()]).toEqual([2, 1]);
  });

  it('does not retain the request that opened an idle connection', async () => {
    const server = await startTestServer();
    const [sender, requests] = [createSender(), trackRequests()];
    await sender.send(post(server.origin));
    await collectGarbage();
    expect(requests.map(({ request }) => request.deref())).toEqual([undefined]);
  });

  it('releases a pool once its last connection has closed', async () => {
    const server = await startTestServer((_request, response) =>
      response.setHeader('Connection', 'close').end(),
    );
    const [sender, requests] = [createSender(), trackRequests()];
    await sender.send(post(server.origin));
    await server.disconnected();
    await collectGarbage();
    expect(requests.map(({ agent }) => agent.deref())).toEqual([undefined]);
  });

  it('truncates a long response and keeps the connection', async () => {
    const server = await startTestServer((_request, response) =>
      response.end('x'.repeat(RESPONSE_BODY_LIMIT * 3)),
    );
    const sender = createSender();
    expect((await sender.send(post(server.origin))).body).toHaveLength(RESPONSE_BODY_LIMIT);
    await sender.send(post(server.origin));
    expect(server.connections()).toBe(1);
  });

  it('keeps a longer response on request', async () => {
    const length = RESPONSE_BODY_LIMIT * 5;
    const server = await startTestServer((_request, response) => response.end('x'.repeat(length)));
    const request = post(server.origin, { maxResponseBytes: length, needsFullBody: true });
    expect((await createSender().send(request)).body).toHaveLength(length);
  });

  it('stops reading an endless response', async () => {
    const server = await startTestServer((_request, response) => {
      const write = (): void => {
        while (response.write('x'.repeat(100_000)));
        response.once('drain', write);
      };
      write();
    });
    const sender = createSender();
    expect((await sender.send(post(server.origin))).body).toHaveLength(RESPONSE_BODY_LIMIT);
    expect((await sender.send(post(server.origin))).status).toBe(200);
  });

  it('includes the configured headers, with current file contents', async () => {
    const server = await startTestServer();
    let content = ' first \n';
    const header = { values: ['v1', 'ü'], secrets: [new Secret('s')], files: ['/f'] };
    const readText = (): Promise<string> => Promise.resolve(content);
    const sender = createSender({ httpHeaders: { 'X-Own': header } }, { readText });
    await sender.send(post(server.origin));
    content = 'second';
    await sender.send(post(server.origin));
    const values = server.received.map(({ headers }) =>
      Buffer.from(String(headers['x-own']), 'latin1').toString('utf8'),
    );
    expect(values).toEqual(['v1, ü, s, first', 'v1, ü, s, second']);
  });
});

describe('a request that crosses the close of an idle connection', () => {
  /** Closes the first connection at its second request, `delayMs` later, and answers the next request with `status`. */
  async function sendTwice(status: number, delayMs: number): Promise<unknown> {
    const clock = new ManualClock();
    const server = await startTestServer(({ socket }, response) => {
      const count = server.received.length;
      if (count === 2) void clock.advance(delayMs).then(() => socket.destroy());
      else response.writeHead(count === 1 ? 200 : status).end();
    });
    const sender = createSender({}, { clock });
    await sender.send(post(server.origin));
    const outcome = await sender.send(post(server.origin)).then(
      (response) => response.status,
      (error: unknown) => (error as HttpError).code,
    );
    return [outcome, server.received.length - 1];
  }

  it('is repeated immediately', async () => {
    expect(await sendTwice(200, 0)).toEqual([200, 2]);
  });

  it('keeps its unknown outcome if the repeat fails', async () => {
    expect(await sendTwice(503, 0)).toEqual(['ECONNRESET', 2]);
  });

  it('is not repeated if the server had time to process it', async () => {
    expect(await sendTwice(200, 1001)).toEqual(['ECONNRESET', 1]);
  });
});

describe('a redirect', () => {
  function redirecting(status: number, location: (path: string) => string): Promise<TestServer> {
    return startTestServer(({ url }, response) => {
      if (url === '/end') response.end('there');
      else response.writeHead(status, { location: location(url) }).end();
    });
  }

  it.each([
    [302, 'GET', ''],
    [308, 'POST', '{}'],
  ])('after %i arrives as %s with body %j', async (status, method, body) => {
    const server = await redirecting(status, () => '/end');
    expect((await createSender().send(post(server.origin))).body).toBe('there');
    expect(server.received[1]).toMatchObject({ method, body });
    expect(server.received[1]?.headers['content-type']).toBe(
      body === '' ? undefined : 'application/json',
    );
  });

  it.each([
    ['POST', '/a', 302, '/end', true],
    ['POST', '/a', 307, '/end', undefined],
    ['GET', '/a?text=down', 302, '/end?next=%2Fa%3Ftext%3Ddown', true],
    ['GET', '/a?text=down', 302, '/end?v=2&text=down', undefined],
    ['GET', '/down', 307, '/end', true],
    ['GET', '/down', 301, '/end/down/', undefined],
  ])(
    'of %s %s with %i to %s marks the response as diverted: %p',
    async (method, path, status, location, isDiverted) => {
      const server = await startTestServer(({ url }, response) =>
        response.writeHead(url === path ? status : 200, { location }).end(),
      );
      const response = await createSender().send(post(server.origin + path, { method, body: '' }));
      expect([response.status, response.isDiverted]).toEqual([200, isDiverted]);
    },
  );

  it.each(PROTOCOLS)('to an unescaped UTF-8 path is escaped once, over %s', async (protocol) => {
    const location = Buffer.from('/告警').toString('latin1');
    const respond: Responder = ({ url }, response) =>
      response.writeHead(url === '/' ? 307 : 200, { location }).end();
    const server = opened.add(await startServer({ protocol, respond }));
    await createSender({ tls: { insecureSkipVerify: true } }).send(post(server.origin));
    expect(server.received[1]?.url).toBe('/%E5%91%8A%E8%AD%A6');
  });

  it('is not followed if follow_redirects is false', async () => {
    const server = await redirecting(302, () => '/end');
    expect((await createSender({ followRedirects: false }).send(post(server.origin))).status).toBe(
      302,
    );
  });

  it('is followed at most nine times', async () => {
    const server = await redirecting(307, (path) => `${path}x`);
    await expect(createSender().send(post(`${server.origin}/`))).rejects.toThrow(
      /^Post "<redacted>": stopped after 10 redirects$/,
    );
    expect(server.received).toHaveLength(10);
  });

  it('to another host drops credentials, even after returning to the first host', async () => {
    const back = await startTestServer();
    const there = await startTestServer((_request, response) => {
      response.writeHead(307, { location: `${back.origin}/back` }).end();
    });
    const first = await startTestServer((_request, response) => {
      response.writeHead(307, { location: `http://localhost:${there.port}/there` }).end();
    });
    const sender = createSender({
      authorization: { type: 'Bearer', credentials: new Secret('top') },
    });
    await sender.send(post(first.origin));
    const seen = [first, there, back].map(({ received }) => received[0]?.headers.authorization);
    expect(seen).toEqual(['Bearer top', undefined, undefined]);
  });
});

describe('an error', () => {
  async function failure(url: string, sender = createSender()): Promise<HttpError> {
    return sender.send(post(url)).then(
      () => Promise.reject(new Error('did not fail')),
      (error: unknown) => error as HttpError,
    );
  }

  it('has the system error code and omits the URL', async () => {
    const server = await startTestServer();
    await server.close();
    const error = await failure(`http://user:pa55@127.0.0.1:${server.port}/secret?key=secret`);
    expect(error).toBeInstanceOf(HttpError);
    expect(error.code).toBe('ECONNREFUSED');
    expect(error.message).toBe(`Post "<redacted>": connect ECONNREFUSED 127.0.0.1:${server.port}`);
  });

  it.each([
    ['not a url', 'invalid URL'],
    ['ftp://secret.example/', 'unsupported protocol scheme "ftp"'],
    ['', 'invalid URL'],
  ])('for %j names the problem', async (url, message) => {
    expect((await failure(url)).message).toBe(`Post "<redacted>": ${message}`);
  });

  it('names an unreadable header file', async () => {
    const header = { values: [], secrets: [], files: ['/nowhere/token'] };
    const error = await failure(
      'http://127.0.0.1:9/',
      createSender({ httpHeaders: { 'X-Own': header } }),
    );
    expect(error.message).toMatch(
      /^Post "<redacted>": unable to read file \/nowhere\/token: ENOENT/,
    );
  });

  it('is thrown immediately on abort, and the connection is closed', async () => {
    const server = await startTestServer(() => undefined);
    const controller = new AbortController();
    const outcome = createSender().send(post(server.origin, { signal: controller.signal }));
    while (server.received.length === 0) await turns(1);
    const gone = new Promise((resolve) => server.received[0]?.socket.once('close', resolve));
    controller.abort(new Error('enough'));
    await expect(outcome).rejects.toThrow('Post "<redacted>": enough');
    await gone;
  });

  it.each(['http', 'https'])(
    'names DNS if an %s request times out during the lookup',
    async (scheme) => {
      const addresses = (_host: string, signal: AbortSignal) =>
        orAborted(new Promise<never>(() => undefined), signal);
      const controller = new AbortController();
      const request = post(`${scheme}://hooks.test/secret`, { signal: controller.signal });
      const outcome = createSender({}, { resolver: { addresses } }).send(request);
      await turns(1);
      controller.abort(new Error('deadline exceeded'));
      await expect(outcome).rejects.toThrow(
        'Post "<redacted>": DNS lookup of hooks.test: deadline exceeded',
      );
    },
  );

  it('is thrown before sending if the signal has already aborted', async () => {
    const server = await startTestServer();
    await expect(
      createSender().send(post(server.origin, { signal: AbortSignal.abort(new Error('late')) })),
    ).rejects.toThrow('late');
    expect(server.connections()).toBe(0);
  });
});
