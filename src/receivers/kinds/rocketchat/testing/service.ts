import { type ChatFormat, ESCAPED, mentionIn } from '../../../testing/chat-format.ts';
import {
  joined,
  json,
  type JsonObject,
  jsonObject,
  objectsOf,
  posting,
  type Service,
  textOf,
  TokenBucket,
} from '../../../testing/service.ts';
import { ALERT_LIST, type ServiceSetup } from '../../../testing/service-setup.ts';

/**
 * Source: Rocket.Chat's `chat.postMessage` documentation (user and token in headers, `success` in the response),
 * `Message_MaxAllowedSize` (5,000 UTF-16 units, also per attachment) and its rate limiter (10 calls a minute;
 * `x-ratelimit-reset` is a timestamp in milliseconds).
 */
function rocketchat(nowMs: () => number): Service {
  const bucket = new TokenBucket(10, 6000, nowMs);
  return posting(({ headers, body }, show) => {
    if ((headers['x-auth-token'] ?? '') === '' || (headers['x-user-id'] ?? '') === '') {
      return json(401, { status: 'error', message: 'You must be logged in to do this.' });
    }
    const waitMs = bucket.take();
    const now = nowMs();
    const limits = {
      date: new Date(now).toUTCString(),
      'x-ratelimit-limit': '10',
      'x-ratelimit-remaining': waitMs > 0 ? '0' : '1',
      'x-ratelimit-reset': String(now + waitMs),
    };
    if (waitMs > 0) {
      return json(
        429,
        { success: false, error: 'Error, too many requests. [error-too-many-requests]' },
        limits,
      );
    }
    const message = jsonObject(body);
    const channel = textOf(message, 'channel');
    if (channel === '') return json(400, { success: false, error: 'invalid-channel' }, limits);
    const attachments = objectsOf(message, 'attachments');
    const texts = [textOf(message, 'text'), ...attachments.map((each) => textOf(each, 'text'))];
    if (texts.some((text) => text.length > 5000)) {
      return json(400, { success: false, error: 'error-message-size-exceeded' }, limits);
    }
    const problem = attachments.map(validateAttachment).find((each) => each !== undefined);
    if (problem !== undefined) return json(400, { success: false, error: problem }, limits);
    show({
      destination: channel,
      text: joined([...attachments.map((e) => textOf(e, 'title')), ...texts]),
    });
    return json(200, { success: true, channel }, limits);
  });
}

/** Source: the function of this name in Rocket.Chat's `sendMessage.ts`. */
function validateAttachment(attachment: JsonObject): string | undefined {
  const urls = [
    ...['title_link', 'image_url', 'thumb_url'].map((key) => attachment[key]),
    ...objectsOf(attachment, 'actions').map((action) => action['url']),
  ];
  if (urls.some((url) => typeof url === 'string' && !/^(https?:\/\/|data:)/.test(url)))
    return 'Invalid href value provided';
  const isIncomplete = (field: JsonObject): boolean =>
    textOf(field, 'title') === '' || textOf(field, 'value') === '';
  return objectsOf(attachment, 'fields').some(isIncomplete)
    ? 'Invalid attachment field, title and value is required'
    : undefined;
}

export const setups: readonly ServiceSetup[] = [
  {
    name: 'a bot that lists every alert',
    item: {
      api_url: 'http://service.test',
      token: 't',
      token_id: 'i',
      channel: '#a',
      text: ALERT_LIST,
    },
    service: rocketchat,
  },
];

export const chatFormats: readonly ChatFormat[] = [
  {
    escaped: ESCAPED.basicMarkdown,
    mention: mentionIn('text', '@user42'),
    colors: ['red', 'green'],
    preview: 'text',
  },
];
