import { afterEach, describe, expect, it, jest } from '@jest/globals';
import { Secret } from '../../../base/secret.ts';
import { BusyClock } from '../../../base/testing/busy-clock.ts';
import { ManualClock } from '../../../base/testing/manual-clock.ts';
import { readYaml } from '../../../go/yaml/document.ts';
import type { HttpSenderDeps } from '../../../go/http-client/create-http-sender.ts';
import { DEFAULT_HTTP_CONFIG } from '../../../go/http-client/config/schema.ts';
import { keyForBody } from '../../../notify/attempts/idempotency.ts';
import { type Templating, uniformTexts } from '../../templating.ts';
import { aFlushedAlert, aNotification } from '../../testing/notifications.ts';
import { receiverDeps } from '../../testing/samples.ts';
import { failingTemplating, plainTemplating, realTemplating } from '../../testing/templating.ts';
import { type Responder, startServer, type TestServer } from '../../testing/test-server.ts';
import { Opened, turns } from '../../testing/using.ts';
import { WebhookNotifier } from './notifier.ts';
import { WebhookPayload } from './payload.ts';
import type { WebhookConfig } from './schema.ts';

const opened = new Opened();
afterEach(() => opened.closeAll());

async function startTestServer(respond?: Responder): Promise<TestServer> {
  return opened.add(await startServer(respond === undefined ? {} : { respond }));
}

function building(
  changes: Partial<WebhookConfig>,
  deps: Partial<HttpSenderDeps> = {},
  templating = plainTemplating,
): WebhookNotifier {
  const config: WebhookConfig = {
    sendResolved: true,
    http: DEFAULT_HTTP_CONFIG,
    maxAlerts: 0,
    timeoutMs: 0,
    ...changes,
  };
  return opened.add(new WebhookNotifier(config, { ...receiverDeps(deps, templating), readYaml }));
}

const { signal } = new AbortController();

describe('a webhook', () => {
  it('posts the payload as JSON', async () => {
    const server = await startTestServer();
    const notifier = building({ url: new Secret(`${server.origin}/hook?a=b`) });
    expect(await notifier.notify(aNotification(), signal)).toMatchObject({ kind: 'sent' });
    const [request] = server.received;
    expect(request).toMatchObject({ method: 'POST', url: '/hook?a=b' });
    expect(request?.headers).toMatchObject({
      'content-type': 'application/json',
      'user-agent': 'Alertmanager/test',
    });
    expect(request?.body).toMatch(
      /^\{"receiver":"team",.*"externalURL":"http:\/\/alerts\.example","version":"4",.*\}\n$/,
    );
  });

  it.each([
    [
      '/robot/send?access_token=a',
      '{"errcode":310000,"errmsg":"no keyword"}',
      { retry: false, message: 'errcode 310000: no keyword' },
    ],
    [
      '/cgi-bin/webhook/send?key=a',
      '{"errcode":45009,"errmsg":"limit"}',
      { retry: true, reason: 'rateLimited' },
    ],
    ['/open-apis/bot/v2/hook/a', '{"code":19002,"msg":"params error"}', { retry: false }],
    ['/robot/send?access_token=a', '{"errcode":0,"errmsg":"ok"}', { kind: 'sent' }],
    ['/robot/send?access_token=a', '{"errcode":200}', { kind: 'sent' }],
    ['/robot/send?access_token=a', 'queued', { kind: 'sent' }],
    ['/hook', '{"code":10000,"errcode":10000}', { kind: 'sent' }],
    ['/adapter?to=https://a.example/open-apis/bot/v2/hook/a', '{"code":20000}', { kind: 'sent' }],
    ['/adapter?to=https://a.example/robot/send?key=a', '{"errcode":20000}', { kind: 'sent' }],
    ['/robot/sender?access_token=a', '{"errcode":20000}', { kind: 'sent' }],
  ])('at %s reads the response %s as %j', async (path, body, expected) => {
    const server = await startTestServer((_request, response) => response.end(body));
    const notifier = building({ url: new Secret(server.origin + path) });
    expect(await notifier.notify(aNotification(), signal)).toMatchObject(expected);
  });

  it('succeeds once if the service redirects to a result page that requires a sign-in', async () => {
    const server = await startTestServer(({ url }, response) => {
      if (url === '/login')
        response.writeHead(200, { 'content-type': 'text/html' }).end('<input type="password">');
      else response.writeHead(302, { location: url === '/hook' ? '/tickets/42' : '/login' }).end();
    });
    const notifier = building({ url: new Secret(`${server.origin}/hook`) });
    expect(await notifier.notify(aNotification(), signal)).toMatchObject({ kind: 'sent' });
    expect(server.received.map(({ method }) => method)).toEqual(['POST', 'GET', 'GET']);
  });

  it('succeeds if the service redirects to a result page that has a sign-in form', async () => {
    const server = await startTestServer(({ method }, response) => {
      if (method === 'POST') response.writeHead(303, { location: '/tickets' }).end();
      else response.end('<html><title>Sign in</title><form><input type="password"></form></html>');
    });
    const notifier = building({ url: new Secret(`${server.origin}/hook`) });
    expect(await notifier.notify(aNotification(), signal)).toMatchObject({ kind: 'sent' });
  });

  it('sends the idempotency key, unless http_headers sets that header', async () => {
    const server = await startTestServer();
    const url = new Secret(server.origin);
    const httpHeaders = { 'idempotency-KEY': { values: ['mine'], secrets: [], files: [] } };
    const notification = { ...aNotification(), idempotencyKey: 'abc123' };
    await building({ url }).notify(notification, signal);
    await building({ url, http: { ...DEFAULT_HTTP_CONFIG, httpHeaders } }).notify(
      notification,
      signal,
    );
    expect(server.received.map(({ headers }) => headers['idempotency-key'])).toEqual([
      expect.stringMatching(/^[0-9a-f]{32}$/),
      'mine',
    ]);
  });

  it('serializes the payload once, and derives the idempotency key from the sent body', async () => {
    const server = await startTestServer();
    const notification = { ...aNotification(), idempotencyKey: 'abc123' };
    const serialize = jest.spyOn(WebhookPayload.prototype, 'serialize');
    await building({ url: new Secret(server.origin) }).notify(notification, signal);
    const { length: calls } = serialize.mock.calls;
    serialize.mockRestore();
    expect(calls).toBe(1);
    const [request] = server.received;
    expect(request?.headers['idempotency-key']).toBe(keyForBody('abc123', request?.body ?? ''));
  });

  it('serializes a large payload in time slices, unaffected by other notifications', async () => {
    const server = await startTestServer();
    const clock = new ManualClock();
    const notifier = building(
      { url: new Secret(server.origin) },
      { clock: new BusyClock(clock, () => 1) },
    );
    const large = aNotification({
      alerts: Array.from({ length: 1000 }, () => aFlushedAlert('firing')),
    });
    const sent = notifier.notify(large, signal);
    await clock.advance(10);
    await notifier.notify(aNotification(), signal);
    expect(server.received).toHaveLength(1);
    await clock.advance(100);
    expect(await sent).toMatchObject({ kind: 'sent' });
    const payload = new WebhookPayload({ maxAlerts: 0, externalUrl: 'http://alerts.example' });
    expect(server.received[1]?.body).toBe(payload.serialize(large).toString());
  });

  it('omits alerts beyond max_alerts', async () => {
    const server = await startTestServer();
    const notifier = building({ url: new Secret(server.origin), maxAlerts: 1 });
    const alerts = [aFlushedAlert('firing'), aFlushedAlert('resolved')];
    const result = await notifier.notify(aNotification({ alerts }), signal);
    expect(result).toMatchObject({ kind: 'sent', omitted: [{ status: 'resolved' }] });
    expect(JSON.parse(server.received[0]?.body ?? '')).toMatchObject({
      alerts: [{}],
      truncatedAlerts: 1,
    });
  });

  it('reads and trims url_file for every notification', async () => {
    const server = await startTestServer();
    let file = `\n ${server.origin}/one \n`;
    const notifier = building({ urlFile: '/url' }, { readText: () => Promise.resolve(file) });
    await notifier.notify(aNotification(), signal);
    file = `${server.origin}/two`;
    await notifier.notify(aNotification(), signal);
    expect(server.received.map(({ url }) => url)).toEqual(['/one', '/two']);
  });

  it.each<[string, Partial<WebhookConfig>, string, string]>([
    ['an empty file', { urlFile: '/url' }, ' \n', 'webhook URL is empty after templating'],
  ])('fails permanently with %s', async (_name, config, file, message) => {
    const notifier = building(config, { readText: () => Promise.resolve(file) });
    const failed = { kind: 'failed', retry: false, reason: 'other', message };
    expect(await notifier.notify(aNotification(), signal)).toEqual(failed);
  });

  it('fails permanently if url_file is unreadable', async () => {
    const notifier = building(
      { urlFile: '/url' },
      { readText: () => Promise.reject(new Error('ENOENT')) },
    );
    expect(await notifier.notify(aNotification(), signal)).toMatchObject({
      retry: false,
      message: 'read url_file: ENOENT',
    });
  });

  it.each<[string, Partial<WebhookConfig>, string]>([
    [
      'its URL',
      { url: new Secret('http://{{ .x }}') },
      'failed to template webhook URL: template: x:1:2: it failed',
    ],
    [
      'its payload',
      { url: new Secret('http://127.0.0.1:9'), payload: { a: '{{ .x }}' } },
      'failed to render custom payload: template: x:1:2: it failed',
    ],
  ])('fails permanently if a template in %s fails', async (_name, config, message) => {
    const notifier = building(config, {}, failingTemplating);
    const failed = { kind: 'failed', retry: false, reason: 'templateError', message };
    expect(await notifier.notify(aNotification(), signal)).toEqual(failed);
  });

  it('posts to the rendered URL', async () => {
    const server = await startTestServer();
    const url = new Secret(`${server.origin}/{{ template "x" . }}`);
    expect(await building({ url }).notify(aNotification(), signal)).toMatchObject({ kind: 'sent' });
    expect(server.received[0]?.url).toBe('/x%20%28firing%29');
  });

  it('posts a custom payload, with strings rendered and parsed as YAML and keys sorted bytewise', async () => {
    const server = await startTestServer();
    const payload = { b: ['{{ template "x" . }}', '12', 3], a: { '{{ template "k" . }}': null } };
    const notifier = building({ url: new Secret(server.origin), payload });
    await notifier.notify(aNotification(), signal);
    expect(server.received[0]?.body).toBe('{"a":{"k (firing)":null},"b":["x (firing)",12,3]}\n');
  });

  it('posts the custom payload for a large group too', async () => {
    const server = await startTestServer();
    const alerts = Array.from({ length: 1000 }, () => aFlushedAlert('firing'));
    const notifier = building({ url: new Secret(server.origin), payload: { a: 1 } });
    await notifier.notify(aNotification({ alerts }), signal);
    expect(server.received[0]?.body).toBe('{"a":1}\n');
  });

  it('shares the rate limit of a URL only between equal HTTP settings', () => {
    const keyOf = (tenant: string): string => {
      const httpHeaders = { 'X-Tenant': { values: [tenant], secrets: [], files: [] } };
      const http = { ...DEFAULT_HTTP_CONFIG, httpHeaders };
      return building({ url: new Secret('http://hooks.example'), http }).destinationOf(
        aNotification(),
      ).key;
    };
    expect(keyOf('a')).toBe(keyOf('a'));
    expect(keyOf('a')).not.toBe(keyOf('b'));
  });

  it('keeps literal payload values in a generated message', async () => {
    const server = await startTestServer();
    const plain = (): string => 'plain';
    const texts = uniformTexts({
      required: String,
      message: plain,
      htmlMessage: plain,
      detail: plain,
    });
    const payload = { msgtype: 'text', content: '{{ .x }}' };
    const fallbackTemplating: Templating = {
      ...plainTemplating,
      render: (_notification, build) => build(texts),
    };
    const notifier = building({ url: new Secret(server.origin), payload }, {}, fallbackTemplating);
    await notifier.notify(aNotification(), signal);
    expect(server.received[0]?.body).toBe('{"content":"plain","msgtype":"text"}\n');
  });

  it('replaces only the payload value whose template fails', async () => {
    const server = await startTestServer();
    const payload = { action: '{{ .Status }}', priority: '{{ 1 }}', text: '{{ slice "a" 0 20 }}' };
    const notifier = building({ url: new Secret(server.origin), payload }, {}, realTemplating());
    await notifier.notify(aNotification(), signal);
    expect(JSON.parse(server.received[0]?.body ?? '')).toEqual({
      action: 'firing',
      priority: 1,
      text: expect.stringContaining('its template failed'),
    });
  });

  it('passes at most max_alerts alerts to templates', async () => {
    const server = await startTestServer();
    const alerts = [aFlushedAlert('resolved'), aFlushedAlert('firing')];
    const payload = '{{ template "x" . }}';
    const notifier = building({ url: new Secret(server.origin), payload, maxAlerts: 1 });
    await notifier.notify(aNotification({ alerts }), signal);
    expect(server.received[0]?.body).toBe('"x (resolved)"\n');
  });

  it('fails with a retryable error after its own timeout', async () => {
    const clock = new ManualClock();
    const server = await startTestServer(() => undefined);
    const notifier = building({ url: new Secret(server.origin), timeoutMs: 1500 }, { clock });
    const outcome = notifier.notify(aNotification(), signal);
    while (server.received.length === 0) await turns(1);
    await clock.advance(1500);
    expect(await outcome).toEqual({
      kind: 'failed',
      retry: true,
      isOutcomeUnknown: true,
      reason: 'other',
      message:
        'Post "<redacted>": context deadline exceeded: configured webhook timeout reached (1.5s)',
    });
  });

  it('stops when the notification is aborted before its own timeout', async () => {
    const server = await startTestServer(() => undefined);
    const notifier = building({ url: new Secret(server.origin), timeoutMs: 1500 });
    const controller = new AbortController();
    const outcome = notifier.notify(aNotification(), controller.signal);
    while (server.received.length === 0) await turns(1);
    controller.abort(new Error('stop'));
    expect(await outcome).toMatchObject({
      reason: 'contextCanceled',
      message: 'Post "<redacted>": stop',
    });
  });

  it('leaves no timer behind', async () => {
    const clock = new ManualClock();
    const server = await startTestServer();
    const notifier = building({ url: new Secret(server.origin), timeoutMs: 1500 }, { clock });
    await notifier.notify(aNotification(), signal);
    // The open connection has a timer of its own.
    await notifier.close();
    await clock.advance(0);
    expect(clock.pendingCount).toBe(0);
  });
});
