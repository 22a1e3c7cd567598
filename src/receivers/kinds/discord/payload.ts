import { goJson } from '../../../base/encoding/go-json.ts';
import { withinBytes, withinCharacters } from '../../payload/fits.ts';
import { statusOf } from '../../payload/status.ts';
import { truncateRunes } from '../../payload/truncate.ts';
import { unlessEmpty, unlessEssential } from '../../payload/unless-empty.ts';
import type { PayloadOf } from '../../http/webhook-url.ts';
import { type Fits, isBlank, nonBlank } from '../../templating.ts';
import { MARKDOWN } from '../../texts/markup.ts';
import { DEFAULT_COLOR, type DiscordConfig } from './schema.ts';

/** In characters. Source: Discord's documentation of embeds and messages. */
const LIMITS = { title: 256, message: 4096, content: 2000 };
/**
 * Discord responds with 500 to a description of more than about 9,960 bytes. That limit is undocumented, so this leaves
 * a margin. Sources: discord/discord-api-docs#7628 and go-gitea/gitea#34084.
 */
const MAX_MESSAGE_BYTES = 9000;
const MESSAGE_FITS: Fits = (text) =>
  withinBytes(MAX_MESSAGE_BYTES)(text) && withinCharacters(LIMITS.message)(text);
const STATUS_COLORS = { firing: 0x992d22, resolved: 0x2ecc71, expired: 0xe67e22 };
const NAMED_COLORS: ReadonlyMap<string, number> = new Map([
  ['red', STATUS_COLORS.firing],
  ['green', STATUS_COLORS.resolved],
  ['orange', STATUS_COLORS.expired],
  ['grey', 0x95a5a6],
  ['yellow', 0xf1c40f],
  ['blue', 0x3498db],
  ['purple', 0x9b59b6],
]);
const MARKUP = { ...MARKDOWN, mentions: /<@[!&]?\d+>|@everyone|@here/g };

export const discordPayload: PayloadOf<DiscordConfig> = (config, notification, texts) => {
  const title = truncateRunes(texts.title(config.title, MARKUP), LIMITS.title);
  const content = truncateRunes(texts.mentionText(config.content, MARKUP), LIMITS.content);
  const layout = { markup: MARKUP, title: config.title };
  const description = nonBlank(
    texts,
    (each) => each.message(config.message, MESSAGE_FITS, layout),
    (text) => isBlank(content + title + text),
  );
  const message = {
    content,
    embeds: [
      {
        title,
        description,
        color:
          parseColor(texts.attribute(config.color ?? DEFAULT_COLOR)) ??
          STATUS_COLORS[texts.isExpiry === true ? 'expired' : statusOf(notification)],
      },
    ],
    username: unlessEssential(texts, unlessEmpty(config.username)),
    avatar_url: unlessEssential(texts, unlessEmpty(config.avatarUrl)),
  };
  return `${goJson(message)}\n`;
};

function parseColor(text: string): number | undefined {
  const color = text.trim().toLowerCase();
  return /^#[\da-f]{6}$/.test(color)
    ? Number.parseInt(color.slice(1), 16)
    : NAMED_COLORS.get(color);
}
