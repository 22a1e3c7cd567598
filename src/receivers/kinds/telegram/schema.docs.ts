import { template, withFile } from '../../../base/schema/key-docs.ts';
import { inherited, integrationDocs } from '../../integration.docs.ts';
import { telegramSchema } from './schema.ts';

export const docs = integrationDocs(telegramSchema, 'Sends messages through a Telegram bot.', {
  ...withFile('bot_token', inherited('telegram_bot_token', 'Token of the bot.')),
  ...withFile('chat_id', 'ID of the chat to post to. Required, inline or as a file.'),
  message_thread_id: 'ID of the topic, in a chat with topics.',
  api_url: inherited('telegram_api_url', 'Base URL of the Bot API.'),
  message: template('Message text.'),
  parse_mode: "`HTML`, `Markdown`, `MarkdownV2`, or `''` for plain text.",
  timeout:
    "Timeout of one request; `0` means 5 minutes. The flush's timeout does not abort a request.",
  disable_notifications: 'Deliver the message without a sound.',
});
