import type { NotificationWarning } from '../../../contract/history.ts';
import { attempt } from '../../http/attempt.ts';
import type { ReceiverDeps } from '../../deps.ts';
import { readSecret } from '../../http/read-secret.ts';
import type { SendFunction } from '../../http/http-notifier.ts';
import { type BuildRequest, Corrector } from '../../http/corrector.ts';
import { withWarnings } from '../../http/with-warnings.ts';
import { type OpsgenieRequest, opsgenieRequests } from './payload.ts';
import type { OpsgenieConfig } from './schema.ts';

interface Rendered {
  readonly key: string;
  readonly requests: readonly OpsgenieRequest[];
}

/** Creates, updates and closes one alert per group. Stops at the first failed request. */
export function createOpsgenieSend(config: OpsgenieConfig, deps: ReceiverDeps): SendFunction {
  const { readText, templating } = deps;
  const corrector = new Corrector(templating);
  return async (sender, notification, signal) => {
    const given = await readSecret('api_key', config.apiKey, config.apiKeyFile, readText);
    const build: BuildRequest<Rendered> = (texts, correct) => ({
      requests: opsgenieRequests(config, notification, texts, correct),
      key: texts.required(given),
    });
    return corrector.send(notification, build, async ({ key, requests }) => {
      const headers = { 'content-type': 'application/json', authorization: `GenieKey ${key}` };
      const warnings: NotificationWarning[] = [];
      for (const request of requests) {
        const result = await attempt(sender, { ...request, headers, signal, secrets: [key] });
        if (result.kind === 'failed') return result;
        warnings.push(...(result.warnings ?? []));
      }
      return withWarnings({ kind: 'sent' }, warnings);
    });
  };
}
