import { describe, expect, it } from '@jest/globals';
import { ManualClock } from '../../base/testing/manual-clock.ts';
import { TimeSlices } from '../../base/time-slices.ts';
import { loadConfig } from '../load.ts';
import { unreadableFileWarnings } from './unreadable-files.ts';

const MAIN = `
route: { receiver: team }
receivers:
  - name: team
    telegram_configs: [{ bot_token_file: /etc/tocsin/bot, chat_id: 1 }]`;

const FILES: Readonly<Record<string, string>> = {
  '/etc/tocsin/bot': '1:a\n',
  '/etc/tocsin/xoxb': 'xoxb-1',
};

async function warningsOf(services: string, receiver = ''): Promise<readonly string[]> {
  const text = `
acknowledge: { link_key_file: link.key, ${services} }
receivers: [{ name: team, buttons: true, ${receiver} }]`;
  const extensions = { text, file: '/etc/tocsin/extensions.yml' };
  const loaded = loadConfig({ text: MAIN, file: 'main.yml', mode: 'fallback', extensions });
  const readText = async (file: string): Promise<string> =>
    FILES[file] ?? Promise.reject(new Error('ENOENT'));
  const clock = new ManualClock();
  const files = await unreadableFileWarnings(loaded, {
    readText,
    clock,
    slices: new TimeSlices(clock),
  });
  return [...loaded.warnings, ...files].map(({ message }) => message);
}

const NTFY = 'ntfy_configs: [{ url: http://ntfy/, topic: a }]';

describe('the configuration of buttons', () => {
  it.each([
    ['telegram: { bot_token_file: bot }', ''],
    ['ntfy: { url: http://ntfy, topic: answers, token: tk_1 }', NTFY],
    ['ntfy: { url: http://internal, public_url: http://ntfy, topic: answers }', NTFY],
  ])('accepts %s', async (services, receiver) => {
    expect(await warningsOf(services, receiver)).toEqual([]);
  });

  it.each([
    ['', '', 'no effect without acknowledge.telegram'],
    ['telegram: { bot_token_file: bot, api_url: http://local }', '', 'use the same api_url'],
    ['telegram: { bot_token: "2:b" }', '', 'telegram_configs[0] gets no button'],
    ['ntfy: { url: http://other, topic: answers }', NTFY, 'ntfy_configs[0] gets no button'],
    [
      'ntfy: { url: http://ntfy, topic: answers, token_file: missing }',
      NTFY,
      'cannot read /etc/tocsin/missing',
    ],
    [
      'ntfy: { url: http://ntfy, topic: answers, token: password }',
      NTFY,
      'expected an ntfy access token',
    ],
    [
      'telegram: { bot_token_file: bot }, slack: { socket_token_file: xoxb }',
      '',
      'invalid token: expected a Slack app-level token (xapp-…), got a Slack bot token (xoxb-…)',
    ],
  ])('warns about {%s}', async (services, receiver, warning) => {
    expect(await warningsOf(services, receiver)).toEqual([expect.stringContaining(warning)]);
  });

  it.each([
    ['slack: {}', 'one of socket_token or socket_token_file must be configured'],
    ['ntfy: { topic: answers }', 'missing url'],
    ['ntfy: { url: http://ntfy }', 'missing topic'],
    ['ntfy: { url: http://ntfy, topic: a/b }', 'invalid topic'],
  ])('rejects %s', async (services, error) => {
    await expect(warningsOf(services)).rejects.toThrow(error);
  });

  it('needs a signing key', () => {
    const extensions = { text: 'acknowledge: { slack: { socket_token: xapp-1 } }', file: 'x.yml' };
    expect(() =>
      loadConfig({ text: MAIN, file: 'main.yml', mode: 'fallback', extensions }),
    ).toThrow('buttons need acknowledge.link_key_file');
  });
});
