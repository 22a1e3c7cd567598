import { createServer as createTcpServer, type Socket } from 'node:net';
import { afterEach, describe, expect, it } from '@jest/globals';
import type { Notifier, SendResult } from '../../notify/notifier.ts';
import { formatWarnings } from '../../notify/warnings.ts';
import { RECEIVERS } from '../kinds.ts';
import { fixture } from '../testing/certificates.ts';
import { aFlushedAlert, aNotification } from '../testing/notifications.ts';
import { receiverDeps, SAMPLES } from '../testing/samples.ts';
import {
  type Responder,
  listen,
  PROTOCOLS,
  startServer,
  type TestServer,
} from '../testing/test-server.ts';
import { Opened } from '../testing/using.ts';

const opened = new Opened();
afterEach(() => opened.closeAll());

const cases = [...SAMPLES].flatMap(([kind, sample]) =>
  PROTOCOLS.map((protocol) => [kind, protocol, sample] as const),
);

describe.each(cases)('the receiver %s over %s', (kind, protocol, sample) => {
  const good: Responder = (_request, response) => {
    const { type, body } = sample.reply ?? { type: 'text/plain', body: '' };
    response.writeHead(response.statusCode, { 'content-type': type }).end(body);
  };

  async function startTestServer(respond = good): Promise<TestServer> {
    return opened.add(await startServer({ protocol, respond }));
  }

  function buildNotifier(origin: string): Notifier {
    const notifier = sample.build(origin, receiverDeps());
    opened.add({ close: async () => notifier.close?.() });
    return notifier;
  }

  function notify(origin: string, signal = new AbortController().signal): Promise<SendResult> {
    return buildNotifier(origin).notify(aNotification(), signal);
  }

  /** A raw TCP server. `act` is called for each connection after its first data. */
  async function broken(act: (socket: Socket) => void): Promise<string> {
    const server = createTcpServer((socket) => void socket.once('data', () => act(socket)));
    const { port } = opened.add(await listen(server));
    return `http://127.0.0.1:${port}`;
  }

  function expectNoSecret(text: string): void {
    for (const secret of sample.secrets) expect(text).not.toContain(secret);
  }

  it('takes its name from the registry', () => {
    expect(Object.entries(RECEIVERS).find(([, { name }]) => name === kind)?.[0]).toBe(kind);
  });

  it.each([200, 201, 202, 204, 299])('succeeds on %i', async (status) => {
    if (status === 204 && sample.reply !== undefined) return;
    const server = await startTestServer((request, response) => {
      response.statusCode = status;
      good(request, response);
    });
    expect(await notify(server.origin)).toMatchObject({ kind: 'sent' });
  });

  it.each([
    [300, false, 'other'],
    [304, false, 'other'],
    [400, false, 'clientError'],
    [401, false, 'authError'],
    [403, false, 'authError'],
    [404, false, 'clientError'],
    [408, false, 'clientError'],
    [429, true, 'rateLimited'],
    [500, true, 'serverError'],
    [502, true, 'serverError'],
    [503, true, 'serverError'],
    [599, true, 'serverError'],
  ])('fails on %i with retry %p and reason %s', async (status, byDefault, reason) => {
    const { retries = [], finals = [] } = sample;
    const isOwn = retries === 'all' || retries.includes(status);
    const retry = !finals.includes(status) && (byDefault || isOwn);
    const server = await startTestServer((_request, response) => response.writeHead(status).end());
    expect(await notify(server.origin)).toMatchObject({ kind: 'failed', retry, reason });
  });

  /** Redirects each POST, and lets `target` respond at the new location. */
  function redirecting(
    status: number,
    target: Responder,
    location = '/moved',
  ): Promise<TestServer> {
    return startTestServer((request, response) => {
      if (request.url === location) target(request, response);
      else if (request.method === 'GET') good(request, response);
      else response.writeHead(status, { location }).end();
    });
  }

  it.each<[string, Responder]>([
    ['a login page', (_request, response) => response.end('<html><title>Sign in</title></html>')],
    ['an error', (_request, response) => response.writeHead(405).end()],
    ['a success', good],
  ])('reports a redirect that drops the body and leads to %s', async (_name, target) => {
    const result = await notify((await redirecting(302, target)).origin);
    const text = result.kind === 'sent' ? formatWarnings(result.warnings ?? []) : result.message;
    expect(text.match(/redirected to a page that did not receive the message/g)).toHaveLength(1);
    expectNoSecret(text);
  });

  it('fails if a redirect asks for a sign-in', async () => {
    const form = '<html><form><input type="password"></form></html>';
    const server = await redirecting(302, (_request, response) => response.end(form), '/login');
    expect(await notify(server.origin)).toMatchObject({ kind: 'failed' });
  });

  it('succeeds like Alertmanager if the host accepts the request and then redirects', async () => {
    const result = await notify((await redirecting(303, good)).origin);
    // Alertmanager lacks these two integrations.
    expect(result.kind).toBe(kind === 'http' || kind === 'ntfy' ? 'failed' : 'sent');
  });

  it('does not report a redirect that keeps the body', async () => {
    const result = await notify((await redirecting(307, good)).origin);
    expect(result.kind).toBe('sent');
    expect(JSON.stringify(result)).not.toContain('redirected');
  });

  it.each([protocol, 'plain HTTP'] as const)('sends one User-Agent over %s', async (offered) => {
    const server = opened.add(await startServer({ protocol: offered, respond: good }));
    expect(await notify(server.origin)).toMatchObject({ kind: 'sent' });
    for (const { version, rawHeaders } of server.received) {
      expect(version).toBe(offered === 'HTTP/2' ? '2.0' : '1.1');
      expect(rawHeaders.filter((text) => /^user-agent$/i.test(text))).toHaveLength(1);
    }
    expect(server.received.map(({ url, body }) => url + body).join()).toContain('firing');
  });

  it('sends nothing to a server with an untrusted certificate', async () => {
    const tls = { cert: fixture('old-device'), key: fixture('old-device-key') };
    const server = opened.add(await startServer({ protocol, tls, respond: good }));
    const result = await notify(server.origin);
    expect(result).toMatchObject({ kind: 'failed', retry: true });
    expect(server.received).toEqual([]);
    expectNoSecret(JSON.stringify(result));
  });

  it('quotes an error response with secrets redacted', async () => {
    const server = await startTestServer((request, response) => {
      const sent = JSON.stringify([request.url, request.headers, `${server.origin}${request.url}`]);
      response.writeHead(400).end(`no such thing, you sent ${sent}`);
    });
    const result = JSON.stringify(await notify(server.origin));
    expect(result).toContain('unexpected status code 400: no such thing');
    expectNoSecret(result);
  });

  it('quotes a success response with secrets redacted', async () => {
    const server = await startTestServer(({ url, headers }, response) => {
      response.end(JSON.stringify([url, headers, server.received.at(-1)?.body]));
    });
    const result = await notify(server.origin);
    const text = result.kind === 'sent' ? result.response?.() : result.message;
    expect(text).not.toBe('');
    expectNoSecret(String(text));
  });

  it('truncates long responses in its messages', async () => {
    const server = await startTestServer((_request, response) =>
      response.writeHead(500).end('x'.repeat(5_000_000)),
    );
    expect(JSON.stringify(await notify(server.origin)).length).toBeLessThan(5000);
  });

  const unreachableReason = kind === 'pagerduty' ? 'requestError' : 'other';

  it.each<[string, (socket: Socket) => void]>([
    ['closes the connection', (socket) => socket.end()],
    ['resets the connection', (socket) => socket.resetAndDestroy()],
    ['answers nonsense', (socket) => socket.end('nonsense\r\n\r\n')],
  ])('is retryable after a server that %s', async (_name, act) => {
    const result = await notify(await broken(act));
    expect(result).toMatchObject({ kind: 'failed', retry: true, reason: unreachableReason });
    expectNoSecret(JSON.stringify(result));
  });

  it.each<[string, (socket: Socket) => void]>([
    ['half a body', (socket) => socket.end('HTTP/1.1 200 OK\r\ncontent-length: 10\r\n\r\nhalf')],
    [
      'endless headers',
      (socket) => socket.write(`HTTP/1.1 200 OK\r\n${'x-long: y\r\n'.repeat(100_000)}`),
    ],
    [
      'half a chunk',
      (socket) => socket.end('HTTP/1.1 200 OK\r\ntransfer-encoding: chunked\r\n\r\n5\r\nab'),
    ],
  ])('accepts a 200 with %s for a notification, but retries a query', async (_name, act) => {
    const queriesFirst = kind === 'jira' || kind === 'wechat';
    const result = await notify(await broken(act));
    expect(result).toMatchObject(queriesFirst ? { kind: 'failed', retry: true } : { kind: 'sent' });
    expectNoSecret(JSON.stringify(result));
  });

  it('is retryable if the connection is refused, and reports the system error code', async () => {
    const server = await startServer();
    await server.close();
    const result = await notify(server.origin);
    expect(result).toMatchObject({ kind: 'failed', retry: true, reason: unreachableReason });
    expect(JSON.stringify(result)).toContain('ECONNREFUSED');
    expectNoSecret(JSON.stringify(result));
  });

  it.each([
    ['a deadline', 'TimeoutError', 'contextDeadlineExceeded'],
    ['a stop', 'AbortError', 'contextCanceled'],
  ])('stops promptly after %s if the server hangs', async (_name, name, reason) => {
    let onRequest = (): void => undefined;
    const hanging = new Promise<void>((resolve) => (onRequest = resolve));
    const origin = await broken(() => onRequest());
    const controller = new AbortController();
    const outcome = notify(origin, controller.signal);
    await hanging;
    controller.abort(Object.assign(new Error('over'), { name }));
    expect(await outcome).toMatchObject({ kind: 'failed', retry: true, reason });
  });

  it('sends nothing once its signal has aborted', async () => {
    const server = await startTestServer();
    expect(await notify(server.origin, AbortSignal.abort(new Error('over')))).toMatchObject({
      kind: 'failed',
    });
    expect(server.received).toHaveLength(0);
  });

  it('sends resolved notifications', async () => {
    const server = await startTestServer();
    const over = aNotification({
      alerts: [aFlushedAlert('resolved')],
      reason: 'all alerts resolved',
    });
    expect(
      await buildNotifier(server.origin).notify(over, new AbortController().signal),
    ).toMatchObject({
      kind: 'sent',
    });
    const notified = server.received.map(({ url, body }) => url + body).join('\n');
    expect(notified).toContain('resolved');
  });

  it('closes its connections on close', async () => {
    const server = await startTestServer();
    const notifier = buildNotifier(server.origin);
    await notifier.notify(aNotification(), new AbortController().signal);
    await notifier.close?.();
    await server.disconnected();
  });
});
