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
import type { Secret } from '../../../base/secret.ts';
import { httpConfig } from '../../../http-client/config/http-config-schema.ts';
import type { HttpConfig } from '../../../http-client/config/schema.ts';

/** One entry of `webhook_configs`. Exactly one of `url` and `urlFile` is present. */
export interface WebhookConfig {
  readonly sendResolved: boolean;
  readonly http: HttpConfig;
  /** A template. */
  readonly url?: Secret;
  /** Contains a template; read and trimmed for every notification. Relative to the working directory. */
  readonly urlFile?: string;
  /** Further alerts are omitted and counted in `truncatedAlerts`; 0 means no limit. */
  readonly maxAlerts: number;
  /** Per-attempt timeout; 0 disables it. */
  readonly timeoutMs: number;
  /** A custom body: arbitrary YAML as JSON values. Strings are templates. */
  readonly payload?: unknown;
}

/** A webhook entry before inheritance. */
export type GivenWebhook = Omit<WebhookConfig, 'http'> & { readonly http: HttpConfig | undefined };

export function webhookConfig(): Schema<GivenWebhook | undefined> {
  const fields = object({
    send_resolved: bool(),
    http_config: httpConfig(),
    url: secretTemplateUrl(),
    url_file: nonEmptyText(),
    max_alerts: integer({ kind: 'uint64' }),
    timeout: goDuration(),
    payload: anything(),
  });
  return transform(fields, (given, report): GivenWebhook | undefined => {
    if (given === undefined) return undefined;
    if (given.url === undefined && given.url_file === undefined) {
      report('one of url or url_file must be configured');
    }
    if (given.url !== undefined && given.url_file !== undefined) {
      report('at most one of url & url_file must be configured', { code: 'exclusive' });
    }
    const payload = given.payload ?? undefined;
    return {
      sendResolved: given.send_resolved ?? true,
      http: given.http_config,
      ...compact({ url: given.url, urlFile: given.url_file, payload }),
      maxAlerts: given.max_alerts ?? 0,
      timeoutMs: given.timeout ?? 0,
    };
  });
}
