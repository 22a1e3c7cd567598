import type { Notification } from '../../../notify/notifier.ts';
import { withinCharacters } from '../../payload/fits.ts';
import { statusOf } from '../../payload/status.ts';
import { attributesOf, detailsOf } from '../../payload/unless-empty.ts';
import type { Texts } from '../../templating.ts';
import { truncateRunes } from '../../payload/truncate.ts';
import { goQuery } from '../../../go/http-client/url-parts.ts';
import { CHAT_HTML, PLAIN_TEXT } from '../../texts/markup.ts';
import type { PushoverConfig } from './schema.ts';

/** In characters. Source: Pushover's API documentation. */
const LIMITS = { title: 250, message: 1024, url: 512, urlTitle: 100 };
/** Minimum retry interval and maximum expiry of emergency messages, in seconds. Source: the same documentation. */
const REPEATS = { retry: 30, expire: 10_800 };

/** The receiver's keys, as unrendered templates. */
export interface PushoverKeys {
  readonly token: string;
  readonly userKey: string;
}

/** Builds the form body and lists the secrets in it. */
export function pushoverMessage(
  config: PushoverConfig,
  notification: Notification,
  texts: Texts,
  keys: PushoverKeys,
): { readonly form: string; readonly secrets: readonly string[] } {
  const token = texts.required(keys.token);
  const user = texts.required(keys.userKey);
  // Priority 2 ignores quiet hours and repeats until it is acknowledged in the app.
  const fallback = statusOf(notification) === 'firing' ? '2' : '0';
  const [detail, attribute] = [detailsOf(texts), attributesOf(texts)];
  const form = goQuery({
    token,
    user,
    title: truncateRunes(texts.title(config.title), LIMITS.title),
    ...(config.html && { html: '1' }),
    ...(config.monospace && { monospace: '1' }),
    message: messageOf(config, texts),
    url: truncateRunes(detail(config.url) ?? '', LIMITS.url),
    url_title: truncateRunes(detail(config.urlTitle) ?? '', LIMITS.urlTitle),
    priority: priorityOf(texts.attribute(config.priority, fallback), fallback),
    retry: String(Math.max(Math.trunc(config.retryMs / 1000), REPEATS.retry)),
    expire: String(Math.min(Math.trunc(config.expireMs / 1000), REPEATS.expire)),
    device: attribute(config.device) ?? '',
    sound: attribute(config.sound) ?? '',
    ...(config.ttlMs >= 1000 && { ttl: seconds(config.ttlMs) }),
  });
  return { form, secrets: [token, user] };
}

function messageOf({ html, title, message }: PushoverConfig, texts: Texts): string {
  const fits = withinCharacters(LIMITS.message);
  const text = html
    ? texts.htmlMessage(message, fits, { markup: CHAT_HTML, title })
    : texts.message(message, fits, { markup: PLAIN_TEXT, title });
  // Pushover rejects empty messages.
  return text.trim() || '(no details)';
}

/** -2 to 2. An empty value is the normal priority, and an invalid one yields the default. */
function priorityOf(text: string, fallback: string): string {
  const priority = text.trim() || '0';
  return /^-?[0-2]$/.test(priority) ? priority : fallback;
}

function seconds(ms: number): string {
  return String(Math.trunc(ms / 1000));
}
