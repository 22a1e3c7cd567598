import { attempt } from '../../http/attempt.ts';
import type { ReceiverDeps } from '../../deps.ts';
import { Corrector } from '../../http/corrector.ts';
import { readSecret } from '../../http/read-secret.ts';
import type { SendFunction } from '../../http/http-notifier.ts';
import { pushoverMessage } from './payload.ts';
import type { PushoverConfig } from './schema.ts';

const API_URL = 'https://api.pushover.net/1/messages.json';
const HEADERS = { 'content-type': 'application/x-www-form-urlencoded' };
/** Minimum delay before a failed request is repeated. Source: "Being friendly to our API" in Pushover's documentation. */
const MIN_BACKOFF_MS = 5000;

export function createPushoverSend(config: PushoverConfig, deps: ReceiverDeps): SendFunction {
  const { readText, templating } = deps;
  const corrector = new Corrector(templating);
  return async (sender, notification, signal) => {
    const [token, userKey] = await Promise.all([
      readSecret('token', config.token, config.tokenFile, readText),
      readSecret('user_key', config.userKey, config.userKeyFile, readText),
    ]);
    const result = await corrector.send(
      notification,
      (texts) => pushoverMessage(config, notification, texts, { token, userKey }),
      ({ form, secrets }) =>
        attempt(sender, { url: API_URL, body: form, headers: HEADERS, signal, secrets }),
    );
    if (result.kind === 'sent') return result;
    // A 429 means that the monthly quota is exhausted, and retrying gets the client address blocked.
    return result.reason === 'rateLimited'
      ? { ...result, retry: false }
      : { ...result, minBackoffMs: MIN_BACKOFF_MS };
  };
}
