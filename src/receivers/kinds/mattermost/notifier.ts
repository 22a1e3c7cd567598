import type { SendResult } from '../../../notify/notifier.ts';
import { attempt } from '../../http/attempt.ts';
import type { ReceiverDeps } from '../../deps.ts';
import { Corrector } from '../../http/corrector.ts';
import { readSecret } from '../../http/read-secret.ts';
import type { SendFunction } from '../../http/http-notifier.ts';
import { finalFailure } from '../../http/retry.ts';
import { mattermostPayload } from './payload.ts';
import type { MattermostConfig } from './schema.ts';

export function createMattermostSend(config: MattermostConfig, deps: ReceiverDeps): SendFunction {
  const { webhookUrl, webhookUrlFile, message } = config;
  const { readText, templating } = deps;
  // Whether a message can be persistent depends on whom it mentions.
  const corrector = new Corrector(templating, { remembers: false });
  return async (sender, notification, signal) => {
    const url = await readSecret('webhook_url', webhookUrl, webhookUrlFile, readText);
    if (url === '') return finalFailure('webhook url missing');
    return corrector.send(
      notification,
      (texts, correct) => mattermostPayload(message, texts, correct),
      async ({ channel, body, hasDoubtfulOption }) => {
        const prefix = `channel ${JSON.stringify(channel)}`;
        const result = await attempt(sender, { url, body, signal, prefix });
        return hasDoubtfulOption ? asRejection(result) : result;
      },
    );
  };
}

/**
 * Mattermost responds to an invalid post with status 500, and hides the cause. If the server is really failing, the
 * corrected request fails too, and the retry has all options again. Source: `CreateWebhookPost` in its server.
 */
function asRejection(result: SendResult): SendResult {
  const isAppError =
    result.kind === 'failed' && /status code 500: .*app_error/s.test(result.message);
  return isAppError ? { ...result, isContentRejected: true } : result;
}
