import { goJson } from '../../../base/encoding/go-json.ts';
import { withinBody } from '../../payload/fits.ts';
import { statusOf } from '../../payload/status.ts';
import type { PayloadOf } from '../../http/webhook-url.ts';
import { isBlank, nonBlank } from '../../templating.ts';
import { BASIC_MARKDOWN, type Markup } from '../../texts/markup.ts';
import type { MsteamsConfig } from './schema.ts';

/**
 * Maximum body size in bytes, for webhooks and workflows. Teams documents 28 KB, but counts its own envelope and
 * silently drops larger messages.
 */
export const TEAMS_LIMIT = 22_000;
/** Teams ignores single line breaks. */
export const TEAMS_MARKUP: Markup = { ...BASIC_MARKDOWN, lineBreak: '\n\n' };
const COLORS = { firing: '8C1A1A', resolved: '2DC72D', expired: 'E67E22' };

/** A MessageCard, the legacy Microsoft Teams format. */
export const msteamsPayload: PayloadOf<MsteamsConfig> = (config, notification, texts) => {
  const title = texts.title(config.title, TEAMS_MARKUP);
  const summary = texts.preview(config.summary, TEAMS_MARKUP);
  const serialize = (text: string): string => {
    const card = {
      '@context': 'http://schema.org/extensions',
      type: 'MessageCard',
      title,
      summary,
      text,
      themeColor: COLORS[texts.isExpiry === true ? 'expired' : statusOf(notification)],
    };
    return `${goJson(card)}\n`;
  };
  const layout = { markup: TEAMS_MARKUP, title: config.title };
  const message = nonBlank(
    texts,
    (each) => each.message(config.text, withinBody(TEAMS_LIMIT, serialize), layout),
    (text) => isBlank(summary + text),
  );
  return serialize(message);
};
