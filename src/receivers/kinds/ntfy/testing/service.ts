import { type ChatFormat, ESCAPED } from '../../../testing/chat-format.ts';
import {
  json,
  jsonObject,
  posting,
  type Service,
  textOf,
  TokenBucket,
} from '../../../testing/service.ts';
import type { ServiceSetup } from '../../../testing/service-setup.ts';

/** An ntfy server with default settings. `test/e2e/ntfy.spec.ts` uses a real one. */
export function ntfy(nowMs: () => number, dailyQuota = Infinity): Service {
  let published = 0;
  const bucket = new TokenBucket(60, 5000, nowMs);
  return posting(({ body }, show) => {
    if (bucket.take() > 0) return json(429, { code: 42901, error: 'too many requests' });
    if (published >= dailyQuota)
      return json(429, { code: 42908, error: 'limit reached: daily message quota reached' });
    if (Buffer.byteLength(body) > 8192)
      return json(413, { code: 41303, error: 'JSON body too large' });
    const request = jsonObject(body);
    const message = textOf(request, 'message');
    if (Buffer.byteLength(message) >= 4096)
      return json(400, { code: 40014, error: 'attachments not allowed' });
    const actions = (request?.['actions'] ?? []) as readonly { readonly url: string }[];
    const lines = [textOf(request, 'title'), message, actions.map(({ url }) => url).join(' ')];
    published++;
    show({ destination: textOf(request, 'topic'), text: lines.join('\n') });
    return json(200, { event: 'message' });
  });
}

export const setups: readonly ServiceSetup[] = [
  {
    name: 'a topic',
    item: { url: 'http://service.test', topic: 'on-call' },
    service: ntfy,
  },
];

export const chatFormats: readonly ChatFormat[] = [
  { escaped: ESCAPED.plain, colors: ['5', '2'], preview: 'title' },
];
