import { type ChatFormat, ESCAPED, OWNER } from '../../../testing/chat-format.ts';
import {
  errcode,
  jsonObject,
  objectOf,
  posting,
  type Service,
  textOf,
  TokenBucket,
} from '../../../testing/service.ts';
import type { ServiceSetup } from '../../../testing/service-setup.ts';

/**
 * A WeCom group robot. Source: its documentation: 2,048 bytes of text or 4,096 of Markdown, 20 messages a minute, error
 * codes in a 200, and `<@userid>` mentions in Markdown.
 */
function wecomRobot(nowMs: () => number): Service {
  const bucket = new TokenBucket(20, 3000, nowMs);
  return posting(({ url, body }, show) => {
    if (bucket.take() > 0) return errcode(45009, 'api freq out of limit');
    const message = jsonObject(body);
    const type = textOf(message, 'msgtype');
    const content = textOf(objectOf(message, type), 'content');
    if (content.trim() === '') return errcode(44004, 'empty content');
    if (Buffer.byteLength(content) > (type === 'text' ? 2048 : 4096)) {
      return errcode(40058, `${type}.content exceed max length`);
    }
    if (/<@(?:@|unknown>)/.test(content)) return errcode(40031, 'invalid userid list');
    show({ destination: url.search, text: content });
    return errcode(0, 'ok');
  });
}

export const setups: readonly ServiceSetup[] = [
  {
    name: 'a robot',
    item: { key: 'k' },
    service: wecomRobot,
  },
  {
    name: 'a robot that mentions everyone in Markdown',
    item: { key: 'k', message_type: 'markdown', mentioned_list: ['@all'] },
    service: wecomRobot,
  },
];

export const chatFormats: readonly ChatFormat[] = [
  { escaped: ESCAPED.tagged, mention: [{ mentioned_list: OWNER }, '42'] },
  {
    escaped: ESCAPED.basicMarkdown,
    settings: { message_type: 'markdown' },
    mention: [{ mentioned_list: OWNER }, '<@42>'],
  },
];
