import { compact } from '../../../base/compact.ts';
import { goDuration, secretTemplateUrl } from '../../../base/schema/formats.ts';
import {
  anything,
  bool,
  nonEmptyText,
  integer,
  object,
  transform,
} from '../../../base/schema/schema.ts';
import type { Schema } from '../../../base/schema/schema.ts';
import { httpConfig } from '../../../go/http-client/config/http-config-schema.ts';
import type { HttpConfig } from '../../../go/http-client/config/schema.ts';
import { type ConfigValues, valuesConverter } from '../../config-values.ts';

const shape = () => ({
  url: secretTemplateUrl(),
  url_file: nonEmptyText(),
  max_alerts: integer({ kind: 'uint64' }),
  timeout: goDuration(),
  payload: anything(),
});

/** A webhook entry before inheritance. */
export type GivenWebhook = ReturnType<typeof webhookOf>;

/** Exactly one of `url` and `urlFile` is present. Both give a template; the file is relative to the working directory. */
export type WebhookConfig = Readonly<GivenWebhook & { http: HttpConfig }>;

export function webhookConfig(): Schema<GivenWebhook | undefined> {
  const keys = shape();
  const toValues = valuesConverter(keys);
  const fields = object({ send_resolved: bool(), http_config: httpConfig(), ...keys });
  return transform(fields, (given, report) => {
    if (given === undefined) return undefined;
    if (given.url === undefined && given.url_file === undefined) {
      report('one of url or url_file must be configured');
    }
    if (given.url !== undefined && given.url_file !== undefined) {
      report('at most one of url & url_file must be configured', { code: 'exclusive' });
    }
    return webhookOf(given.send_resolved ?? true, given.http_config, toValues(given));
  });
}

/** The site digests cover the order of these properties. */
function webhookOf(
  sendResolved: boolean,
  http: HttpConfig | undefined,
  { maxAlerts, timeoutMs, payload, ...rest }: ConfigValues<ReturnType<typeof shape>>,
) {
  const optional = compact({ ...rest, payload: payload ?? undefined });
  return { sendResolved, http, ...optional, maxAlerts, timeoutMs };
}
