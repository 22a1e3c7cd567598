import { attempt } from '../../http/attempt.ts';
import type { ReceiverDeps } from '../../deps.ts';
import { Corrector } from '../../http/corrector.ts';
import { readSecret } from '../../http/read-secret.ts';
import type { SendFunction } from '../../http/http-notifier.ts';
import { extendUrl } from '../../../go/http-client/url-parts.ts';
import type { Texts } from '../../templating.ts';
import { victoropsEvent } from './payload.ts';
import type { VictoropsConfig } from './schema.ts';

/** Posts an event to the VictorOps (Splunk On-Call) REST endpoint. The API key is part of the path. */
export function createVictoropsSend(config: VictoropsConfig, deps: ReceiverDeps): SendFunction {
  const { readText, templating } = deps;
  const corrector = new Corrector(templating);
  return async (sender, notification, signal) => {
    const key = await readSecret('api_key', config.apiKey, config.apiKeyFile, readText);
    const build = (texts: Texts) => ({
      routingKey: texts.required(config.routingKey),
      body: victoropsEvent(config, notification, texts),
    });
    return corrector.send(notification, build, ({ routingKey, body }) => {
      const url = extendUrl(config.apiUrl, `${key}/${routingKey}`);
      return attempt(sender, { url, body, signal, secrets: [key] });
    });
  };
}
