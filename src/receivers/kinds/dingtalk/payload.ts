import { createHmac } from 'node:crypto';
import { goJson } from '../../../base/encoding/go-json.ts';
import { withinBody } from '../../payload/fits.ts';
import { isBlank, nonBlank, type Texts } from '../../templating.ts';
import { BASIC_MARKDOWN, PLAIN_TEXT } from '../../texts/markup.ts';
import type { DingtalkConfig } from './schema.ts';

/** In bytes. Source: DingTalk's custom robot documentation. */
const BODY_LIMIT = 20_000;
/** DingTalk's Markdown ignores a line break unless two spaces precede it. */
const MARKUP = { text: PLAIN_TEXT, markdown: { ...BASIC_MARKDOWN, lineBreak: '  \n' } };

/** Builds the request body. A mention works only if it also appears in the text. */
export function dingtalkMessage(config: DingtalkConfig, texts: Texts): string {
  const mobiles = texts.mentionList(config.atMobiles);
  const users = texts.mentionList(config.atUserIds);
  const at = {
    atMobiles: mobiles,
    atUserIds: users,
    isAtAll: config.atAll && texts.omitsMentions !== true,
  };
  const all = [...mobiles, ...users].map((name) => `@${name}`).join(' ');
  // The title appears only in the push notification and the chat list.
  const title = nonBlank(
    texts,
    (each) => each.preview(config.title),
    (text) => config.messageType === 'markdown' && isBlank(text),
  );
  const serialize = (text: string): string => {
    if (config.messageType === 'text') {
      const content = all === '' ? text : `${text}\n${all}`;
      return printed({ msgtype: 'text', text: { content }, at });
    }
    const calls = all === '' ? '' : `\n\n${all}`;
    return printed({ msgtype: 'markdown', markdown: { title, text: text + calls }, at });
  };
  const layout = { markup: MARKUP[config.messageType] };
  const message = nonBlank(
    texts,
    (each) => each.message(config.message, withinBody(BODY_LIMIT, serialize), layout),
    (text) => isBlank(text + all),
  );
  return serialize(message);
}

function printed(message: Parameters<typeof goJson>[0]): string {
  return `${goJson(message)}\n`;
}

/** The query parameters that sign a request. Source: DingTalk's custom robot documentation. */
export function dingtalkSignature(
  secret: string,
  nowMs: number,
): { readonly timestamp: string; readonly sign: string } {
  const timestamp = String(nowMs);
  const sign = createHmac('sha256', secret).update(`${timestamp}\n${secret}`).digest('base64');
  return { timestamp, sign };
}
