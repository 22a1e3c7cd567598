import { goJson } from '../../../base/encoding/go-json.ts';
import type { Correct } from '../../http/corrector.ts';
import type { Fits, Texts } from '../../templating.ts';
import { truncateRunes } from '../../payload/truncate.ts';
import {
  attributesOf,
  detailsOf,
  unlessEmpty,
  unlessEssential,
  unlessNone,
} from '../../payload/unless-empty.ts';
import { AT_MENTION, BASIC_MARKDOWN } from '../../texts/markup.ts';
import type { RocketchatConfig } from './schema.ts';

const TITLE_LIMIT = 1024;
/** Maximum attachment text in UTF-16 units. Source: the default of Rocket.Chat's `Message_MaxAllowedSize`. */
const TEXT_LIMIT = 5000;
/** Administrators can raise that setting. This keeps a request below the 1 MiB that proxies commonly allow. */
const RAISED_TEXT_LIMIT = 100_000;
/** In code points, each of which may be two UTF-16 units. */
const MESSAGE_TEXT_LIMIT = TEXT_LIMIT / 2;
/** Source: `validateAttachment` in Rocket.Chat's `sendMessage.ts`, which also requires a field's title and value. */
const VALID_URL = /^(?:https?:\/\/|data:|\/file-upload\/)/;
const MARKUP = { ...BASIC_MARKDOWN, mentions: AT_MENTION };

/** A `chat.postMessage` body and its target channel. */
export interface RocketchatMessage {
  readonly channel: string;
  readonly body: string;
}

/** All content goes into one attachment. The default size limit applies to generated texts, and after a rejection. */
export function rocketchatPayload(
  config: RocketchatConfig,
  texts: Texts,
  correct: Correct,
): RocketchatMessage {
  const detail = detailsOf(texts);
  const channel = texts.required(config.channel);
  const attribute = attributesOf(texts);
  const title = unlessEmpty(truncateRunes(texts.title(config.title, MARKUP), TITLE_LIMIT));
  const layout = { markup: MARKUP, title: config.title };
  const isGenerated = texts.isPlain ?? texts.isGenerated(config.text);
  const limit = isGenerated ? TEXT_LIMIT : RAISED_TEXT_LIMIT;
  const fits: Fits = ({ length }) => correct('text', length <= limit, length <= TEXT_LIMIT);
  const validUrl = (key: string, url: string | undefined): string | undefined =>
    correct(key, url, VALID_URL.test(url ?? '') ? url : undefined);
  const fields = config.fields.map(({ title: name, value, short }) => ({
    short: short ?? config.shortFields,
    title: detail(name),
    value: detail(value),
  }));
  const complete = fields.filter((each) => each.title !== undefined && each.value !== undefined);
  const actions = (unlessEssential(texts, config.actions) ?? []).map(({ text, url, msg }) => ({
    // The only supported type, regardless of the configuration.
    type: 'button',
    text: detail(text),
    url: detail(url),
    is_webview: false,
    msg: detail(msg),
    msg_in_chat_window: false,
  }));
  const usable = actions.filter(({ url }) => url === undefined || VALID_URL.test(url));
  const attachment = {
    title,
    title_link: validUrl('title_link', detail(config.titleLink)),
    text: unlessEmpty(texts.message(config.text, fits, layout)),
    image_url: validUrl('image_url', detail(config.imageUrl)),
    thumb_url: validUrl('thumb_url', detail(config.thumbUrl)),
    color: unlessEmpty(texts.attribute(config.color, 'red')),
    fields: unlessNone(correct('fields', fields, complete)),
    actions: unlessNone(correct('actions', actions, usable)),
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
