import { type ChatFormat, ESCAPED } from '../../../testing/chat-format.ts';
import {
  joined,
  jsonObject,
  plain,
  posting,
  type Service,
  type ServiceResponse,
  textOf,
  TokenBucket,
} from '../../../testing/service.ts';
import { type ServiceSetup, WEBHOOK_URL } from '../../../testing/service-setup.ts';

/**
 * A Microsoft Teams connector. Source: "Create and send messages" and "Rate limiting for connectors" in its
 * documentation (28 KB; 4 messages a second; always status 200, with `1` or the error in the body). Messages over 24 KB
 * have been observed to be dropped.
 */
function teamsConnector(nowMs: () => number): Service {
  const bucket = new TokenBucket(4, 500, nowMs);
  const failed = (status: number): ServiceResponse =>
    plain(
      200,
      `Webhook message delivery failed with error: Microsoft Teams endpoint returned HTTP error ${status} with ContextId x`,
    );
  return posting(({ url, body }, show) => {
    if (bucket.take() > 0) return failed(429);
    const card = jsonObject(body);
    if (card === undefined) return plain(400, 'Bad payload received by generic incoming webhook.');
    if ((textOf(card, 'summary') + textOf(card, 'text')).trim() === '') {
      return plain(400, 'Summary or Text is required.');
    }
    if (Buffer.byteLength(body) > 24_000) return failed(413);
    show({
      destination: url.pathname,
      text: joined([textOf(card, 'title'), textOf(card, 'text')]),
    });
    return plain(200, '1');
  });
}

export const setups: readonly ServiceSetup[] = [
  { name: 'a connector', item: { webhook_url: WEBHOOK_URL }, service: teamsConnector },
];

export const chatFormats: readonly ChatFormat[] = [
  { escaped: ESCAPED.basicMarkdown, colors: ['8C1A1A', '2DC72D'], preview: 'summary' },
];
