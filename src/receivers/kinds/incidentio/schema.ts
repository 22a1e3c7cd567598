import { compact } from '../../../base/compact.ts';
import { goDuration, url } from '../../../base/schema/formats.ts';
import { nonEmptyText, integer, map, secret, text } from '../../../base/schema/schema.ts';
import type { Secret } from '../../../base/secret.ts';
import type { HttpConfig } from '../../../go/http-client/config/schema.ts';
import { atMostOne } from '../../../go/http-client/config/rules.ts';
import { hasAny, kindSchema, type ResolvedConfig } from '../../kind-schema.ts';

export type IncidentioConfig = ResolvedConfig<typeof incidentioSchema>;

export const incidentioSchema = kindSchema({
  sendResolved: true,
  shape: () => ({
    url: url(),
    url_file: nonEmptyText(),
    alert_source_token: secret(),
    alert_source_token_file: nonEmptyText(),
    max_alerts: integer({ kind: 'uint64' }),
    timeout: goDuration(),
    metadata: map(text()),
  }),
  defaults: {},
  check: (given, report) => {
    if (!hasAny(given, 'url', 'url_file')) report('one of url or url_file must be configured');
    atMostOne(given, ['url', 'url_file'], '', report);
    atMostOne(given, ['alert_source_token', 'alert_source_token_file'], '', report);
    const http = given['http_config'] as HttpConfig | undefined;
    const hasToken = hasAny(given, 'alert_source_token', 'alert_source_token_file');
    if (http?.authorization !== undefined && hasToken) {
      report(
        'cannot specify alert_source_token or alert_source_token_file when using http_config.authorization',
      );
    }
    if (http !== undefined && http.authorization === undefined && !hasToken) {
      report(
        'at least one of alert_source_token, alert_source_token_file or http_config.authorization must be configured',
      );
    }
  },
  alwaysPrinted: ['url_file', 'max_alerts', 'timeout'],
  print: (settings) => ({
    url: settings.url ?? null,
    url_file: settings.url_file ?? '',
    max_alerts: settings.max_alerts ?? 0,
    timeout: settings.timeout ?? 0,
  }),
  resolve: ({ alertSourceToken, alertSourceTokenFile, ...rest }) => ({
    ...rest,
    http: authorized(rest.http, alertSourceToken, alertSourceTokenFile),
  }),
});

/** The token replaces any other authentication. */
function authorized(
  http: HttpConfig,
  credentials: Secret | undefined,
  credentialsFile: string | undefined,
): HttpConfig {
  if (credentials === undefined && credentialsFile === undefined) return http;
  const token = compact({ credentials, credentialsFile });
  const authorization = { type: 'Bearer', ...token };
  return compact({ ...http, basicAuth: undefined, oauth2: undefined, authorization });
}
