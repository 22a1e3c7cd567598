import { describe, expect, it } from '@jest/globals';
import { loadConfig } from '../config/load.ts';
import { addressDigestOf } from './address-digest.ts';

/** The number of different digests when `$` is replaced with two values. */
function digestCount(type: string, entry: string): number {
  const entries = ['1', '2'].map((value) => `{ ${entry.replaceAll('$', value)} }`);
  const { config } = loadConfig({
    file: 'alertmanager.yml',
    mode: 'fallback',
    text: `
global: { smtp_smarthost: 'mail.test:25', smtp_from: a@example.com }
route: { receiver: team }
receivers: [{ name: team }]`,
    extensions: {
      file: 'extensions.yml',
      text: `receivers: [{ name: team, ${type}_configs: [${entries.join()}] }]`,
    },
  });
  return new Set(config.receivers[0]?.integrations.map(addressDigestOf)).size;
}

const HOOK = "url: 'https://hooks.test/'";

describe('the address digest', () => {
  it.each([
    ['webhook', "url: 'https://hooks.test/$'"],
    ['webhook', "url: 'https://ann:secret@hooks.test/?team=$'"],
    ['webhook', 'url_file: /run/url$'],
    ['email', 'to: team$@example.com'],
    ['slack', "api_url: 'https://slack.test/', channel: team$"],
    ['pagerduty', 'routing_key: key$'],
    ['telegram', 'bot_token: token, chat_id: $'],
    ['jira', "api_url: 'https://jira$.test/', project: OPS, issue_type: Bug"],
    ['http', `${HOOK}, form: { To: '+1555000$', Body: text }`],
  ])('tells %s entries apart by "%s"', (type, entry) => {
    expect(digestCount(type, entry)).toBe(2);
  });

  it.each([
    ['webhook', "url: 'https://ann:secret$@hooks.test/'"],
    ['webhook', "url: 'https://hooks.test/?user=ann&password=secret$&team=a'"],
    ['webhook', `${HOOK}, http_config: { basic_auth: { username: ann, password: secret$ } }`],
    ['webhook', `${HOOK}, http_config: { authorization: { credentials: token$ } }`],
    ['webhook', `${HOOK}, payload: { password: secret$ }`],
    ['email', 'to: team@example.com, auth_username: ann, auth_password: secret$'],
    ['slack', "api_url: 'https://slack.test/', http_config: { bearer_token: token$ }"],
    ['slack', 'app_token: token$, channel: team'],
    ['jira', "api_url: 'https://ann:secret$@jira.test/', project: OPS, issue_type: Bug"],
    ['ntfy', `${HOOK}, topic: team, token: token$`],
    ['sns', 'topic_arn: team, sigv4: { access_key: ann, secret_key: secret$ }'],
    ['http', `${HOOK}, query: { password: secret$ }`],
    ['slack', "api_url: 'https://slack.test/', text: text$"],
  ])('of %s ignores the edit in "%s"', (type, entry) => {
    expect(digestCount(type, entry)).toBe(1);
  });
});
