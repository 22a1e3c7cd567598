import { secretUrl } from '../../../base/schema/formats.ts';
import { nonEmptyText, text } from '../../../base/schema/schema.ts';
import type { HttpConfig } from '../../../http-client/config/schema.ts';
import { kindSchema } from '../../kind-schema.ts';
import { needsWebhookUrl, type WebhookAddress } from '../../http/webhook-url.ts';

/** One entry of `msteamsv2_configs`. Strings are templates. */
export interface Msteamsv2Config extends WebhookAddress {
  readonly http: HttpConfig;
  readonly title: string;
  readonly text: string;
}

export const msteamsv2Schema = kindSchema({
  sendResolved: true,
  shape: () => ({
    webhook_url: secretUrl(),
    webhook_url_file: nonEmptyText(),
    title: text(),
    text: text(),
  }),
  defaults: {
    title: '{{ template "msteamsv2.default.title" . }}',
    text: '{{ template "msteamsv2.default.text" . }}',
  },
  check: needsWebhookUrl,
  resolve: (settings, { http }): Msteamsv2Config => ({
    http: http.effective,
    webhookUrl: settings.webhook_url,
    webhookUrlFile: settings.webhook_url_file,
    title: settings.title,
    text: settings.text,
  }),
});
