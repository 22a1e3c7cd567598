import { secretUrl } from '../../../base/schema/formats.ts';
import { nonEmptyText, text } from '../../../base/schema/schema.ts';
import { kindSchema, type ResolvedConfig } from '../../kind-schema.ts';
import { needsWebhookUrl } from '../../http/webhook-url.ts';

export type Msteamsv2Config = ResolvedConfig<typeof msteamsv2Schema>;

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
});
