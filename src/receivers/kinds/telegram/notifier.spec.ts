import { afterEach, describe, expect, it } from '@jest/globals';
import { Secret } from '../../../base/secret.ts';
import { ManualClock } from '../../../base/testing/manual-clock.ts';
import type { SendResult } from '../../../notify/notifier.ts';
import type { ReceiverDeps } from '../../deps.ts';
import type { GivenSettings } from '../../kind-schema.ts';
import { configOf } from '../../testing/configs.ts';
import { aNotification } from '../../testing/notifications.ts';
import { receiverDeps } from '../../testing/samples.ts';
import { failingTemplating } from '../../testing/templating.ts';
import { type Received, startServer, type TestServer } from '../../testing/test-server.ts';
import { Opened } from '../../testing/using.ts';
import { telegram } from './index.ts';
import { telegramSchema } from './schema.ts';

const opened = new Opened();
afterEach(() => opened.closeAll());

const OK = { ok: true, result: { message_id: 1 } };

async function startTestServer(body: unknown, status = 200): Promise<TestServer> {
  const text = typeof body === 'string' ? body : JSON.stringify(body);
  return opened.add(
    await startServer({ respond: (_request, response) => response.writeHead(status).end(text) }),
  );
}

function notify(
  { origin }: Pick<TestServer, 'origin'>,
  settings: GivenSettings = { bot_token: new Secret('12:ab'), chat_id: 7 },
  deps = receiverDeps(),
): Promise<SendResult> {
  const config = configOf(telegramSchema, { api_url: origin, ...settings });
  const notifier = telegram.build(config, deps);
  opened.add({ close: async () => notifier.close?.() });
  return notifier.notify(aNotification(), new AbortController().signal);
}

const reading = (files: Readonly<Record<string, string>>): ReceiverDeps =>
  receiverDeps({
    readText: async (path) => files[path] ?? Promise.reject(new Error(`ENOENT: ${path}`)),
  });

describe('a Telegram response', () => {
  it.each<[string, unknown, number, SendResult]>([
    ['a message that was sent', OK, 200, { kind: 'sent' }],
    [
      'an unknown chat',
      { ok: false, error_code: 400, description: 'Bad Request: chat not found' },
      400,
      {
        kind: 'failed',
        retry: true,
        reason: 'clientError',
        message: 'unexpected status code 400: Bad Request: chat not found',
      },
    ],
    [
      'a wrong token',
      { ok: false, error_code: 401, description: 'Unauthorized /bot12:ab/sendMessage' },
      401,
      {
        kind: 'failed',
        retry: true,
        reason: 'authError',
        message: 'unexpected status code 401: Unauthorized <redacted>',
      },
    ],
    [
      'too many requests',
      { ok: false, error_code: 429, description: 'Too Many', parameters: { retry_after: 5 } },
      429,
      {
        kind: 'failed',
        retry: true,
        reason: 'rateLimited',
        message: 'unexpected status code 429: Too Many',
      },
    ],
    [
      'an error with status 200',
      { ok: false, error_code: 403, description: 'Forbidden for 12:ab' },
      200,
      {
        kind: 'failed',
        retry: true,
        reason: 'authError',
        message: 'telegram: Forbidden for <redacted> (403)',
      },
    ],
    [
      'invalid JSON',
      '<html>',
      200,
      { kind: 'failed', retry: true, reason: 'other', message: 'unrecognized response: <html>' },
    ],
  ])('is interpreted by its body: %s', async (_name, body, status, expected) => {
    expect(await notify(await startTestServer(body, status))).toMatchObject(expected);
  });
});

describe('token and chat', () => {
  it('come from files that are read at every notification', async () => {
    const server = await startTestServer(OK);
    const settings = { bot_token_file: '/token', chat_id_file: '/chat' };
    const deps = reading({ '/token': ' 1:x\n', '/chat': ' -1001234567890123\n' });
    expect(await notify(server, settings, deps)).toMatchObject({ kind: 'sent' });
    expect(server.received[0]?.url).toBe('/bot1:x/sendMessage');
    expect(server.received[0]?.body).toContain('"chat_id":"-1001234567890123"');
  });

  it.each([
    ['a missing token file', {}, 'read bot_token_file: ENOENT: /token'],
    ['a missing chat ID file', { '/token': 't' }, 'read chat_id_file: ENOENT: /chat'],
    ['a name for a chat', { '/token': 't', '/chat': '@all' }, 'could not parse chat_id from /chat'],
    ['an empty file', { '/token': 't', '/chat': '' }, 'could not parse chat_id from /chat'],
    [
      'a number that is too large',
      { '/token': 't', '/chat': '9223372036854775808' },
      'could not parse chat_id from /chat',
    ],
  ])('cause a retryable error with %s', async (_name, files, message) => {
    const settings = { bot_token_file: '/token', chat_id_file: '/chat' };
    const failed = { kind: 'failed', retry: true, reason: 'other', message };
    expect(await notify({ origin: 'http://127.0.0.1:9' }, settings, reading(files))).toEqual(
      failed,
    );
  });

  it('come from the entry or from global', () => {
    const global = { telegram_bot_token_file: '/all' };
    const bot_token = new Secret('own');
    expect(configOf(telegramSchema, { bot_token, chat_id: 1 }, undefined, global)).toMatchObject({
      botToken: bot_token,
      botTokenFile: undefined,
    });
    expect(configOf(telegramSchema, { chat_id: 1 }, undefined, global)).toMatchObject({
      botToken: undefined,
      botTokenFile: '/all',
    });
  });
});

it('fails permanently if the message template fails', async () => {
  const deps = receiverDeps({}, failingTemplating);
  expect(await notify({ origin: 'http://127.0.0.1:9' }, undefined, deps)).toEqual({
    kind: 'failed',
    retry: false,
    reason: 'templateError',
    message: 'template: x:1:2: it failed',
  });
});

it('fails with a retry after five minutes without a configured timeout', async () => {
  const clock = new ManualClock(0);
  const respond = (): void => void clock.advance(300_000);
  const unresponsive = opened.add(await startServer({ respond, protocol: 'HTTP/1.1' }));
  const settings = { bot_token: new Secret('12:ab'), chat_id: 7 };
  expect(await notify(unresponsive, settings, receiverDeps({ clock }))).toMatchObject({
    kind: 'failed',
    retry: true,
    isOutcomeUnknown: true,
    message: expect.stringContaining('no response within 5 minutes'),
  });
});

it('fails with a retry when a request exceeds the timeout', async () => {
  const clock = new ManualClock(0);
  const unresponsive = opened.add(await startServer({ respond: () => void clock.advance(5000) }));
  const settings = { bot_token: new Secret('12:ab'), chat_id: 7, timeout: 5000 };
  expect(await notify(unresponsive, settings, receiverDeps({ clock }))).toMatchObject({
    kind: 'failed',
    retry: true,
    message: expect.stringContaining('configured telegram timeout reached (5s)'),
  });
});

describe('a group that has become a supergroup', () => {
  const migrated = { ok: false, error_code: 400, parameters: { migrate_to_chat_id: -1007 } };

  it('is followed as Telegram reports, whatever the notification log says', async () => {
    const chatOf = ({ body }: Received): string =>
      String((JSON.parse(body) as { chat_id: unknown }).chat_id);
    const server = opened.add(
      await startServer({
        respond: (request, response) =>
          chatOf(request) === '-7'
            ? response.writeHead(400).end(JSON.stringify(migrated))
            : response.end(JSON.stringify(OK)),
      }),
    );
    const settings = { api_url: server.origin, bot_token: new Secret('12:ab'), chat_id: -7 };
    const notifier = telegram.build(configOf(telegramSchema, settings), receiverDeps());
    opened.add({ close: async () => notifier.close?.() });
    const notification = aNotification({ receiverData: new Map([['movedToChat', '-7 99']]) });
    await notifier.notify(notification, new AbortController().signal);
    await notifier.notify(notification, new AbortController().signal);
    expect(server.received.map(chatOf)).toEqual(['-7', '-1007', '-1007']);
  });
});
