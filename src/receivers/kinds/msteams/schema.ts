import { secretUrl } from '../../../base/schema/formats.ts';
import { nonEmptyText, text } from '../../../base/schema/schema.ts';
import { kindSchema, type ResolvedConfig } from '../../kind-schema.ts';
import { needsWebhookUrl } from '../../http/webhook-url.ts';

export type MsteamsConfig = ResolvedConfig<typeof msteamsSchema>;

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
});
