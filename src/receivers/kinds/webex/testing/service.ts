import { type ChatFormat, ESCAPED, mentionIn } from '../../../testing/chat-format.ts';
import {
  json,
  jsonObject,
  posting,
  type Service,
  textOf,
  TokenBucket,
} from '../../../testing/service.ts';
import type { ServiceSetup } from '../../../testing/service-setup.ts';

/** Source: Webex's documentation of "Create a Message" (7,439 bytes, a room and a token) and of its 429 with `Retry-After`. */
function webex(nowMs: () => number): Service {
  const bucket = new TokenBucket(10, 1000, nowMs);
  return posting(({ headers, body }, show) => {
    if (!/^Bearer \S+$/.test(headers['authorization'] ?? ''))
      return json(401, { message: 'no token' });
    const waitMs = bucket.take();
    if (waitMs > 0) return json(429, {}, { 'retry-after': String(Math.ceil(waitMs / 1000)) });
    const message = jsonObject(body);
    const [markdown, roomId] = [textOf(message, 'markdown'), textOf(message, 'roomId')];
    if (roomId === '')
      return json(400, { message: 'One of the following must be non-null: roomId' });
    if (markdown.trim() === '')
      return json(400, {
        message: 'One of the following must be non-empty: text, file, or meetingId',
      });
    if (Buffer.byteLength(markdown) > 7439) {
      return json(400, { message: 'Message length limited to 7439 bytes' });
    }
    show({ destination: roomId, text: markdown });
    return json(200, { id: '1', roomId });
  });
}

export const setups: readonly ServiceSetup[] = [
  {
    name: 'a bot',
    item: {
      api_url: 'http://service.test/v1/messages',
      room_id: 'room',
      http_config: { authorization: { credentials: 'token' } },
    },
    service: webex,
  },
];

export const chatFormats: readonly ChatFormat[] = [
  { escaped: ESCAPED.markdown, mention: mentionIn('message', '<@personId:42>') },
];
