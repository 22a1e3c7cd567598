import { type GoJson, goJson } from '../../../base/encoding/go-json.ts';
import { BUTTON_LABEL, type ButtonToken } from '../../buttons/with-button.ts';
import { type Texts, unlessItFails } from '../../templating.ts';
import { withinBytes, withinCharacters } from '../../payload/fits.ts';
import { longestPrefix } from '../../texts/most-that-fit.ts';
import { truncateRunes } from '../../payload/truncate.ts';
import {
  attributesOf,
  detailsOf,
  unlessEmpty,
  unlessEssential,
  unlessNone,
} from '../../payload/unless-empty.ts';
import { SLACK_MARKUP } from './markup.ts';
import type { SlackAction, SlackMessage } from './schema.ts';

export const BUTTON_ACTION_ID = 'tocsin_acknowledge';

const TITLE_LIMIT = 1024;
/** Slack truncates messages at 40,000 characters; the rest is reserved for the other fields. */
const TEXT_FITS = withinCharacters(38_000);
/** `chat.update` rejects a longer top-level text. Sources differ on characters or bytes, so the stricter applies. */
const UPDATE_TEXT_FITS = withinBytes(4000);
/** Replaces field values in digests. */
const NO_VALUE = '-';
const MARKDOWN_IN = ['fallback', 'pretext', 'text'];

/** Identifies a posted message. */
export interface Posted {
  readonly channel: string;
  readonly timestamp: string;
}

/** An earlier message to update or to reply to. */
export interface Target extends Posted {
  readonly action: 'update' | 'reply';
}

/** A rendered message that can be posted, replace an earlier one, or reply to it. */
export interface SlackBody {
  readonly channel: string;
  readonly options: Readonly<Record<string, GoJson | undefined>>;
  readonly text: string;
  readonly attachments: readonly GoJson[];
}

/** A message with one attachment in Slack's legacy format, and a second one if it has a button. */
export function slackPayload(message: SlackMessage, texts: Texts, button?: ButtonToken): SlackBody {
  const attribute = attributesOf(texts);
  // Without a channel, the webhook's default applies.
  const channel = unlessItFails(texts, () => texts.required(message.channel ?? '')) ?? '';
  const text = texts.mentionText(message.message_text ?? '', SLACK_MARKUP);
  const attachment = attachmentOf(message, texts);
  const attachments: GoJson[] = [attachment];
  const token = button?.();
  if (token !== undefined) attachments.push(buttonAttachment(token, attachment.fallback));
  const options = {
    username: attribute(message.username),
    icon_emoji: attribute(message.icon_emoji),
    icon_url: attribute(message.icon_url),
    link_names: message.link_names === true || undefined,
  };
  return { channel, options, text, attachments };
}

export function serializeBody(
  { channel, options, text, attachments }: SlackBody,
  target?: Target,
): string {
  const to = unlessEmpty(target?.channel ?? channel);
  const timestampKey = target?.action === 'reply' ? 'thread_ts' : 'ts';
  const shown = target?.action === 'update' ? longestPrefix(text, UPDATE_TEXT_FITS) : text;
  const content = { text: unlessEmpty(shown), attachments };
  return `${goJson({ channel: to, [timestampKey]: target?.timestamp, ...options, ...content })}\n`;
}

type Attachment = Readonly<Record<string, GoJson | undefined>> & { readonly fallback: string };

/**
 * Socket Mode does not support legacy actions, so the button is a block. Top-level blocks would hide `message_text`, and
 * blocks in the first attachment would replace its fields. Slack may take a push notification's text from either `fallback`.
 */
export function buttonAttachment(token: string, fallback: string): GoJson {
  const text = { type: 'plain_text', text: BUTTON_LABEL };
  const button = { type: 'button', action_id: BUTTON_ACTION_ID, text, value: token };
  return { fallback, blocks: [{ type: 'actions', elements: [button] }] };
}

function attachmentOf(message: SlackMessage, texts: Texts): Attachment {
  const detail = detailsOf(texts);
  const { title = '', text = '', mrkdwn_in: markdownIn = [] } = message;
  const mentionText = (template = ''): string => texts.mentionText(template, SLACK_MARKUP);
  const pretext = unlessEmpty(mentionText(message.pretext));
  const footer = mentionText(message.footer);
  const fields = (message.fields ?? []).map((field) => ({
    title: detail(field?.title),
    value: mentionText(field?.value) || (texts.isPlain && NO_VALUE),
    short: field?.short ?? message.short_fields ?? false,
  }));
  const body = texts.message(text, TEXT_FITS, { markup: SLACK_MARKUP, title });
  const isGenerated = texts.isPlain ?? texts.isGenerated(text);
  const defaultMarkdownIn = isGenerated ? ['pretext'] : MARKDOWN_IN;
  return {
    title: unlessEmpty(truncateRunes(texts.title(title, SLACK_MARKUP), TITLE_LIMIT)),
    title_link: detail(message.title_link),
    pretext,
    text: body,
    fallback: texts.preview(message.fallback ?? '', SLACK_MARKUP),
    callback_id: texts.detail(message.callback_id ?? ''),
    fields: unlessNone(
      texts.isEssential === true ? fields.filter(({ value }) => value !== undefined) : fields,
    ),
    actions: unlessNone(
      (unlessEssential(texts, message.actions) ?? []).flatMap((action) =>
        action === undefined ? [] : actionOf(action, texts),
      ),
    ),
    image_url: detail(message.image_url),
    thumb_url: detail(message.thumb_url),
    footer,
    color: unlessEmpty(texts.attribute(message.color ?? '', 'danger')),
    mrkdwn_in: markdownIn.length === 0 ? defaultMarkdownIn : markdownIn,
  };
}

/** An action with a URL is a link and drops the interactive fields. Undefined if the URL renders empty. */
function actionOf(action: SlackAction, texts: Texts): readonly GoJson[] {
  const detail = detailsOf(texts);
  const appearance = { type: detail(action.type), text: detail(action.text) };
  const style = detail(action.style);
  if (action.url !== undefined) {
    const url = detail(action.url);
    return url === undefined ? [] : [{ ...appearance, url, style }];
  }
  const { confirm } = action;
  const dialog = confirm && {
    text: detail(confirm.text),
    title: detail(confirm.title),
    ok_text: detail(confirm.ok_text),
    dismiss_text: detail(confirm.dismiss_text),
  };
  const [name, value] = [detail(action.name), detail(action.value)];
  return [{ ...appearance, style, name, value, confirm: dialog }];
}
