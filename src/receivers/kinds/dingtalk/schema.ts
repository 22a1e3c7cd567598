import { secretUrl } from '../../../base/schema/formats.ts';
import {
  bool,
  nonEmptyText,
  list,
  oneOf,
  optional,
  secret,
  text,
} from '../../../base/schema/schema.ts';
import { atMostOne, countGiven } from '../../../go/http-client/config/rules.ts';
import { kindSchema, type ResolvedConfig } from '../../kind-schema.ts';

/** Exactly one of `accessToken` and `webhookUrl` is set. */
export type DingtalkConfig = ResolvedConfig<typeof dingtalkSchema>;

const ADDRESS_KEYS = ['access_token', 'access_token_file', 'webhook_url', 'webhook_url_file'];

export const dingtalkSchema = kindSchema({
  sendResolved: true,
  shape: () => ({
    access_token: secret(),
    access_token_file: nonEmptyText(),
    webhook_url: secretUrl(),
    webhook_url_file: nonEmptyText(),
    secret: secret(),
    secret_file: nonEmptyText(),
    message_type: optional(
      oneOf(
        ['text', 'markdown'],
        (given) => `invalid message_type ${JSON.stringify(given)}: expected text or markdown`,
      ),
    ),
    title: text(),
    message: text(),
    at_mobiles: list(text()),
    at_user_ids: list(text()),
    at_all: bool(),
  }),
  defaults: {
    message_type: 'text',
    title: '{{ template "__subject" . }}',
    message: '{{ template "wechat.default.message" . }}',
  },
  check: (given, report) => {
    if (countGiven(given, ADDRESS_KEYS) === 0) {
      report(
        'one of access_token, access_token_file, webhook_url or webhook_url_file must be configured',
      );
    }
    atMostOne(given, ADDRESS_KEYS, '', report);
    atMostOne(given, ['secret', 'secret_file'], '', report);
  },
  resolve: ({
    http,
    accessToken,
    accessTokenFile,
    webhookUrl,
    webhookUrlFile,
    secret,
    secretFile,
    ...rest
  }) => ({
    http,
    accessToken: { value: accessToken, file: accessTokenFile },
    webhookUrl: { value: webhookUrl, file: webhookUrlFile },
    secret: { value: secret, file: secretFile },
    ...rest,
  }),
});
