// The contract of every button adapter, run against the built server.
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import type { AuditResponse } from '../../../src/contract/audit.ts';
import { BUTTON_SERVICES, type ButtonConnectionView } from '../../../src/contract/buttons.ts';
import type { StatusResponse } from '../../../src/contract/status.ts';
import { startProxy, type TestProxy } from '../../../src/receivers/testing/test-proxy.ts';
import { eventually } from '../../support/eventually.ts';
import { getJson, httpRequest, postJson } from '../../support/http.ts';
import { type Server, startServer, tocsinProgram } from '../../support/servers.ts';
import type { ButtonMessage, ButtonMock, ChannelReply } from './mock.ts';
import { startNtfy } from './ntfy.ts';
import { type SlackMock, startSlack } from './slack.ts';
import { startTelegram, type TelegramMock } from './telegram.ts';

const TIMEOUT_MS = 60_000;

jest.setTimeout(2 * TIMEOUT_MS);

const until = (check: () => boolean | Promise<boolean>, description: string): Promise<void> =>
  eventually(check, description, TIMEOUT_MS);

describe.each(['directly', 'through a proxy'])('buttons, connected %s', (route) => {
  const cleanup = new AsyncDisposableStack();
  let mocks: { ntfy: ButtonMock; slack: SlackMock; telegram: TelegramMock };
  let proxy: TestProxy;
  let tocsin: Server;

  beforeAll(async () => {
    const directory = await mkdtemp(join(tmpdir(), 'tocsin-buttons-'));
    cleanup.defer(() => rm(directory, { recursive: true, force: true }));
    mocks = { ntfy: await startNtfy(), slack: await startSlack(), telegram: await startTelegram() };
    proxy = await startProxy();
    for (const each of [proxy, ...Object.values(mocks)]) cleanup.defer(() => each.close());
    const settings = route === 'directly' ? {} : { proxy_url: `http://127.0.0.1:${proxy.port}` };
    const sections = BUTTON_SERVICES.map((name) => [
      name,
      { ...mocks[name].section, http_config: settings },
    ]);
    const extensions = {
      acknowledge: { link_key_file: 'link.key', ...Object.fromEntries(sections) } as object,
      receivers: BUTTON_SERVICES.map((name) => ({
        name,
        buttons: true,
        [`${name}_configs`]: [mocks[name].integration],
      })),
    };
    await writeFile(join(directory, 'link.key'), 'k'.repeat(32));
    await writeFile(join(directory, 'extensions.yml'), JSON.stringify(extensions));
    tocsin = await startServer({
      program: tocsinProgram(),
      readyMs: TIMEOUT_MS,
      config: JSON.stringify({
        route: {
          receiver: 'ntfy',
          group_by: ['alertname'],
          group_wait: '0s',
          group_interval: '1s',
          routes: BUTTON_SERVICES.map((name) => ({ matchers: [`to="${name}"`], receiver: name })),
        },
        receivers: BUTTON_SERVICES.map((name) => ({ name })),
      }),
      flags: [`--config.extensions=${join(directory, 'extensions.yml')}`],
    });
    cleanup.defer(() => tocsin.stop());
    for (const service of BUTTON_SERVICES) await untilConnected(service);
  });

  afterAll(() => cleanup.disposeAsync());

  async function connectionOf(service: string): Promise<ButtonConnectionView | undefined> {
    const status = (await getJson(`${tocsin.url}/api/ext/v1/status`)) as StatusResponse;
    return status.buttons?.find((each) => each.service === service);
  }

  function untilConnected(service: string): Promise<void> {
    return until(async () => (await connectionOf(service))?.connected === true, service);
  }

  async function acknowledgementsBy(author: string): Promise<AuditResponse['entries']> {
    const { entries } = (await getJson(`${tocsin.url}/api/ext/v1/audit`)) as AuditResponse;
    return entries.filter(({ action, by }) => action === 'alerts acknowledged' && by === author);
  }

  /** Posts an alert, and resolves to its notification. */
  async function notify(
    to: keyof typeof mocks,
    alertname: string,
    fields: object = {},
  ): Promise<ButtonMessage> {
    const { messages } = mocks[to];
    const count = messages.length;
    await postJson(`${tocsin.url}/api/v2/alerts`, [{ labels: { alertname, to }, ...fields }]);
    await until(() => messages.length > count, `a notification of ${alertname}`);
    return messages[count] ?? { text: '', token: undefined };
  }

  /** Presses until there is a reply, because an immediate repeat is dropped. */
  async function press(mock: ButtonMock, token = ''): Promise<string | undefined> {
    const count = mock.replies.length;
    mock.press(token);
    const repeat = setInterval(() => mock.press(token), 1500);
    await until(() => mock.replies.length > count, 'a reply').finally(() => clearInterval(repeat));
    return mock.replies[count];
  }

  /** Presses once, and resolves to the channel's reply that contains `text`. */
  async function pressForChannel(
    mock: ButtonMock,
    { token = '' }: ButtonMessage,
    text: string,
    thread?: string,
  ): Promise<ChannelReply> {
    const find = () => mock.channelReplies.find((each) => each.text.includes(text));
    mock.press(token, thread);
    await until(() => find() !== undefined, `a reply with "${text}"`);
    return find() as ChannelReply;
  }

  describe.each(BUTTON_SERVICES)('%s', (service) => {
    it('acknowledges once, tells the person, and names them in the audit log', async () => {
      const mock = mocks[service];
      const { token } = await notify(service, '磁盘将满');
      const [name] = mock.author.split(' ');
      expect(await press(mock, token)).toBe(`${name} acknowledged 1 alert (磁盘将满) for 12h.`);
      expect(await press(mock, token)).toBe(`Already acknowledged by ${mock.author}.`);
      expect(await acknowledgementsBy(mock.author)).toMatchObject([{ after: { via: 'chat' } }]);
    });

    it('tells the channel, and sounds only with a button for the remaining alerts', async () => {
      const labels = { alertname: `Two${service}`, to: service };
      const first = await notify(service, labels.alertname);
      await notify(service, labels.alertname, { labels: { ...labels, instance: 'db-2' } });
      const reply = await pressForChannel(mocks[service], first, `• ${labels.alertname}: db-2`);
      expect(reply.isLoud).toBe(true);
      const count = mocks[service].channelReplies.length;
      await press(mocks[service], reply.token);
      await until(() => mocks[service].channelReplies.length > count, 'a confirmation');
      expect(mocks[service].channelReplies[count]).toMatchObject({
        text: expect.stringMatching(/acknowledged 1 alert \(Two\w+\) for 12h.$/),
        token: undefined,
        isLoud: false,
      });
    });

    it('offers no button for resolved alerts, and explains an earlier one', async () => {
      const { token } = await notify(service, 'Short');
      const resolved = await notify(service, 'Short', { endsAt: new Date().toISOString() });
      expect(resolved.token).toBeUndefined();
      expect(await press(mocks[service], token)).toBe('The alerts have resolved.');
    });

    it('ignores forged, oversized and foreign tokens', async () => {
      const mock = mocks[service];
      const { token = '' } = await notify(service, 'Forged');
      const foreign = await notify(service === 'slack' ? 'telegram' : 'slack', `Other${service}`);
      const forged = [
        `B${token.slice(1)}`,
        `${token}=`,
        'A'.repeat(20_000),
        '',
        foreign.token ?? '',
      ];
      const count = mock.replies.length;
      for (const each of forged) mock.press(each);
      const invalid = mock.answersInvalidTokens ? forged.length : 0;
      await until(() => mock.replies.length === count + invalid, 'the replies');
      for (const reply of mock.replies.slice(count)) expect(reply).toContain('button is invalid');
      expect(await press(mock, token)).toContain('acknowledged 1 alert (Forged)');
    });

    it('sends a message without its button if the service rejects that', async () => {
      mocks[service].rejectsButtons = true;
      const { text, token } = await notify(service, 'Rejected');
      mocks[service].rejectsButtons = false;
      expect(token).toBeUndefined();
      expect(text).toContain('/ack/');
    });

    it('proves the round trip in a receiver test, whose response has no token', async () => {
      const { text } = await postJson(`${tocsin.url}/api/ext/v1/receivers/${service}/test`, {});
      const { token = '' } = mocks[service].messages.at(-1) ?? {};
      expect(text).not.toContain(token);
      expect(await press(mocks[service], token)).toContain('buttons work');
    });

    it('reports a lost connection, keeps sending, and reconnects', async () => {
      const mock = mocks[service];
      mock.setListenersBlocked(true);
      await until(async () => {
        const { connected, lastError } = (await connectionOf(service)) ?? {};
        return connected === false && lastError !== undefined;
      }, 'an error');
      const { token } = await notify(service, 'Disconnected');
      expect((await httpRequest(`${tocsin.url}/-/ready`)).status).toBe(200);
      const { text: metrics } = await httpRequest(`${tocsin.url}/metrics`);
      expect(metrics).toContain(`tocsin_button_connected{service="${service}"} 0`);
      mock.setListenersBlocked(false);
      await untilConnected(service);
      expect(await press(mock, token)).toContain('acknowledged 1 alert (Disconnected)');
    });
  });

  it.each([
    ['slack', 'Thread', '0.000100', '0.000100'],
    ['slack', 'ThreadParent', '1.000100', undefined],
    ['telegram', 'Topic', '7', 7],
  ] as const)(
    'replies where the message is, in a %s %s',
    async (service, name, thread, expected) => {
      const message = await notify(service, name);
      const reply = await pressForChannel(mocks[service], message, `(${name})`, thread);
      expect(reply.thread).toBe(expected);
    },
  );

  it('confirms in the Telegram chat if the query has become too old to answer', async () => {
    const confirmed = pressForChannel(mocks.telegram, await notify('telegram', 'Late'), '(Late)');
    mocks.telegram.expireQueries();
    expect((await confirmed).isLoud).toBe(false);
  });

  it("restores the Telegram bot's default updates, and skips its messages", async () => {
    expect(mocks.telegram.writeToBot('/start')).toBe(true);
    const { token } = await notify('telegram', 'AfterMessage');
    expect(await press(mocks.telegram, token)).toContain('(AfterMessage)');
  });

  it('confirms every Slack envelope, survives invalid frames, and follows a refresh', async () => {
    const { slack } = mocks;
    const count = slack.connections();
    for (const frame of ['null', '{', '{"type":"interactive"}']) slack.broadcast(frame);
    slack.broadcast(JSON.stringify({ type: 'disconnect', reason: 'refresh_requested' }));
    await until(() => slack.connections() > count, 'a new connection');
    await untilConnected('slack');
    expect(await press(slack, (await notify('slack', 'Refreshed')).token)).toContain('(Refreshed)');
    await until(() => slack.unconfirmed.size === 0, 'the confirmations');
  });

  it('uses a proxy only if it is configured, then also for the WebSocket', () => {
    // Three APIs, and Slack's WebSocket server.
    const targets = new Set(proxy.requests.map(({ line }) => line));
    expect(targets.size).toBe(route === 'directly' ? 0 : 4);
  });
});
