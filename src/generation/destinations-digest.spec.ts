import { describe, expect, it } from '@jest/globals';
import { finish } from '../base/time-slices.ts';
import { loadConfig } from '../config/load.ts';
import { destinationsDigest } from './destinations-digest.ts';

type Settings = Readonly<Record<string, unknown>>;
type Edits = Readonly<Partial<Record<'global' | 'email' | 'webhook' | 'slack', Settings>>>;

function digestOf({ global, email, webhook, slack }: Edits): string {
  const text = JSON.stringify({
    global: {
      smtp_smarthost: 'relay:25',
      smtp_from: 'alerts@example.org',
      slack_api_url: 'https://slack/east',
      ...global,
    },
    route: { receiver: 'team' },
    receivers: [
      {
        name: 'team',
        email_configs: [{ to: 'east@example.org', ...email }],
        webhook_configs: [{ url: 'https://pager/east', ...webhook }],
        slack_configs: [{ channel: '#east', ...slack }],
      },
    ],
  });
  const { config } = loadConfig({ text, file: 'alertmanager.yml', mode: 'fallback' });
  return finish(destinationsDigest(config));
}

const TLS = { tls_config: { cert_file: '/host-1.crt', key_file: '/host-1.key' } };
const PROXY = { proxy_url: 'http://proxy.zone-1:3128' };
const oauth2 = (settings: Settings): Edits => ({
  webhook: {
    http_config: { oauth2: { client_id: 'a', token_url: 'https://login/', ...settings } },
  },
});

describe('destinationsDigest', () => {
  it('ignores the host name in smtp_hello', () => {
    expect(digestOf({ global: { smtp_hello: 'host-1' } })).toBe(digestOf({}));
  });

  it.each<[string, Edits]>([
    ['the sender', { email: { from: 'alerts@host-1', headers: { from: 'Host 1 <a@host-1>' } } }],
    ['the relay', { global: { smtp_smarthost: 'relay.zone-1:587', smtp_require_tls: false } }],
    ['the SMTP login', { email: { auth_username: 'host-1', auth_password: 'secret', ...TLS } }],
    ['the global proxy and TLS settings', { global: { http_config: { ...PROXY, ...TLS } } }],
    ["a webhook's proxy and TLS settings", { webhook: { http_config: { ...PROXY, ...TLS } } }],
    ["Slack's proxy and TLS settings", { slack: { http_config: { ...PROXY, ...TLS } } }],
    ['the recipient', { email: { to: 'west@example.org' } }],
    ['a Cc header', { email: { headers: { cc: 'west@example.org' } } }],
    ["an email's text, by which a gateway may route it", { email: { text: 'team: west' } }],
    ["a webhook's URL", { webhook: { url: 'https://pager/west' } }],
    ['a token', { webhook: { http_config: { authorization: { credentials: 'west' } } } }],
    ['a header', { slack: { http_config: { http_headers: { Tenant: { values: ['west'] } } } } }],
    ['the channel', { slack: { channel: '#west' } }],
    ['an inherited URL', { global: { slack_api_url: 'https://slack/west' } }],
  ])('depends on %s', (_, edits) => {
    expect(digestOf(edits)).not.toBe(digestOf({}));
  });

  it.each([PROXY, TLS, { client_id: 'b' }])('depends on the OAuth 2 settings %j', (settings) => {
    expect(digestOf(oauth2(settings))).not.toBe(digestOf(oauth2({})));
  });
});
