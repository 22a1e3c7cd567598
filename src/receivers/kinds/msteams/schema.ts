import { secretUrl } from '../../../base/schema/formats.ts';
import { nonEmptyText, text } from '../../../base/schema/schema.ts';
import type { HttpConfig } from '../../../http-client/config/schema.ts';
import { kindSchema } from '../../kind-schema.ts';
import { needsWebhookUrl, type WebhookAddress } from '../../http/webhook-url.ts';

/** One entry of `msteams_configs`. Strings are templates. */
export interface MsteamsConfig extends WebhookAddress {
  readonly http: HttpConfig;
  readonly title: string;
  readonly summary: string;
  readonly text: string;
}

export const msteamsSchema = kindSchema({
  sendResolved: true,
  shape: () => ({
    webhook_url: secretUrl(),
    webhook_url_file: nonEmptyText(),
    title: text(),
    summary: text(),
    text: text(),
  }),
  defaults: {
    title: '{{ template "msteams.default.title" . }}',
    summary: '{{ template "msteams.default.summary" . }}',
    text: '{{ template "msteams.default.text" . }}',
  },
  check: needsWebhookUrl,
  resolve: (settings, { http }): MsteamsConfig => ({
    http: http.effective,
    webhookUrl: settings.webhook_url,
    webhookUrlFile: settings.webhook_url_file,
    title: settings.title,
    summary: settings.summary,
    text: settings.text,
  }),
});
