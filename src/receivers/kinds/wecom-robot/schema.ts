import { secretUrl } from '../../../base/schema/formats.ts';
import { nonEmptyText, list, oneOf, optional, secret, text } from '../../../base/schema/schema.ts';
import type { SecretSource } from '../../../http-client/config/secret-source.ts';
import type { HttpConfig } from '../../../http-client/config/schema.ts';
import { atMostOne, countGiven } from '../../../http-client/config/rules.ts';
import { kindSchema } from '../../kind-schema.ts';

/** One entry of `wecom_robot_configs`. The message and lists are templates. Exactly one of key and URL is set. */
export interface WecomRobotConfig {
  readonly http: HttpConfig;
  readonly key: SecretSource;
  readonly webhookUrl: SecretSource;
  readonly messageType: 'text' | 'markdown';
  readonly message: string;
  /** User IDs; `@all` mentions everyone. */
  readonly mentionedList: readonly string[];
  readonly mentionedMobileList: readonly string[];
}

const ADDRESS_KEYS = ['key', 'key_file', 'webhook_url', 'webhook_url_file'];

export const wecomRobotSchema = kindSchema({
  sendResolved: true,
  shape: () => ({
    key: secret(),
    key_file: nonEmptyText(),
    webhook_url: secretUrl(),
    webhook_url_file: nonEmptyText(),
    message_type: optional(
      oneOf(
        ['text', 'markdown'],
        (given) => `invalid message_type ${JSON.stringify(given)}: expected text or markdown`,
      ),
    ),
    message: text(),
    mentioned_list: list(text()),
    mentioned_mobile_list: list(text()),
  }),
  defaults: {
    message_type: 'text',
    message: '{{ template "wechat.default.message" . }}',
  },
  check: (given, report) => {
    if (countGiven(given, ADDRESS_KEYS) === 0) {
      report('one of key, key_file, webhook_url or webhook_url_file must be configured');
    }
    atMostOne(given, ADDRESS_KEYS, '', report);
    const mobiles = given.mentioned_mobile_list ?? [];
    if (given.message_type === 'markdown' && mobiles.length > 0) {
      report('mentioned_mobile_list requires message_type text', {
        path: ['mentioned_mobile_list'],
      });
    }
  },
  resolve: (settings, { http }): WecomRobotConfig => ({
    http: http.effective,
    key: { value: settings.key, file: settings.key_file },
    webhookUrl: { value: settings.webhook_url, file: settings.webhook_url_file },
    messageType: settings.message_type,
    message: settings.message,
    mentionedList: settings.mentioned_list ?? [],
    mentionedMobileList: settings.mentioned_mobile_list ?? [],
  }),
});
