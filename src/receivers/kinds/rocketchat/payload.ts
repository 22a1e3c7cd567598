import { goJson } from '../../../base/encoding/go-json.ts';
import type { Texts } from '../../templating.ts';
import { truncateRunes } from '../../payload/truncate.ts';
import { attributesOf, detailsOf, unlessEmpty, unlessNone } from '../../payload/unless-empty.ts';
import { AT_MENTION, BASIC_MARKDOWN } from '../../texts/markup.ts';
import type { RocketchatConfig } from './schema.ts';

const TITLE_LIMIT = 1024;
/** Maximum attachment text in UTF-16 units. Source: the default of Rocket.Chat's `Message_MaxAllowedSize`. */
const TEXT_LIMIT = 5000;
/** Administrators can raise that setting. This keeps a request below the 1 MiB that proxies commonly allow. */
const RAISED_TEXT_LIMIT = 100_000;
/** In code points, each of which may be two UTF-16 units. */
const MESSAGE_TEXT_LIMIT = TEXT_LIMIT / 2;
const MARKUP = { ...BASIC_MARKDOWN, mentions: AT_MENTION };

/** A `chat.postMessage` body and its target channel. */
export interface RocketchatMessage {
  readonly channel: string;
  readonly body: string;
}

/** All content goes into one attachment. The default size limit applies to generated texts, and with `isCorrected`. */
export function rocketchatPayload(
  config: RocketchatConfig,
  texts: Texts,
  isCorrected: boolean,
): RocketchatMessage {
  const detail = detailsOf(texts);
  const channel = texts.required(config.channel);
  const attribute = attributesOf(texts);
  const title = unlessEmpty(truncateRunes(texts.title(config.title, MARKUP), TITLE_LIMIT));
  const layout = { markup: MARKUP, title: config.title };
  const isGenerated = texts.isPlain ?? texts.isGenerated(config.text);
  const limit = isCorrected || isGenerated ? TEXT_LIMIT : RAISED_TEXT_LIMIT;
  const attachment = {
    title,
    title_link: detail(config.titleLink),
    text: unlessEmpty(texts.message(config.text, (text) => text.length <= limit, layout)),
    image_url: detail(config.imageUrl),
    thumb_url: detail(config.thumbUrl),
    color: unlessEmpty(texts.attribute(config.color, 'red')),
    fields: unlessNone(
      config.fields.map(({ title: name, value, short }) => ({
        short: short ?? config.shortFields,
        title: detail(name),
        value: detail(value),
      })),
    ),
    actions: unlessNone(
      config.actions.map(({ text, url, msg }) => ({
        // The only supported type, regardless of the configuration.
        type: 'button',
        text: detail(text),
        url: detail(url),
        is_webview: false,
        msg: detail(msg),
        msg_in_chat_window: false,
      })),
    ),
  };
  const messageText = truncateRunes(
    texts.mentionText(config.messageText, MARKUP),
    MESSAGE_TEXT_LIMIT,
  );
  const message = {
    channel: unlessEmpty(channel),
    // Push notifications show only this text, not the attachment.
    text: unlessEmpty(messageText) ?? (texts.isGenerated(config.title) ? title : undefined),
    emoji: attribute(config.emoji),
    avatar: attribute(config.iconUrl),
    attachments: [attachment],
  };
  return { channel, body: `${goJson(message)}\n` };
}
