import { type ChatFormat, ESCAPED, mentionIn } from '../../../testing/chat-format.ts';
import {
  json,
  jsonObject,
  objectOf,
  posting,
  type Service,
  textOf,
  TokenBucket,
} from '../../../testing/service.ts';
import { type ServiceSetup, WEBHOOK_URL } from '../../../testing/service-setup.ts';

/**
 * A Feishu custom bot. Source: its documentation: 20 KB bodies, 5 messages a second, error codes in a 200. Public
 * reports add that it rejects a card that mentions an unknown user.
 */
function feishu(nowMs: () => number): Service {
  const bucket = new TokenBucket(5, 600, nowMs);
  return posting(({ url, body }, show) => {
    if (bucket.take() > 0) return json(200, { code: 11232, msg: 'frequency limited psm' });
    const message = jsonObject(body);
    const text =
      textOf(message, 'msg_type') === 'text'
        ? textOf(objectOf(message, 'content'), 'text')
        : JSON.stringify(objectOf(message, 'card'));
    if (text.trim() === '' || text === '{}') return json(200, { code: 9499, msg: 'Bad Request' });
    if (Buffer.byteLength(body) > 20 * 1024) return json(200, { code: 9499, msg: 'Bad Request' });
    if (textOf(message, 'msg_type') === 'interactive' && text.includes('<at id=unknown>'))
      return json(200, { code: 11246, msg: 'ErrCode: 100290; ErrMsg: invalid user resource' });
    show({ destination: url.pathname, text });
    return json(200, { code: 0, msg: 'success', data: {} });
  });
}

export const setups: readonly ServiceSetup[] = [
  { name: 'a bot', item: { webhook_url: WEBHOOK_URL }, service: feishu },
  {
    name: 'a card',
    item: { webhook_url: WEBHOOK_URL, message_type: 'interactive', secret: 's' },
    service: feishu,
  },
];

export const chatFormats: readonly ChatFormat[] = [
  { escaped: ESCAPED.tagged, mention: mentionIn('message', '<at user_id="42"></at>') },
  {
    escaped: ESCAPED.basicMarkdown,
    settings: { message_type: 'interactive' },
    mention: mentionIn('message', '<at id=42></at>'),
    colors: ['red', 'green'],
  },
];
