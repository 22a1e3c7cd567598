import { type GoJson, goJson } from '../../../base/encoding/go-json.ts';
import type { Correct } from '../../http/corrector.ts';
import { withinBody, withinCharacters } from '../../payload/fits.ts';
import { type Fits, type Texts, unlessItFails } from '../../templating.ts';
import { attributesOf, detailsOf, unlessEmpty, unlessNone } from '../../payload/unless-empty.ts';
import { SLACK_MENTIONS } from '../slack/markup.ts';
import { BASIC_MARKDOWN, MARKDOWN, type Markup } from '../../texts/markup.ts';
import type { MattermostAttachment, MattermostMessage } from './schema.ts';

/** In characters. Source: Mattermost's `PostMessageMaxRunesV2`. */
const TEXT_LIMIT = 16383;
/** In bytes. Source: Mattermost's `MaximumPayloadSizeBytes`, less a margin for proxies. */
const BODY_LIMIT = 290_000;
/** Incoming webhooks translate Slack's links and mentions even after a backslash, so `<` needs an entity. */
const MARKUP: Markup = {
  ...MARKDOWN,
  escape: (line) => MARKDOWN.escape(line).replaceAll('\\<', '&lt;'),
  mentions: SLACK_MENTIONS,
};

/** The types that an integration may post. Source: `Post.IsValid` in Mattermost's server. */
const VALID_TYPE = /^(?:custom_.*|slack_attachment|me|)$/;

/** The request body and its target channel. */
export interface MattermostBody {
  readonly channel: string;
  readonly body: string;
  /** The message is persistent, or has a type that Mattermost may not know. */
  readonly hasDoubtfulOption: boolean;
}

/** If no attachments are configured, the message itself becomes one. */
export function mattermostPayload(
  message: MattermostMessage,
  texts: Texts,
  correct: Correct,
): MattermostBody {
  const detail = detailsOf(texts);
  const attribute = attributesOf(texts);
  // Without a channel, the webhook's default applies.
  const channel = unlessItFails(texts, () => texts.required(message.channel ?? '')) ?? '';
  const own = (message.attachments ?? []).filter((attachment) => attachment !== undefined);
  const appearance = {
    channel: unlessEmpty(channel),
    username: attribute(message.username),
    icon_url: attribute(message.icon_url),
    icon_emoji: attribute(message.icon_emoji),
  };
  const type = detail(message.type);
  const rest = {
    type: correct('type', type, VALID_TYPE.test(type ?? '') ? type : undefined),
    props: unlessEmpty(message.props?.card ?? '') && { card: detail(message.props?.card) },
    priority: priorityOf(message, texts, correct),
  };
  const attachments = own.map((each) => ({
    ...attachmentOf(each, texts),
    text: mentionText(each.text, texts),
  }));
  const only = own.length === 0 ? attachmentOf(message, texts) : undefined;
  const serialize = (text: string): string => {
    const payload =
      only === undefined
        ? { text: unlessEmpty(text), ...appearance, attachments, ...rest }
        : { ...appearance, attachments: [{ ...only, text: unlessEmpty(text) }], ...rest };
    return `${goJson(payload)}\n`;
  };
  const fitsBody = withinBody(BODY_LIMIT, serialize);
  const fitsText = withinCharacters(TEXT_LIMIT);
  const fits: Fits = (text) => (only !== undefined || fitsText(text)) && fitsBody(text);
  const layout = { markup: MARKUP, title: only === undefined ? '' : (message.title ?? '') };
  return {
    channel,
    body: serialize(texts.message(message.text ?? '', fits, layout)),
    hasDoubtfulOption:
      rest.priority?.persistent_notifications === true || !VALID_TYPE.test(rest.type ?? ''),
  };
}

/** Renders everything but the text, which keeps its position among the keys. */
function attachmentOf(
  given: MattermostAttachment,
  texts: Texts,
): Readonly<Record<string, GoJson | undefined>> {
  const detail = detailsOf(texts);
  const fields = (given.fields ?? []).flatMap((field) =>
    field === undefined
      ? []
      : [
          {
            title: detail(field.title),
            value: mentionText(field.value, texts),
            short: field.short,
          },
        ],
  );
  return {
    fallback: unlessEmpty(texts.preview(given.fallback ?? '', BASIC_MARKDOWN)),
    color: unlessEmpty(texts.attribute(given.color ?? '')),
    pretext: mentionText(given.pretext, texts),
    text: undefined,
    author_name: detail(given.author_name),
    author_link: detail(given.author_link),
    author_icon: detail(given.author_icon),
    title: unlessEmpty(texts.title(given.title ?? '', BASIC_MARKDOWN)),
    title_link: detail(given.title_link),
    fields: unlessNone(
      texts.isEssential === true ? fields.filter(({ value }) => value !== undefined) : fields,
    ),
    thumb_url: detail(given.thumb_url),
    footer: detail(given.footer),
    footer_icon: detail(given.footer_icon),
    image_url: detail(given.image_url),
  };
}

function mentionText(template: string | undefined, texts: Texts): string | undefined {
  return unlessEmpty(texts.mentionText(template ?? '', MARKUP));
}

/**
 * Keeps only combinations that Mattermost accepts. An invalid priority becomes `standard`, which allows no options. Only
 * the server knows whether a message can be persistent: outside a direct message, it must mention a few members of the
 * channel. Source: `CreatePost` in its server.
 */
function priorityOf({ priority: given }: MattermostMessage, texts: Texts, correct: Correct) {
  if (given === undefined || (given.priority ?? '') === '') return undefined;
  const requested = texts.attribute(given.priority ?? '', 'important').toLowerCase();
  const priority = requested === 'urgent' || requested === 'important' ? requested : 'standard';
  const isPersistent = given.persistent_notifications === true && priority === 'urgent';
  return {
    priority,
    requested_ack: (given.requested_ack === true && priority !== 'standard') || undefined,
    persistent_notifications: correct('persistent_notifications', isPersistent, false) || undefined,
  };
}
