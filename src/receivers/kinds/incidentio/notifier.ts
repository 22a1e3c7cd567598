import { Secret } from '../../../base/secret.ts';
import { attempt } from '../../http/attempt.ts';
import type { ReceiverDeps } from '../../deps.ts';
import { Corrector } from '../../http/corrector.ts';
import { readSecret } from '../../http/read-secret.ts';
import type { HttpResponse, RequestContent } from '../../../go/http-client/http-sender.ts';
import type { SendFunction } from '../../http/http-notifier.ts';
import { listAt, parsedObject, textAt } from '../../../go/http-client/reply.ts';
import { withIntegrationTimeout } from '../../../go/http-client/integration-timeout.ts';
import type { Texts } from '../../templating.ts';
import { withOmittedAlerts } from '../webhook/omitted-alerts.ts';
import { IncidentioPayload, type Metadata } from './payload.ts';
import type { IncidentioConfig } from './schema.ts';

export function createIncidentioSend(config: IncidentioConfig, deps: ReceiverDeps): SendFunction {
  const { clock, externalUrl, readText, templating } = deps;
  const { maxAlerts, timeoutMs, urlFile } = config;
  const given = config.url === undefined ? undefined : new Secret(config.url);
  const payload = new IncidentioPayload({ maxAlerts, externalUrl });
  const templates = Object.entries(config.metadata);
  const renderMetadata = (texts: Texts): Metadata | undefined =>
    templates.length === 0 || texts.isEssential === true
      ? undefined
      : Object.fromEntries(templates.map(([key, template]) => [key, texts.detail(template)]));
  const corrector = new Corrector(templating);
  return async (sender, notification, signal) => {
    const url = await readSecret('url', given, urlFile, readText);
    return corrector.send(notification, renderMetadata, async (metadata) => {
      let listed = notification.alerts;
      const body = (): RequestContent => {
        const serialized = payload.serialize(notification, metadata);
        listed = serialized.listed;
        return { bytes: serialized.body };
      };
      const result = await withIntegrationTimeout(
        clock,
        { kind: 'incident.io', timeoutMs },
        signal,
        (limited) =>
          attempt(sender, {
            url,
            body,
            signal: limited,
            notificationSignal: signal,
            describe,
          }),
      );
      return withOmittedAlerts(result, notification, listed);
    });
  };
}

/** Extracts incident.io's error details. */
function describe({ body }: HttpResponse): string {
  const reply = parsedObject(body);
  if (reply === undefined) return body;
  const parts = [
    textAt(reply, 'message'),
    textAt(reply, 'error'),
    listAt(reply, 'errors').join(', '),
  ];
  return parts.filter((part) => part !== '').join(': ') || body;
}
