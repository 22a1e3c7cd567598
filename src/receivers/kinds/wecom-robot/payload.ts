import { goJson } from '../../../base/encoding/go-json.ts';
import { withinBytes } from '../../payload/fits.ts';
import { nonBlank, type Texts } from '../../templating.ts';
import { WECOM_MARKUP } from '../wechat/markup.ts';
import type { WecomRobotConfig } from './schema.ts';

/** In bytes, by message type. Source: WeCom's group robot documentation. */
const LIMITS = { text: 2048, markdown: 4096 };

/** Builds the request body. In Markdown, mentions are part of the text. */
export function wecomRobotMessage(config: WecomRobotConfig, texts: Texts): string {
  const layout = { markup: WECOM_MARKUP[config.messageType] };
  const users = texts.mentionList(config.mentionedList);
  if (config.messageType === 'markdown') {
    const mentions = users.length === 0 ? '' : `\n${users.map(mention).join(' ')}`;
    const fits = withinBytes(LIMITS.markdown - Buffer.byteLength(mentions));
    const content = nonBlank(
      texts,
      (each) => each.message(config.message, fits, layout) + mentions,
    );
    return `${goJson({ msgtype: 'markdown', markdown: { content } })}\n`;
  }
  const mobiles = texts.mentionList(config.mentionedMobileList);
  const message = {
    content: nonBlank(texts, (each) =>
      each.message(config.message, withinBytes(LIMITS.text), layout),
    ),
    mentioned_list: users.length === 0 ? undefined : users,
    mentioned_mobile_list: mobiles.length === 0 ? undefined : mobiles,
  };
  return `${goJson({ msgtype: 'text', text: message })}\n`;
}

/** `@all` mentions everyone, both in lists and here. */
function mention(user: string): string {
  return `<@${user.replace(/^@/, '')}>`;
}
