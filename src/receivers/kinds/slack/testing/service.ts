import {
  type ChatFormat,
  ESCAPED,
  mentionIn,
  withoutMentions,
} from '../../../testing/chat-format.ts';
import {
  charactersIn,
  json,
  jsonObject,
  objectsOf,
  plain,
  type Service,
  type ServiceRequest,
  type ServiceResponse,
  type Shown,
  textOf,
  TokenBucket,
} from '../../../testing/service.ts';
import { ALERT_LIST, type ServiceSetup, WEBHOOK_URL } from '../../../testing/service-setup.ts';

/**
 * An incoming webhook (`/services/…`) and the Web API methods `chat.postMessage` and `chat.update`.
 *
 * Source: Slack's documentation of incoming webhooks (plain-text responses), both methods (errors in a 200, at most 100
 * attachments, 40,000 characters, 4,000 in the text of an update) and rate limits (one message a second per webhook or channel with short bursts,
 * `Retry-After`). The channel `#no-images` forbids images.
 */
export function slack(nowMs: () => number): Service {
  const messages = new Map<string, Shown>();
  const buckets = new Map<string, TokenBucket>();
  let count = 0;

  const waitMs = (destination: string): number => {
    const bucket = buckets.get(destination) ?? new TokenBucket(5, 1000, nowMs);
    buckets.set(destination, bucket);
    return bucket.take();
  };

  const respond = ({ method, url, headers, body }: ServiceRequest): ServiceResponse => {
    const isApi = url.pathname.startsWith('/api/');
    const errorResponse = (status: number, error: string): ServiceResponse =>
      isApi ? json(200, { ok: false, error }) : plain(status, error);
    if (method !== 'POST') return errorResponse(405, 'invalid_method');
    const message = jsonObject(body);
    if (message === undefined) return errorResponse(400, 'invalid_payload');
    if (isApi && !/^Bearer \S+$/.test(headers['authorization'] ?? '')) {
      return errorResponse(401, 'not_authed');
    }
    const channel = textOf(message, 'channel');
    if (isApi && channel === '') return errorResponse(400, 'channel_not_found');
    const destination = isApi ? channel : url.pathname;
    const wait = waitMs(destination);
    if (wait > 0) {
      const retry = { 'retry-after': String(Math.ceil(wait / 1000)) };
      return isApi
        ? json(429, { ok: false, error: 'ratelimited' }, retry)
        : plain(429, 'rate_limited', retry);
    }
    const attachments = objectsOf(message, 'attachments');
    if (attachments.length > 100) return errorResponse(400, 'too_many_attachments');
    const hasImage = attachments.some((each) => 'image_url' in each || 'thumb_url' in each);
    if (channel === '#no-images' && hasImage)
      return errorResponse(403, 'posting_to_channel_denied');
    const text = [
      textOf(message, 'text'),
      ...attachments.flatMap((each) => [
        ...['pretext', 'title', 'text'].map((key) => textOf(each, key)),
        ...objectsOf(each, 'fields').flatMap((f) => [textOf(f, 'title'), textOf(f, 'value')]),
        textOf(each, 'footer'),
      ]),
    ]
      .filter((part) => part !== '')
      .join('\n');
    if (text === '') return errorResponse(400, 'no_text');
    const shown = { destination: channel || destination, text: cut(text) };
    const isUpdate = url.pathname.endsWith('chat.update');
    const ts = isUpdate ? textOf(message, 'ts') : `${++count}.000100`;
    if (isUpdate && !messages.has(`${channel} ${ts}`)) {
      return errorResponse(404, 'message_not_found');
    }
    if (isUpdate && charactersIn(textOf(message, 'text')) > 4000) {
      return errorResponse(400, 'msg_too_long');
    }
    messages.set(`${channel} ${ts}`, shown);
    return isApi ? json(200, { ok: true, channel, ts, message }) : plain(200, 'ok');
  };

  return {
    respond,
    get shown() {
      return [...messages.values()];
    },
  };
}

function cut(text: string): string {
  return charactersIn(text) <= 40_000 ? text : Array.from(text).slice(0, 40_000).join('');
}

export const setups: readonly ServiceSetup[] = [
  {
    name: 'an incoming webhook with the default templates',
    item: { api_url: WEBHOOK_URL, send_resolved: true },
    service: slack,
    onlyCounts: true,
  },
  {
    name: 'an app that lists every alert',
    item: {
      app_token: 'xoxb-1',
      app_url: 'http://service.test/api/chat.postMessage',
      channel: '#alerts',
      text: ALERT_LIST,
    },
    service: slack,
  },
];

export const chatFormats: readonly ChatFormat[] = [
  {
    escaped: withoutMentions(ESCAPED.html),
    mention: mentionIn('text', '<@U42>'),
    colors: ['danger', 'good'],
    preview: 'fallback',
  },
  {
    escaped: withoutMentions(ESCAPED.html),
    settings: { link_names: true },
    mention: mentionIn('message_text', '<!subteam^S42>'),
  },
];
