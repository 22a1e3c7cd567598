import { attempt } from '../../http/attempt.ts';
import type { ReceiverDeps } from '../../deps.ts';
import { Corrector } from '../../http/corrector.ts';
import type { SendFunction } from '../../http/http-notifier.ts';
import { webexPayload } from './payload.ts';
import type { WebexConfig } from './schema.ts';

export function createWebexSend(config: WebexConfig, { templating }: ReceiverDeps): SendFunction {
  const corrector = new Corrector(templating);
  return (sender, notification, signal) =>
    corrector.send(
      notification,
      (texts) => webexPayload(config, texts),
      (body) => attempt(sender, { url: config.apiUrl, body, signal }),
    );
}
