import { attempt } from '../../http/attempt.ts';
import { Corrector } from '../../http/corrector.ts';
import { WECOM_REPLIES } from '../../http/robot-replies.ts';
import type { ReceiverDeps } from '../../deps.ts';
import { readSecret } from '../../http/read-secret.ts';
import { isConfigured } from '../../../go/http-client/config/secret-source.ts';
import type { SendFunction } from '../../http/http-notifier.ts';
import { extendUrl } from '../../../go/http-client/url-parts.ts';
import { wecomRobotMessage } from './payload.ts';
import type { WecomRobotConfig } from './schema.ts';

const API_URL = 'https://qyapi.weixin.qq.com/';

/**
 * A robot may send 20 messages a minute, and the response does not say when to retry. Source: WeCom's group robot
 * documentation.
 */
const DEFAULT_PAUSE_MS = 10_000;

export function createWecomRobotSend(
  config: WecomRobotConfig,
  { readText, templating }: Pick<ReceiverDeps, 'readText' | 'templating'>,
): SendFunction {
  const corrector = new Corrector(templating);
  return async (sender, notification, signal) => {
    const url = await urlOf(config, readText);
    const request = { url, signal, defaultPauseMs: DEFAULT_PAUSE_MS };
    return corrector.send(
      notification,
      (texts) => wecomRobotMessage(config, texts),
      (body) => attempt(sender, { ...request, ...WECOM_REPLIES, body }),
    );
  };
}

async function urlOf(
  { key, webhookUrl }: WecomRobotConfig,
  readText: ReceiverDeps['readText'],
): Promise<string> {
  if (!isConfigured(key)) {
    return readSecret('webhook_url', webhookUrl.value, webhookUrl.file, readText);
  }
  const text = await readSecret('key', key.value, key.file, readText);
  return extendUrl(API_URL, 'cgi-bin/webhook/send', { key: text });
}
