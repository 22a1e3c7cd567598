import { secretUrl } from '../../../base/schema/formats.ts';
import { nonEmptyText, text } from '../../../base/schema/schema.ts';
import type { HttpConfig } from '../../../http-client/config/schema.ts';
import { kindSchema } from '../../kind-schema.ts';
import { needsWebhookUrl, type WebhookAddress } from '../../http/webhook-url.ts';

export interface DiscordConfig extends WebhookAddress {
  readonly http: HttpConfig;
  /** Templates. */
  readonly content: string;
  readonly title: string;
  readonly message: string;
  readonly color: string | undefined;
  /** `username` and `avatarUrl` are not templates. */
  readonly username: string;
  readonly avatarUrl: string;
}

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
  resolve: (settings, { http }): DiscordConfig => ({
    http: http.effective,
    webhookUrl: settings.webhook_url,
    webhookUrlFile: settings.webhook_url_file,
    content: settings.content ?? '',
    title: settings.title,
    message: settings.message,
    color: settings.color,
    username: settings.username ?? '',
    avatarUrl: settings.avatar_url ?? '',
  }),
});
