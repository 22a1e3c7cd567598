import { describe, expect, it } from '@jest/globals';
import { Secret } from '../base/secret.ts';
import { RECEIVER_DEFAULTS } from './defaults-schema.ts';
import type { GivenSettings, Inherited, KindSchema } from './kind-schema.ts';
import { RECEIVERS, type SendingKind } from './kinds.ts';
import { DEFAULT_HTTP_CONFIG } from '../go/http-client/config/schema.ts';
import { configOf } from './testing/configs.ts';

const OTHER = new Secret('other');
const EMAIL = {
  to: 'a@example.org',
  from: 'b@example.org',
  smarthost: 'mail:25',
};

const form = (key: string, suffix: string, value: string): GivenSettings => ({
  [key + suffix]: suffix === '' ? new Secret(value) : value,
});

/** Every secret and file name in a configuration that belongs to the entry or to `global`. */
function originsIn(value: unknown): readonly string[] {
  if (value instanceof Secret) return originsIn(value.reveal());
  if (typeof value === 'object' && value !== null) return Object.values(value).flatMap(originsIn);
  return value === 'own' || value === 'global' ? [value] : [];
}

describe.each<[SendingKind, string, string, GivenSettings]>([
  ['email', 'auth_password', 'smtp_auth_password', EMAIL],
  ['email', 'auth_secret', 'smtp_auth_secret', EMAIL],
  ['mattermost', 'webhook_url', 'mattermost_webhook_url', {}],
  ['opsgenie', 'api_key', 'opsgenie_api_key', {}],
  ['rocketchat', 'token', 'rocketchat_token', { token_id: OTHER }],
  ['rocketchat', 'token_id', 'rocketchat_token_id', { token: OTHER }],
  ['slack', 'api_url', 'slack_api_url', {}],
  ['slack', 'api_url', 'slack_app_token', {}],
  ['slack', 'app_token', 'slack_app_token', {}],
  ['telegram', 'bot_token', 'telegram_bot_token', { chat_id: 1 }],
  ['victorops', 'api_key', 'victorops_api_key', { routing_key: 'team' }],
  ['wechat', 'api_secret', 'wechat_api_secret', { corp_id: 'corp' }],
])('%s: %s and the global %s', (kind, key, globalKey, required) => {
  const schema: KindSchema<unknown> = RECEIVERS[kind].schema;

  /** The origins of the secrets that the notifier gets, and of those that the status page prints. */
  function origins(own: GivenSettings, global: GivenSettings): readonly string[] {
    const settings = { ...schema.defaults, ...required, ...own };
    const printed = schema.complete(settings, {
      defaults: { ...RECEIVER_DEFAULTS, ...global } as Inherited['defaults'],
      http: { own: undefined, effective: DEFAULT_HTTP_CONFIG },
    });
    return [...new Set(originsIn([configOf(schema, settings, undefined, global), printed]))];
  }

  it.each(['', '_file'])('the global%s form applies only if the entry has neither', (suffix) => {
    const global = form(globalKey, suffix, 'global');
    const entries = [{}, form(key, '', 'own'), form(key, '_file', 'own')];
    expect(entries.map((own) => origins(own, global))).toEqual([['global'], ['own'], ['own']]);
  });
});
