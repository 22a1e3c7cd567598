import { type ChatFormat, ESCAPED, mentionIn } from '../../../testing/chat-format.ts';
import {
  charactersIn,
  joined,
  json,
  jsonObject,
  objectsOf,
  plain,
  posting,
  type Service,
  textOf,
  TokenBucket,
} from '../../../testing/service.ts';
import { type ServiceSetup, WEBHOOK_URL } from '../../../testing/service-setup.ts';

/**
 * Source: Discord's documentation of "Execute Webhook" (only `wait` confirms that a message was saved), embeds (title
 * 256, description 4,096, total 6,000 characters) and rate limits (5 messages in 2 seconds per webhook; `retry_after`
 * in the body as well as the headers). The 500 for a description of 12,288 bytes is from discord/discord-api-docs#7628; the
 * mock rounds that size down. The error for an empty embed is from lovvskillz/python-discord-webhook#155.
 */
function discord(nowMs: () => number): Service {
  const bucket = new TokenBucket(5, 400, nowMs);
  return posting(({ url, body }, show) => {
    const waitMs = bucket.take();
    if (waitMs > 0) {
      const seconds = waitMs / 1000;
      const refusal = {
        message: 'You are being rate limited.',
        retry_after: seconds,
        global: false,
      };
      return json(429, refusal, { 'retry-after': String(Math.ceil(seconds)) });
    }
    const message = jsonObject(body);
    const content = textOf(message, 'content');
    const embeds = objectsOf(message, 'embeds');
    const titles = embeds.map((each) => textOf(each, 'title'));
    const descriptions = embeds.map((each) => textOf(each, 'description'));
    const text = joined([content, ...titles, ...descriptions]);
    if (text.trim() === '')
      return json(400, { message: 'Cannot send an empty message', code: 50006 });
    if (embeds.some((each) => (textOf(each, 'title') + textOf(each, 'description')).trim() === ''))
      return json(400, { embeds: ['0'] });
    const isTooLong =
      charactersIn(content) > 2000 ||
      embeds.length > 10 ||
      titles.some((title) => charactersIn(title) > 256) ||
      descriptions.some((description) => charactersIn(description) > 4096) ||
      charactersIn([...titles, ...descriptions].join('')) > 6000;
    if (isTooLong) return json(400, { message: 'Invalid Form Body', code: 50035 });
    if (descriptions.some((description) => Buffer.byteLength(description) > 10_000))
      return json(500, { message: '500: Internal Server Error', code: 0 });
    show({ destination: url.pathname, text });
    return url.searchParams.get('wait') === 'true'
      ? json(200, { id: '1', content })
      : plain(204, '');
  });
}

export const setups: readonly ServiceSetup[] = [
  { name: 'a webhook', item: { webhook_url: WEBHOOK_URL }, service: discord },
];

export const chatFormats: readonly ChatFormat[] = [
  {
    escaped: ESCAPED.markdown,
    mention: mentionIn('content', '<@&42>'),
    colors: [String(0x992d22), String(0x2ecc71)],
  },
];
