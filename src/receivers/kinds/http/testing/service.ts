import { type ChatFormat, ESCAPED } from '../../../testing/chat-format.ts';
import {
  charactersIn,
  json,
  jsonObject,
  posting,
  type Service,
  textOf,
  TokenBucket,
} from '../../../testing/service.ts';
import { type ServiceSetup, WEBHOOK_URL } from '../../../testing/service-setup.ts';

/** A chat that accepts one message per second, of the default `max_length`. */
function chat(nowMs: () => number): Service {
  const bucket = new TokenBucket(5, 1000, nowMs);
  return posting(({ url, body }, show) => {
    if (bucket.take() > 0) return json(429, { error: 'too many requests' });
    const text = textOf(jsonObject(body), 'text');
    if (text === '') return json(400, { error: 'message cannot be empty' });
    if (charactersIn(text) > 4000) return json(413, { error: 'message too long' });
    show({ destination: url.pathname, text });
    return json(200, {});
  });
}

export const setups: readonly ServiceSetup[] = [
  { name: 'a chat', item: { url: WEBHOOK_URL, json: { text: '{{ .Text }}' } }, service: chat },
];

export const chatFormats: readonly ChatFormat[] = [
  { escaped: ESCAPED.plain },
  { settings: { markup: 'markdown' }, escaped: ESCAPED.basicMarkdown },
  { settings: { markup: 'tagged' }, escaped: ESCAPED.tagged },
];
