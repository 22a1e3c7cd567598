import { secretUrl } from '../../../base/schema/formats.ts';
import { nonEmptyText, text } from '../../../base/schema/schema.ts';
import { kindSchema, type ResolvedConfig } from '../../kind-schema.ts';
import { needsWebhookUrl } from '../../http/webhook-url.ts';

export type DiscordConfig = ResolvedConfig<typeof discordSchema>;

/** Not among the `defaults`, which the API prints: amtool 0.35 rejects a configuration that has `color`. */
export const DEFAULT_COLOR = '{{ template "discord.default.color" . }}';

export const discordSchema = kindSchema({
  sendResolved: true,
  shape: () => ({
    webhook_url: secretUrl(),
    webhook_url_file: nonEmptyText(),
    content: text(),
    title: text(),
    message: text(),
    color: text(),
    username: text(),
    avatar_url: text(),
  }),
  defaults: {
    title: '{{ template "discord.default.title" . }}',
    message: '{{ template "discord.default.message" . }}',
  },
  check: needsWebhookUrl,
  // Only an absent `color` gets the default.
  resolve: (values, { own }) => ({ ...values, color: own.color }),
});
