import type { SendResult } from '../../../notify/notifier.ts';
import { attempt } from '../../http/attempt.ts';
import type { ReceiverDeps } from '../../deps.ts';
import type { HttpResponse, HttpSender } from '../../../go/http-client/http-sender.ts';
import { type BuildRequest, Corrector } from '../../http/corrector.ts';
import type { SendFunction } from '../../http/http-notifier.ts';
import { finalFailure, resultOfError } from '../../http/retry.ts';
import { AwsIdentityCache } from './aws-identity.ts';
import type { AwsIdentity } from './aws-sdk.ts';
import { isPermanentFailure } from './credentials-error.ts';
import { snsEndpoint } from './endpoints.ts';
import { type SnsPublication, snsPublication } from './payload.ts';
import type { SnsConfig } from './schema.ts';
import { signed } from './signature.ts';
import { elementText } from './xml.ts';

const FORM = { 'content-type': 'application/x-www-form-urlencoded' };

/** Publishes to an SNS topic, mobile endpoint or phone number. */
export function createSnsSend(config: SnsConfig, deps: ReceiverDeps): SendFunction {
  const { clock, environment, templating } = deps;
  const identities = new AwsIdentityCache(config.sigv4, deps);
  const corrector = new Corrector(templating);
  return async (sender, notification, signal) => {
    const build: BuildRequest<SnsPublication> = (texts, correct) =>
      snsPublication(config, notification, texts, correct);
    return corrector.send(notification, build, async ({ apiUrl, body }) => {
      let identity: AwsIdentity;
      try {
        identity = await identities.get(sender, signal);
      } catch (error) {
        return isPermanentFailure(error) ? finalFailure(error) : resultOfError(error, signal);
      }
      const { keys, region } = identity;
      const url = apiUrl === '' ? snsEndpoint(region, environment) : apiUrl;
      const scope = { region, service: 'sns', nowMs: clock.now() };
      const headers = signed({ method: 'POST', url, headers: FORM, body }, keys, scope);
      const secrets = [
        keys.secretAccessKey,
        keys.sessionToken ?? '',
        headers['authorization'] ?? '',
      ];
      return publish(sender, { url, headers, body, signal, secrets });
    });
  };
}

async function publish(
  sender: HttpSender,
  request: Omit<Parameters<typeof attempt>[1], 'describe'>,
): Promise<SendResult> {
  let code = '';
  const describe = ({ body }: HttpResponse): string => {
    // AWS reports throttling with status 400, not 429.
    code = elementText(body, 'Code') ?? '';
    return elementText(body, 'Message') ?? body;
  };
  const result = await attempt(sender, { ...request, describe });
  return result.kind === 'failed' && code.startsWith('Throttl')
    ? { ...result, retry: true, reason: 'rateLimited' }
    : result;
}
