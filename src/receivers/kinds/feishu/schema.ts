import { secretUrl } from '../../../base/schema/formats.ts';
import { nonEmptyText, oneOf, optional, secret, text } from '../../../base/schema/schema.ts';
import { atMostOne } from '../../../go/http-client/config/rules.ts';
import { kindSchema, type ResolvedConfig } from '../../kind-schema.ts';
import { needsWebhookUrl } from '../../http/webhook-url.ts';

export type FeishuConfig = ResolvedConfig<typeof feishuSchema>;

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
  resolve: ({ http, webhookUrl, webhookUrlFile, secret, secretFile, ...rest }) => ({
    http,
    webhookUrl: { value: webhookUrl, file: webhookUrlFile },
    secret: { value: secret, file: secretFile },
    ...rest,
  }),
});
