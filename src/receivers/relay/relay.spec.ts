import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { ManualClock } from '../../base/testing/manual-clock.ts';
import { stub } from '../../base/testing/stub.ts';
import { loadConfig } from '../../config/load.ts';
import type { HttpClients } from '../../go/http-client/http-clients.ts';
import type { HttpRequest, HttpResponse, HttpSender } from '../../go/http-client/http-sender.ts';
import { readMessage } from './message.ts';
import { Relay } from './relay.ts';

const MORE = `
relay:
  applications:
    - { name: ops, corp_id: C, agent_id: "7", api_secret: s }
    - { name: billing, corp_id: C, agent_id: "8", api_secret: t }
`;
const { config } = loadConfig({
  text: 'route: { receiver: r }\nreceivers: [{ name: r }]',
  file: 'a.yml',
  mode: 'utf8',
  extensions: { file: 'b.yml', text: MORE },
});

/** A mock WeCom API. */
class WeCom implements HttpSender {
  readonly requests: HttpRequest[] = [];
  reply: Readonly<Record<string, unknown>> = { errcode: 0, errmsg: 'ok' };
  /** The only access token that is accepted. */
  token = 'T';

  send(request: HttpRequest): Promise<HttpResponse> {
    this.requests.push(request);
    const given = new URL(request.url).searchParams.get('access_token') ?? this.token;
    const reply = given === this.token ? this.reply : { errcode: 42001 };
    const body = request.url.includes('gettoken') ? { access_token: this.token } : reply;
    return Promise.resolve({ status: 200, headers: {}, body: JSON.stringify(body) });
  }

  redact(text: string): string {
    return text;
  }

  close(): Promise<void> {
    return Promise.resolve();
  }
}

let service: WeCom;
let relay: Relay;

beforeEach(() => {
  service = new WeCom();
  relay = new Relay(
    stub<HttpClients>({
      deps: { readText: () => Promise.reject(new Error('no file')) },
      create: () => service,
    }),
    new ManualClock(),
  );
  relay.replace(config.extensions?.relay);
});

afterEach(() => relay.replace(undefined));

const signal = new AbortController().signal;
const send = (query: Readonly<Record<string, string>>, user?: string): ReturnType<Relay['send']> =>
  relay.send(readMessage(query, '', undefined, user), signal);
const lastBody = (): unknown => JSON.parse(String(service.requests.at(-1)?.body));

describe('a message', () => {
  it('is sent to users through an application, fetching the token once', async () => {
    const query = {
      sender_type: 'wechat',
      sender: 'ops',
      username: 'ada, bob',
      message: 'Hi {{ }}',
    };
    expect(await send(query)).toMatchObject({ kind: 'sent' });
    expect(await send(query)).toMatchObject({ kind: 'sent' });
    const [token, first, second] = service.requests;
    expect(service.requests).toHaveLength(3);
    expect(token?.url).toBe('https://qyapi.weixin.qq.com/cgi-bin/gettoken?corpid=C&corpsecret=s');
    expect(JSON.parse(String(first?.body))).toMatchObject({
      touser: 'ada|bob',
      agentid: '7',
      text: { content: 'Hi {{ }}' },
    });
    expect(second?.url).toContain('access_token=T');
  });

  it.each([
    [{}, '7'],
    [{ sender: 'billing' }, '8'],
  ])('with %j is sent by application %s', async (sender, agentid) => {
    await send({ sender_type: 'wechat', username: 'ada', message: 'm', ...sender });
    expect(lastBody()).toMatchObject({ agentid });
  });

  it('is rejected without a sender if no application is configured', async () => {
    relay.replace(config.extensions?.relay && { ...config.extensions.relay, applications: [] });
    await expect(send({ sender_type: 'wechat', username: 'ada', message: 'm' })).rejects.toThrow(
      'sender_type wechat requires an application in relay.applications',
    );
  });

  it.each([
    [{}, 'ada'],
    [{ username: 'bob' }, 'bob'],
  ])('with %j from the basic authentication user ada is sent to %s', async (username, touser) => {
    await send({ sender_type: 'wechat', sender: 'ops', message: 'm', ...username }, 'ada');
    expect(lastBody()).toMatchObject({ touser });
  });

  it.each(['rtx_group', 'username_group'])(
    'for %s does not mention the basic authentication user',
    async (sender_type) => {
      await send({ sender_type, sender: 'K', message: 'm' }, 'ada');
      expect(lastBody()).toEqual({ msgtype: 'text', text: { content: 'm' } });
    },
  );

  it('is truncated to the size limit at a character boundary', async () => {
    await send({ sender_type: 'rtx_group', sender: 'K', message: '告警'.repeat(1000) });
    const [request] = service.requests;
    const { text } = JSON.parse(String(request?.body)) as { text: { content: string } };
    expect(request?.url).toBe('https://qyapi.weixin.qq.com/cgi-bin/webhook/send?key=K');
    expect(text.content).toMatch(/^(告警)+告?…$/);
    expect(Buffer.byteLength(text.content)).toBeLessThanOrEqual(2048);
    expect(Buffer.byteLength(text.content)).toBeGreaterThan(2040);
  });

  describe('from an application with a cached token', () => {
    const query = { sender_type: 'wechat', sender: 'ops', username: 'ada', message: 'm' };
    const paths = (): string[] => service.requests.map(({ url }) => new URL(url).pathname);
    const [SEND, TOKEN] = ['/cgi-bin/message/send', '/cgi-bin/gettoken'];

    beforeEach(async () => {
      await send(query);
      service.requests.length = 0;
    });

    it('is resent with a new token when the old one has expired', async () => {
      service.token = 'renewed';
      expect(await send(query)).toMatchObject({ kind: 'sent' });
      expect(paths()).toEqual([SEND, TOKEN, SEND]);
    });

    it('is resent only once', async () => {
      service.reply = { errcode: 40014 };
      expect(await send(query)).toMatchObject({ kind: 'failed', retry: true });
      expect(paths()).toEqual([SEND, TOKEN, SEND]);
    });

    it('is not resent after other failures', async () => {
      service.reply = { errcode: 45009 };
      expect(await send(query)).toMatchObject({ kind: 'failed', retry: true });
      expect(paths()).toEqual([SEND]);
    });
  });

  it.each(['x', '😀'])('of a million times %s is truncated to the limit', async (character) => {
    await send({ sender_type: 'rtx_group', sender: 'K', message: character.repeat(1_000_000) });
    const { text } = JSON.parse(String(service.requests[0]?.body)) as { text: { content: string } };
    expect(text.content).toBe(`${character.repeat(2045 / Buffer.byteLength(character))}…`);
  });

  it('is retryable after a temporary error', async () => {
    service.reply = { errcode: 45009, errmsg: 'api freq out of limit' };
    const result = await send({ sender_type: 'rtx_group', sender: 'K', message: 'x' });
    expect(result).toMatchObject({ kind: 'failed', retry: true });
  });

  it.each([
    [
      'no such application',
      { sender_type: 'wechat', sender: 'x', message: 'm' },
      'unknown application "x"',
    ],
    ['no recipient', { sender_type: 'wechat', sender: 'ops', message: 'm' }, 'missing username'],
    [
      'too many users',
      { sender_type: 'rtx_group', sender: 'K', message: 'm', username: 'u,'.repeat(1001) },
      'at most 1000 users',
    ],
    [
      'an over-long sender',
      { sender_type: 'rtx_group', sender: 'K'.repeat(65_537), message: 'm' },
      'invalid sender: expected at most 65536 characters',
    ],
    ['no robot key', { sender_type: 'rtx_group', message: 'm' }, 'missing sender'],
    ['no message', { sender_type: 'wechat', sender: 'ops' }, 'missing message'],
  ])('is rejected with %s', async (_, query, message) => {
    await expect(async () => send(query)).rejects.toThrow(message);
  });
});

it.each([
  ['a form', 'message=a%26b&sender=K', 'application/x-www-form-urlencoded'],
  ['JSON', '{"message":"a&b","sender":"K"}', 'application/json'],
  ['JSON with a byte order mark', '\ufeff{"message":"a&b","sender":"K"}', 'application/json'],
  ['JSON from curl -d', '{"message":"a&b","sender":"K"}', 'application/x-www-form-urlencoded'],
])('accepts parameters as %s', (_, body, type) => {
  expect(readMessage({ sender_type: 'rtx_group' }, body, type)).toEqual({
    senderType: 'rtx_group',
    sender: 'K',
    people: [],
    text: 'a&b',
  });
});

it.each(['relay:', 'relay: {}'])('%s enables the relay', (section) => {
  const { config: on } = loadConfig({
    text: 'route: { receiver: r }\nreceivers: [{ name: r }]',
    file: 'a.yml',
    mode: 'utf8',
    extensions: { file: 'b.yml', text: section },
  });
  relay.replace(on.extensions?.relay);
  expect(relay.isOn).toBe(true);
});

it('an unreadable certificate fails the send, not the configuration load', async () => {
  const broken = new Relay(
    stub<HttpClients>({
      deps: { readText: () => Promise.reject(new Error('no file')) },
      create: () => {
        throw new Error('unable to read CA cert');
      },
    }),
    new ManualClock(),
  );
  broken.replace(config.extensions?.relay);
  const message = { senderType: 'rtx_group', sender: 'K', people: [], text: 'x' } as const;
  await expect(broken.send(message, signal)).rejects.toThrow('unable to read CA cert');
});
