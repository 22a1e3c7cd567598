import { afterEach, describe, expect, it } from '@jest/globals';
import { Secret } from '../../../base/secret.ts';
import { ManualClock } from '../../../base/testing/manual-clock.ts';
import type { Notification, Notifier, ReceiverData, SendResult } from '../../../notify/notifier.ts';
import { DEFAULT_HTTP_CONFIG } from '../../../go/http-client/config/schema.ts';
import type { GivenSettings } from '../../kind-schema.ts';
import { uniformTexts } from '../../templating.ts';
import { configOf } from '../../testing/configs.ts';
import { aFlushedAlert, aNotification } from '../../testing/notifications.ts';
import { receiverDeps } from '../../testing/samples.ts';
import { failingTemplating } from '../../testing/templating.ts';
import { type Responder, startServer, type TestServer } from '../../testing/test-server.ts';
import { Opened, turns } from '../../testing/using.ts';
import { slack } from './index.ts';
import { serializeBody, slackPayload } from './payload.ts';
import { slackSchema } from './schema.ts';

const opened = new Opened();
afterEach(() => opened.closeAll());

const { signal } = new AbortController();

/** Responds with `bodies` in order, repeating the last one. */
function respondWith(type: string, ...bodies: readonly unknown[]): Responder {
  const left = bodies.map((body) => (typeof body === 'string' ? body : JSON.stringify(body)));
  return (_request, response) => {
    const body = left.length > 1 ? left.shift() : left[0];
    response.writeHead(response.statusCode, { 'content-type': type }).end(body);
  };
}

const json = (...bodies: readonly unknown[]): Responder =>
  respondWith('application/json; charset=utf-8', ...bodies);

async function startTestServer(respond: Responder): Promise<TestServer> {
  return opened.add(await startServer({ respond }));
}

function building(settings: GivenSettings, deps = receiverDeps()): Notifier {
  const notifier = slack.build(configOf(slackSchema, settings), deps);
  opened.add({ close: async () => notifier.close?.() });
  return notifier;
}

/** A notifier that posts to the server's `/api/chat.postMessage` with `update_message`. */
function updating({ origin }: TestServer): Notifier {
  const app = { app_url: `${origin}/api/chat.postMessage`, app_token: new Secret('xoxb-test') };
  return building({ ...app, channel: '#a', update_message: true });
}

async function outcome(respond: Responder, channel = '#a'): Promise<SendResult> {
  const { origin } = await startTestServer(respond);
  const notifier = building({ api_url: new Secret(`${origin}/secret-path`), channel });
  return notifier.notify(aNotification(), signal);
}

describe('a Slack response with status 200', () => {
  it.each<[string, Responder, SendResult | Partial<SendResult>]>([
    ['ok', respondWith('text/html', 'ok'), { kind: 'sent' }],
    ['ok in JSON', json({ ok: true }), { kind: 'sent' }],
    [
      'another word',
      respondWith('text/html', 'no_service at /secret-path'),
      {
        kind: 'failed',
        retry: false,
        message: 'channel "#a": unrecognized response: no_service at <redacted>',
      },
    ],
    [
      'an error in JSON',
      json({ ok: false, error: 'channel_not_found' }),
      {
        kind: 'failed',
        retry: false,
        reason: 'clientError',
        message: 'channel "#a": error response from Slack: channel_not_found',
      },
    ],
    [
      'a temporary error',
      json({ ok: false, error: 'service_unavailable' }),
      { kind: 'failed', retry: true, reason: 'clientError' },
    ],
    [
      'a limit',
      json({ ok: false, error: 'ratelimited' }),
      { kind: 'failed', retry: true, reason: 'rateLimited' },
    ],
    ['invalid JSON with a JSON content type', json('{'), { kind: 'failed', retry: true }],
    ['JSON that is no object', json('[]'), { kind: 'failed', retry: true }],
  ])('is interpreted by its body: %s', async (_name, respond, expected) => {
    expect(await outcome(respond)).toMatchObject(expected);
  });

  it('is truncated in the result', async () => {
    const result = await outcome(respondWith('text/html', 'x'.repeat(60_000)));
    expect(JSON.stringify(result).length).toBeLessThan(3000);
  });
});

describe('an updatable message', () => {
  const posted = { ok: true, ts: '1.5', channel: 'C1' };
  const recorded = new Map<string, string | number>([
    ['threadTs', '1.5'],
    ['channelId', 'C1'],
    ['configuredChannel', '#a'],
    ['firingSince', aFlushedAlert().alert.startsAtMs],
  ]);
  const again: Notification = aNotification({ receiverData: recorded });

  it('is recorded when posted, alongside existing receiver data', async () => {
    const server = await startTestServer(json(posted));
    const before = aNotification({ receiverData: new Map([['own', 7n]]) });
    expect(await updating(server).notify(before, signal)).toMatchObject({
      kind: 'sent',
      receiverData: new Map<string, unknown>([['own', 7n], ...recorded]),
    });
    expect(server.received[0]?.url).toBe('/api/chat.postMessage');
  });

  it('is updated in its channel by the next notification', async () => {
    const server = await startTestServer(json(posted));
    expect(await updating(server).notify(again, signal)).toMatchObject({
      kind: 'sent',
      receiverData: recorded,
    });
    expect(server.received.map(({ url }) => url)).toEqual(['/api/chat.update']);
    expect(server.received[0]?.body).toMatch(/^\{"channel":"C1","ts":"1\.5","username":/);
  });

  it.each([
    ['posted again if all its firings have ended', [], 'chat.postMessage'],
    ['updated while one of its firings lasts', [aFlushedAlert()], 'chat.update'],
    ['updated with the end of its last firing', [aFlushedAlert('resolved')], 'chat.update'],
  ])('is %s, and another alert fires', async (_name, others, method) => {
    const server = await startTestServer(json(posted));
    const { alert } = aFlushedAlert('firing', { alertname: 'Down', instance: 'b' });
    const sinceMs = alert.startsAtMs + 60_000;
    const firing = { sinceMs, afterMs: 0, hasEnded: false };
    const alerts = [...others, { alert: { ...alert, firing }, status: 'firing' } as const];
    const result = await updating(server).notify({ ...again, alerts }, signal);
    expect(server.received.map(({ url }) => url)).toEqual([`/api/${method}`]);
    expect(result).toMatchObject({
      receiverData: new Map([...recorded, ['firingSince', sinceMs]]),
    });
  });

  it('is posted again if the configured channel has changed', async () => {
    const server = await startTestServer(json({ ...posted, channel: 'C2' }));
    const elsewhere = aNotification({
      receiverData: new Map([...recorded, ['configuredChannel', '#old']]),
    });
    await updating(server).notify(elsewhere, signal);
    expect(server.received.map(({ url }) => url)).toEqual(['/api/chat.postMessage']);
  });

  it.each(['message_not_found', 'cant_update_message', 'edit_window_closed', 'is_archived'])(
    'is posted again if Slack returns %s',
    async (error) => {
      const server = await startTestServer(json({ ok: false, error }, { ...posted, ts: '2.5' }));
      expect(await updating(server).notify(again, signal)).toMatchObject({
        kind: 'sent',
        receiverData: new Map([...recorded, ['threadTs', '2.5']]),
      });
      expect(server.received.map(({ url }) => url)).toEqual([
        '/api/chat.update',
        '/api/chat.postMessage',
      ]);
      expect(JSON.parse(server.received[1]?.body ?? '')).toMatchObject({ channel: '#a' });
    },
  );

  it('is not posted again after other errors', async () => {
    const server = await startTestServer(json({ ok: false, error: 'invalid_auth' }));
    expect(await updating(server).notify(again, signal)).toMatchObject({
      retry: false,
      message: 'channel "C1": error response from Slack: invalid_auth',
    });
    expect(server.received).toHaveLength(1);
  });

  it.each<[string, ReceiverData]>([
    ['a channel only', new Map([['channelId', 'C1']])],
    ['empty texts', new Map([...recorded, ['threadTs', '']])],
    ['a number', new Map<string, string | number | bigint>([...recorded, ['threadTs', 1n]])],
  ])('is posted again if %s was recorded', async (_name, receiverData) => {
    const server = await startTestServer(json(posted));
    await updating(server).notify(aNotification({ receiverData }), signal);
    expect(server.received.map(({ url }) => url)).toEqual(['/api/chat.postMessage']);
  });

  it('is never updated without update_message', async () => {
    const server = await startTestServer(json(posted));
    const notifier = building({ api_url: new Secret(`${server.origin}/x`) });
    expect(await notifier.notify(again, signal)).toMatchObject({ kind: 'sent' });
    expect(server.received.map(({ url }) => url)).toEqual(['/x']);
  });
});

describe('post_updates_to_thread', () => {
  const posted = { ok: true, ts: '1.5', channel: 'C1' };
  const replied = { ...posted, ts: '2.5' };
  const recorded = new Map<string, string | number>([
    ['threadTs', '1.5'],
    ['channelId', 'C1'],
    ['configuredChannel', '#a'],
    ['firingSince', aFlushedAlert().alert.startsAtMs],
  ]);
  const later = aNotification({ receiverData: recorded });
  const POST = 'chat.postMessage #a';
  const UPDATE = 'chat.update C1 ts=1.5';
  const REPLY = 'chat.postMessage C1 thread_ts=1.5';
  const failure = (error: string): object => ({ ok: false, error });

  async function notify(
    notification: Notification,
    responses: readonly object[],
    settings: GivenSettings = {},
  ): Promise<{ result: SendResult; requests: string[] }> {
    const server = await startTestServer(json(...responses));
    const notifier = building({
      app_token: new Secret('xoxb-test'),
      app_url: `${server.origin}/chat.postMessage`,
      channel: '#a',
      post_updates_to_thread: true,
      ...settings,
    });
    const result = await notifier.notify(notification, signal);
    const requests = server.received.map(({ url, body }) => {
      const fields = JSON.parse(body) as Record<string, string>;
      const ids = ['ts', 'thread_ts'].filter((key) => key in fields);
      return [url.slice(1), fields['channel'], ...ids.map((id) => `${id}=${fields[id]}`)].join(' ');
    });
    return { result, requests };
  }

  it('records the first message', async () => {
    expect(await notify(aNotification(), [posted])).toMatchObject({
      result: { kind: 'sent', receiverData: recorded },
      requests: [POST],
    });
  });

  it('replies to the first message without replacing its ID', async () => {
    const { result, requests } = await notify(later, [replied]);
    expect(requests).toEqual([REPLY]);
    expect(result.kind).toBe('sent');
    expect(result).not.toHaveProperty('receiverData');
  });

  it.each(['thread_not_found', 'restricted_action_thread_locked', 'is_archived'])(
    'starts a new thread if Slack returns %s',
    async (error) => {
      expect(await notify(later, [failure(error), replied])).toMatchObject({
        result: { kind: 'sent', receiverData: new Map([...recorded, ['threadTs', '2.5']]) },
        requests: [REPLY, POST],
      });
    },
  );

  it('does not record a digest, which belongs to no single group', async () => {
    const digest = aNotification({ digest: [later, aNotification()] });
    const { result, requests } = await notify(digest, [replied], { update_message: true });
    expect(requests).toEqual([POST]);
    expect(result).not.toHaveProperty('receiverData');
  });

  it.each<[string, Notification, object[], string[], Partial<SendResult>]>([
    [
      'copies the first message to its thread',
      aNotification(),
      [posted, replied],
      [POST, REPLY],
      { kind: 'sent', receiverData: recorded },
    ],
    [
      'counts the first message as sent if the copy fails',
      aNotification(),
      [posted, failure('internal_error')],
      [POST, REPLY],
      {
        kind: 'sent',
        receiverData: recorded,
        warnings: [
          {
            code: 'thread_copy_failed',
            detail: 'channel "C1": error response from Slack: internal_error',
          },
        ],
      },
    ],
    ['updates and then replies', later, [posted, replied], [UPDATE, REPLY], { kind: 'sent' }],
    [
      'retries a temporary update failure before replying',
      later,
      [failure('internal_error')],
      [UPDATE],
      { kind: 'failed', retry: true },
    ],
    [
      'still replies if the update is rejected',
      later,
      [failure('invalid_attachments'), replied],
      [UPDATE, REPLY],
      {
        kind: 'sent',
        warnings: [
          {
            code: 'update_failed',
            detail: 'channel "C1": error response from Slack: invalid_attachments',
          },
        ],
      },
    ],
    [
      'still replies after an unknown error',
      later,
      [failure('new_error'), replied],
      [UPDATE, REPLY],
      { kind: 'sent' },
    ],
    [
      'starts a new thread if the first message was deleted',
      later,
      [failure('message_not_found'), posted, replied],
      [UPDATE, POST, REPLY],
      { kind: 'sent' },
    ],
  ])('with update_message %s', async (_name, notification, responses, requests, result) => {
    const settings = { update_message: true };
    expect(await notify(notification, responses, settings)).toMatchObject({ requests, result });
  });

  it('is rejected with an incoming webhook', () => {
    const settings = { api_url: new Secret('http://127.0.0.1:9'), post_updates_to_thread: true };
    expect(() => configOf(slackSchema, settings)).toThrow(
      'post_updates_to_thread can only be used with bot tokens',
    );
  });
});

describe('the Slack URL', () => {
  const { origin } = { origin: 'http://127.0.0.1:9' };
  const token = new Secret('t');

  it('comes from a file that is read at every notification', async () => {
    const server = await startTestServer(respondWith('text/plain', 'ok'));
    let file = `${server.origin}/one\n`;
    const deps = receiverDeps({ readText: () => Promise.resolve(file) });
    const notifier = building({ api_url_file: '/url' }, deps);
    await notifier.notify(aNotification(), signal);
    file = `${server.origin}/two`;
    await notifier.notify(aNotification(), signal);
    expect(server.received.map(({ url }) => url)).toEqual(['/one', '/two']);
  });

  it('fails permanently if that file is unreadable', async () => {
    const deps = receiverDeps({ readText: () => Promise.reject(new Error('ENOENT')) });
    const notifier = building({ api_url_file: '/url' }, deps);
    expect(await notifier.notify(aNotification(), signal)).toEqual({
      kind: 'failed',
      retry: false,
      reason: 'fileReadError',
      message: 'read api_url_file: ENOENT',
    });
  });

  it.each([
    ['the token of the entry', { app_token: token }, {}, 'app'],
    ['the global token', {}, { slack_app_token: token }, 'app'],
    ['the file of a token', { app_token_file: '/t' }, {}, 'app'],
    [
      'its own URL, not the global token',
      { api_url: new Secret(origin) },
      { slack_app_token: token },
      'own',
    ],
    [
      'the global token before its own URL file, if it updates messages',
      { api_url_file: '/u', update_message: true },
      { slack_app_token: token },
      'app',
    ],
    ['the global URL', {}, { slack_api_url: new Secret(`${origin}/all`) }, 'all'],
    [
      'its own URL before the global one',
      { api_url: new Secret(origin) },
      { slack_api_url: new Secret(`${origin}/all`) },
      'own',
    ],
  ])('is set by %s', (_name, settings, global, where) => {
    const given = { app_url: `${origin}/app`, ...settings };
    const { apiUrl, http } = configOf(slackSchema, given, undefined, global);
    const urls: Record<string, string> = {
      app: `${origin}/app`,
      own: origin,
      all: `${origin}/all`,
    };
    expect(apiUrl?.reveal()).toBe(urls[where]);
    expect(http.authorization?.type).toBe(where === 'app' ? 'Bearer' : undefined);
  });

  it('does not override the authorization of an entry', () => {
    const authorization = { type: 'Bearer', credentials: new Secret('own') };
    const own = { ...DEFAULT_HTTP_CONFIG, authorization };
    const global = { slack_app_token: token, slack_api_url: new Secret(origin) };
    const { apiUrl, http } = configOf(slackSchema, {}, own, global);
    expect([apiUrl?.reveal(), http.authorization]).toEqual([origin, authorization]);
  });
});

describe('a Slack notification', () => {
  it('is complete as a generated message, and omits empty links', async () => {
    const texts = uniformTexts({
      isPlain: true,
      required: (template) => template,
      message: () => 'plain',
      htmlMessage: () => 'plain',
      detail: (template, text = '') => (template.includes('{{') ? text : template),
    });
    const config = configOf(slackSchema, {
      api_url: new Secret('http://127.0.0.1:9'),
      channel: '#a',
      fields: [{ title: 'a', value: '{{ .x }}', short: undefined }],
      actions: [
        { type: 'button', text: 'go', url: '{{ .x }}' },
        { type: 'button', text: 'stay', url: 'http://x' },
      ],
    });
    expect(JSON.parse(serializeBody(slackPayload(config.message, texts)))).toEqual({
      channel: '#a',
      attachments: [
        {
          text: 'plain',
          fallback: '',
          callback_id: '',
          footer: '',
          color: 'danger',
          fields: [{ title: 'a', value: '-', short: false }],
          actions: [{ type: 'button', text: 'stay', url: 'http://x' }],
          mrkdwn_in: ['pretext'],
        },
      ],
    });
  });

  it('fails permanently on a template error', async () => {
    const deps = receiverDeps({}, failingTemplating);
    const notifier = building({ api_url: new Secret('http://127.0.0.1:9') }, deps);
    expect(await notifier.notify(aNotification(), signal)).toEqual({
      kind: 'failed',
      retry: false,
      reason: 'templateError',
      message: 'template: x:1:2: it failed',
    });
  });

  it('fails with a retryable error after its own timeout', async () => {
    const clock = new ManualClock();
    const server = await startTestServer(() => undefined);
    const settings = { api_url: new Secret(server.origin), timeout: 1500 };
    const result = building(settings, receiverDeps({ clock })).notify(aNotification(), signal);
    while (server.received.length === 0) await turns(1);
    await clock.advance(1500);
    expect(await result).toMatchObject({
      retry: true,
      reason: 'other',
      message:
        'Post "<redacted>": context deadline exceeded: configured slack timeout reached (1.5s)',
    });
  });
});
