import { goJson } from '../../../base/encoding/go-json.ts';
import { BUTTON_LABEL } from '../../buttons/with-button.ts';
import { withinCharacters } from '../../payload/fits.ts';
import type { Texts } from '../../templating.ts';
import { telegramMarkup } from './markup.ts';
import type { TelegramConfig } from './schema.ts';

/** In characters, excluding markup. Source: `sendMessage` in Telegram's Bot API documentation. */
const MESSAGE_LIMIT = 4096;

/** A message text and its parse mode. */
export interface TelegramText {
  readonly text: string;
  readonly parseMode: string;
}

/** The parameters of `sendMessage`, all as strings. */
export function telegramPayload(
  config: TelegramConfig,
  chatId: string,
  { text, parseMode }: TelegramText,
  buttonToken?: string,
): string {
  const { messageThreadId, disableNotifications } = config;
  const parameters = new Map([
    ['chat_id', chatId],
    ['text', text],
    ['disable_web_page_preview', 'true'],
  ]);
  if (disableNotifications) parameters.set('disable_notification', 'true');
  if (parseMode !== '') parameters.set('parse_mode', parseMode);
  if (messageThreadId !== 0) parameters.set('message_thread_id', String(messageThreadId));
  if (buttonToken !== undefined) parameters.set('reply_markup', buttonMarkup(buttonToken));
  return `${goJson(parameters)}\n`;
}

/** The `reply_markup` of a message with an Acknowledge button. */
export function buttonMarkup(token: string): string {
  return goJson({ inline_keyboard: [[{ text: BUTTON_LABEL, callback_data: token }]] });
}

export function telegramText(config: TelegramConfig, texts: Texts): TelegramText {
  const fits = withinCharacters(MESSAGE_LIMIT);
  const { parseMode } = config;
  const layout = { markup: telegramMarkup(parseMode) };
  const text =
    parseMode === 'HTML'
      ? texts.htmlMessage(config.message, (html) => fits(withoutTags(html)), layout)
      : texts.message(config.message, fits, layout);
  return { text, parseMode };
}

/** Strips the markup, for a retry after Telegram fails to parse it. */
export function withoutMarkup({ text, parseMode }: TelegramText): TelegramText {
  return { text: parseMode === 'HTML' ? withoutTags(text) : text, parseMode: '' };
}

/** The visible text of Telegram's HTML subset. */
function withoutTags(html: string): string {
  return html
    .replace(/<[^>]*>/g, '')
    .replace(/&(?:lt|gt|amp|quot|#34|#39|#43);/g, (entity) => ENTITIES[entity] ?? entity);
}

const ENTITIES: Readonly<Record<string, string>> = {
  '&lt;': '<',
  '&gt;': '>',
  '&amp;': '&',
  '&quot;': '"',
  '&#34;': '"',
  '&#39;': "'",
  '&#43;': '+',
};
