import { attempt } from '../../http/attempt.ts';
import { Corrector } from '../../http/corrector.ts';
import { DINGTALK_REPLIES } from '../../http/robot-replies.ts';
import type { ReceiverDeps } from '../../deps.ts';
import { readSecret } from '../../http/read-secret.ts';
import { isConfigured } from '../../../go/http-client/config/secret-source.ts';
import type { SendFunction } from '../../http/http-notifier.ts';
import { extendUrl } from '../../../go/http-client/url-parts.ts';
import { dingtalkMessage, dingtalkSignature } from './payload.ts';
import type { DingtalkConfig } from './schema.ts';

const API_URL = 'https://oapi.dingtalk.com/';

/** A rate-limited robot is blocked for up to ten minutes; retry sooner in case the block is shorter. */
const DEFAULT_PAUSE_MS = 60_000;

export function createDingtalkSend(config: DingtalkConfig, deps: ReceiverDeps): SendFunction {
  const { clock, readText, templating } = deps;
  const corrector = new Corrector(templating);
  return async (sender, notification, signal) => {
    const address = await addressOf(config, readText);
    const { value, file } = config.secret;
    const secret = await readSecret('secret', value, file, readText);
    const url =
      secret === '' ? address : extendUrl(address, '', dingtalkSignature(secret, clock.now()));
    const request = { url, signal, secrets: [secret], defaultPauseMs: DEFAULT_PAUSE_MS };
    return corrector.send(
      notification,
      (texts) => dingtalkMessage(config, texts),
      (body) => attempt(sender, { ...request, ...DINGTALK_REPLIES, body }),
    );
  };
}

async function addressOf(
  { accessToken, webhookUrl }: DingtalkConfig,
  readText: ReceiverDeps['readText'],
): Promise<string> {
  if (!isConfigured(accessToken)) {
    return readSecret('webhook_url', webhookUrl.value, webhookUrl.file, readText);
  }
  const token = await readSecret('access_token', accessToken.value, accessToken.file, readText);
  return extendUrl(API_URL, 'robot/send', { access_token: token });
}
