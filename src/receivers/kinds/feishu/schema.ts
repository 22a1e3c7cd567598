import { secretUrl } from '../../../base/schema/formats.ts';
import { nonEmptyText, oneOf, optional, secret, text } from '../../../base/schema/schema.ts';
import type { SecretSource } from '../../../http-client/config/secret-source.ts';
import type { HttpConfig } from '../../../http-client/config/schema.ts';
import { atMostOne } from '../../../http-client/config/rules.ts';
import { kindSchema } from '../../kind-schema.ts';
import { needsWebhookUrl } from '../../http/webhook-url.ts';

/** One entry of `feishu_configs`. The title, message and color are templates. */
export interface FeishuConfig {
  readonly http: HttpConfig;
  readonly webhookUrl: SecretSource;
  /** The signing secret, if the robot requires signatures. */
  readonly secret: SecretSource;
  readonly messageType: 'text' | 'interactive';
  readonly title: string;
  readonly message: string;
  /** The card's header color, as a Feishu color name. */
  readonly color: string;
}

export const feishuSchema = kindSchema({
  sendResolved: true,
  shape: () => ({
    webhook_url: secretUrl(),
    webhook_url_file: nonEmptyText(),
    secret: secret(),
    secret_file: nonEmptyText(),
    message_type: optional(
      oneOf(
        ['text', 'interactive'],
        (given) => `invalid message_type ${JSON.stringify(given)}: expected text or interactive`,
      ),
    ),
    title: text(),
    message: text(),
    color: text(),
  }),
  defaults: {
    message_type: 'text',
    title: '{{ template "__subject" . }}',
    message: '{{ template "wechat.default.message" . }}',
    color: '{{ if eq .Status "firing" }}red{{ else }}green{{ end }}',
  },
  check: (given, report) => {
    needsWebhookUrl(given, report);
    atMostOne(given, ['secret', 'secret_file'], '', report);
  },
  resolve: (settings, { http }): FeishuConfig => ({
    http: http.effective,
    webhookUrl: { value: settings.webhook_url, file: settings.webhook_url_file },
    secret: { value: settings.secret, file: settings.secret_file },
    messageType: settings.message_type,
    title: settings.title,
    message: settings.message,
    color: settings.color,
  }),
});
