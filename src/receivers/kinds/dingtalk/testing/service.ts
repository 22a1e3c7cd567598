import { type ChatFormat, ESCAPED, OWNER } from '../../../testing/chat-format.ts';
import {
  errcode,
  jsonObject,
  objectOf,
  posting,
  type Service,
  textOf,
  textsOf,
  TokenBucket,
} from '../../../testing/service.ts';
import type { ServiceSetup } from '../../../testing/service-setup.ts';

/**
 * A DingTalk custom robot. Source: its documentation: 20,000-byte bodies, 20 messages a minute (then blocked for ten
 * minutes), a required text and Markdown title, and mentions only if the number appears in the text. It blocks links to
 * `unsafe.test`, and only the owner of the group `restricted` may mention everyone.
 */
function dingtalk(nowMs: () => number): Service {
  const bucket = new TokenBucket(20, 3000, nowMs);
  let blockedUntilMs = 0;
  return posting(({ url, body }, show) => {
    if (nowMs() < blockedUntilMs || bucket.take() > 0) {
      blockedUntilMs = nowMs() + 600_000;
      return errcode(130101, 'send too fast, exceed 20 times per minute');
    }
    const message = jsonObject(body);
    const type = textOf(message, 'msgtype');
    const part = objectOf(message, type);
    const text = textOf(part, type === 'text' ? 'content' : 'text');
    if (text.trim() === '') return errcode(40035, '缺少参数 content');
    if (type === 'markdown' && textOf(part, 'title').trim() === '')
      return errcode(40035, '缺少参数 title');
    if (Buffer.byteLength(body) > 20_000)
      return errcode(460101, 'message too long, exceed 20000 bytes');
    if (text.includes('://unsafe.test')) return errcode(430101, '含有不安全的外链');
    if (url.search.includes('restricted') && objectOf(message, 'at')['isAtAll'] === true)
      return errcode(450103, '只有群主可以@全体成员');
    const called = textsOf(objectOf(message, 'at'), 'atMobiles').filter((name) =>
      text.includes(`@${name}`),
    );
    show({
      destination: url.search,
      text: `${textOf(part, 'title')}\n${text}${called.map((name) => ` [called ${name}]`).join('')}`,
    });
    return errcode(0, 'ok');
  });
}

export const setups: readonly ServiceSetup[] = [
  {
    name: 'a robot that mentions a user',
    item: { access_token: 'k', at_mobiles: ['138'] },
    service: dingtalk,
  },
];

export const chatFormats: readonly ChatFormat[] = [
  { escaped: ESCAPED.plain, mention: [{ at_user_ids: OWNER }, '@42'] },
  {
    escaped: ESCAPED.basicMarkdown,
    settings: { message_type: 'markdown' },
    mention: [{ at_mobiles: OWNER }, '@42'],
    preview: 'title',
  },
];
