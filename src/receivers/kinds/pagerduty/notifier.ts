import { attempt } from '../../http/attempt.ts';
import type { ReceiverDeps } from '../../deps.ts';
import { readSecret } from '../../http/read-secret.ts';
import type { HttpResponse } from '../../../go/http-client/http-sender.ts';
import type { SendFunction } from '../../http/http-notifier.ts';
import { type BuildRequest, Corrector } from '../../http/corrector.ts';
import { listAt, parsedObject, textAt } from '../../../go/http-client/reply.ts';
import { finalFailure } from '../../http/retry.ts';
import { withIntegrationTimeout } from '../../../go/http-client/integration-timeout.ts';
import { type PagerdutyEvent, pagerdutyEvent } from './payload.ts';
import type { PagerdutyConfig } from './schema.ts';

/** Rate-limit status codes other than 429, by API version. Source: PagerDuty's Events API documentation. */
const RETRY_CODES = { 1: [403], 2: [] };
/** PagerDuty recommends waiting a few minutes; retry sooner in case the limit is lifted. */
const DEFAULT_PAUSE_MS = 60_000;
const KEY = { 1: 'service', 2: 'routing' };

/** Posts an event that triggers or resolves the incident of the group. */
export function createPagerdutySend(config: PagerdutyConfig, deps: ReceiverDeps): SendFunction {
  const { clock, readText, readYaml, templating } = deps;
  const name = KEY[config.version];
  const corrector = new Corrector(templating);
  return async (sender, notification, signal) => {
    const given = await readSecret(`${name}_key`, config.key, config.keyFile, readText);
    const own = { kind: 'pagerduty', timeoutMs: config.timeoutMs };
    const build: BuildRequest<PagerdutyEvent> = (texts, correct) =>
      pagerdutyEvent({ config, notification, texts, key: given, readYaml, correct });
    return corrector.send(notification, build, async ({ key, body }) => {
      if (key === '') return finalFailure(`${name} key cannot be empty`, 'configError');
      return withIntegrationTimeout(clock, own, signal, (limited) =>
        attempt(sender, {
          url: config.url,
          body,
          signal: limited,
          notificationSignal: signal,
          retryCodes: RETRY_CODES[config.version],
          describe,
          unreachableReason: 'requestError',
          secrets: [key],
          defaultPauseMs: DEFAULT_PAUSE_MS,
        }),
      );
    });
  };
}

/** Extracts PagerDuty's error details. */
function describe({ status, body }: HttpResponse): string {
  const reply = status === 400 ? parsedObject(body) : undefined;
  if (reply === undefined) return body;
  return `${textAt(reply, 'message')}: ${listAt(reply, 'errors').join(',')}`;
}
