import { secretUrl } from '../../../base/schema/formats.ts';
import { nonEmptyText, list, oneOf, optional, secret, text } from '../../../base/schema/schema.ts';
import { atMostOne, countGiven } from '../../../go/http-client/config/rules.ts';
import { kindSchema, type ResolvedConfig } from '../../kind-schema.ts';

/** Exactly one of `key` and `webhookUrl` is set. */
export type WecomRobotConfig = ResolvedConfig<typeof wecomRobotSchema>;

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
  resolve: ({ http, key, keyFile, webhookUrl, webhookUrlFile, ...rest }) => ({
    http,
    key: { value: key, file: keyFile },
    webhookUrl: { value: webhookUrl, file: webhookUrlFile },
    ...rest,
  }),
});
