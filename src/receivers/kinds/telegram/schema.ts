import { goDuration, url } from '../../../base/schema/formats.ts';
import { bool, nonEmptyText, integer, secret, text } from '../../../base/schema/schema.ts';
import { atMostOne } from '../../../go/http-client/config/rules.ts';
import { RECEIVER_DEFAULTS } from '../../defaults-schema.ts';
import { type GivenSettings, hasAny, kindSchema, type ResolvedConfig } from '../../kind-schema.ts';
import type { Report } from '../../../base/schema/schema.ts';

export type TelegramConfig = ResolvedConfig<typeof telegramSchema>;

export const telegramSchema = kindSchema({
  sendResolved: true,
  shape: () => ({
    api_url: url(),
    bot_token: secret(),
    bot_token_file: nonEmptyText(),
    chat_id: integer({ kind: 'int64' }),
    chat_id_file: nonEmptyText(),
    message_thread_id: integer({ kind: 'int' }),
    message: text(),
    disable_notifications: bool(),
    parse_mode: text(),
    timeout: goDuration(),
  }),
  defaults: {
    message: '{{ template "telegram.default.message" . }}',
    parse_mode: 'HTML',
  },
  alwaysPrinted: ['timeout'],
  check: checkTelegram,
  inherit: { api_url: 'telegram_api_url', bot_token: 'telegram_bot_token' },
  required: { bot_token: 'missing bot_token or bot_token_file on telegram_config' },
  resolve: (values) => ({
    ...values,
    apiUrl: values.apiUrl ?? RECEIVER_DEFAULTS.telegram_api_url,
    chatId: values.chatId === 0 ? undefined : values.chatId,
    timeoutMs: Math.max(values.timeoutMs, 0),
  }),
});

function checkTelegram(given: GivenSettings, report: Report): void {
  atMostOne(given, ['bot_token', 'bot_token_file'], '', report);
  if (!hasAny(given, 'chat_id', 'chat_id_file')) {
    report('missing chat_id or chat_id_file on telegram_config');
  }
  if (hasAny(given, 'chat_id') && hasAny(given, 'chat_id_file')) {
    report('at most one of chat_id & chat_id_file must be configured', { code: 'exclusive' });
  }
  const mode = (given['parse_mode'] ?? '') as string;
  if (!['', 'Markdown', 'MarkdownV2', 'HTML'].includes(mode)) {
    const message =
      'unknown parse_mode on telegram_config, must be Markdown, MarkdownV2, HTML or empty string';
    report(message, { path: ['parse_mode'] });
  }
}
