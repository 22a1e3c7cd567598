import { type ChatFormat, ESCAPED, mentionIn } from '../../../testing/chat-format.ts';
import {
  joined,
  json,
  jsonObject,
  objectOf,
  objectsOf,
  plain,
  posting,
  type Service,
  textOf,
} from '../../../testing/service.ts';
import { ALERT_LIST, type ServiceSetup, WEBHOOK_URL } from '../../../testing/service-setup.ts';

/**
 * Source: Mattermost's incoming webhook documentation (plain-text `ok`) and its settings `MaximumPayloadSizeBytes`
 * (larger bodies than 300,000 bytes are rejected) and `PostMessageMaxRunesV2` (longer texts than 16,383 characters are
 * split). In its server, `CreateWebhookPost` responds with 500 if `CreatePost` finds that a persistent notification does
 * not mention one to five members, or that the type is unknown.
 */
function mattermost(): Service {
  return posting(({ url, body }, show) => {
    if (Buffer.byteLength(body) > 300_000)
      return json(413, { message: 'http: request body too large' });
    const message = jsonObject(body);
    const attachments = objectsOf(message, 'attachments');
    const text = joined([
      textOf(message, 'text'),
      ...attachments.flatMap((each) => [
        ...['pretext', 'title', 'text'].map((key) => textOf(each, key)),
        ...objectsOf(each, 'fields').flatMap((f) => [textOf(f, 'title'), textOf(f, 'value')]),
      ]),
    ]);
    if (text === '' && attachments.length === 0)
      return json(400, { id: 'web.incoming_webhook.text.app_error' });
    const { size: mentions } = new Set(text.match(/(?<!\w)@(?!all\b|here\b|channel\b)\w+/g));
    const isPersistent = objectOf(message, 'priority')['persistent_notifications'] === true;
    const isInvalid =
      (isPersistent && (mentions === 0 || mentions > 5)) ||
      !/^(slack_attachment|me|custom_.*)?$/.test(textOf(message, 'type'));
    if (isInvalid) return json(500, { id: 'web.incoming_webhook.general.app_error' });
    show({ destination: textOf(message, 'channel') || url.pathname, text });
    return plain(200, 'ok');
  });
}

export const setups: readonly ServiceSetup[] = [
  { name: 'a webhook', item: { webhook_url: WEBHOOK_URL }, service: mattermost },
  {
    name: 'a webhook with a custom attachment',
    item: {
      webhook_url: WEBHOOK_URL,
      text: ALERT_LIST,
      attachments: [{ title: 'see', text: 'below' }],
    },
    service: mattermost,
  },
];

export const chatFormats: readonly ChatFormat[] = [
  {
    escaped: ESCAPED.markdown.replaceAll('\\<', '&lt;'),
    mention: mentionIn('pretext', '@user42'),
    colors: ['danger', 'good'],
    preview: 'fallback',
  },
];
