import { url } from '../../../base/schema/formats.ts';
import { nonEmptyText, map, secret, text } from '../../../base/schema/schema.ts';
import type { Report } from '../../../base/schema/schema.ts';
import type { Secret } from '../../../base/secret.ts';
import type { HttpConfig } from '../../../http-client/config/schema.ts';
import { atMostOne } from '../../../http-client/config/rules.ts';
import { hasAny, inheritSecret, kindSchema } from '../../kind-schema.ts';
import { sortedKeys } from '../../sorted-keys.ts';
import { withSlash } from '../../../http-client/url-parts.ts';

/** One entry of `victorops_configs`. All strings except the URL and key are templates. */
export interface VictoropsConfig {
  readonly http: HttpConfig;
  readonly apiKey: Secret | undefined;
  readonly apiKeyFile: string | undefined;
  /** Ends with a slash. */
  readonly apiUrl: string;
  readonly routingKey: string;
  readonly messageType: string;
  readonly stateMessage: string;
  readonly entityDisplayName: string;
  readonly monitoringTool: string;
  readonly customFields: Readonly<Record<string, string>>;
}

/** Reserved field names. */
const FIXED_FIELDS = [
  'routing_key',
  'message_type',
  'state_message',
  'entity_display_name',
  'monitoring_tool',
  'entity_id',
  'entity_state',
];

export const victoropsSchema = kindSchema({
  sendResolved: true,
  shape: () => ({
    api_key: secret(),
    api_key_file: nonEmptyText(),
    api_url: url(),
    routing_key: nonEmptyText(),
    message_type: text(),
    state_message: text(),
    entity_display_name: text(),
    monitoring_tool: text(),
    custom_fields: map(text()),
  }),
  defaults: {
    message_type: 'CRITICAL',
    state_message: '{{ template "victorops.default.state_message" . }}',
    entity_display_name: '{{ template "victorops.default.entity_display_name" . }}',
    monitoring_tool: '{{ template "victorops.default.monitoring_tool" . }}',
  },
  alwaysPrinted: ['message_type', 'state_message', 'entity_display_name', 'monitoring_tool'],
  inherit: (settings, { defaults }) => {
    const [apiKey, apiKeyFile] = inheritSecret(
      [settings.api_key, settings.api_key_file],
      [defaults.victorops_api_key, defaults.victorops_api_key_file],
    );
    return {
      ...settings,
      api_key: apiKey,
      api_key_file: apiKeyFile,
      api_url: withSlash(settings.api_url ?? defaults.victorops_api_url ?? ''),
      custom_fields: sortedKeys(settings.custom_fields),
    };
  },
  check: (given, report) => {
    if (!hasAny(given, 'routing_key')) report('missing Routing key in VictorOps config');
    atMostOne(given, ['api_key', 'api_key_file'], '', report);
    checkCustomFields(given.custom_fields ?? {}, report);
  },
  resolve: (settings, { defaults, http }, report): VictoropsConfig => {
    const apiUrl = settings.api_url ?? defaults.victorops_api_url;
    if (apiUrl === undefined) report('no global VictorOps URL set');
    const [apiKey, apiKeyFile] = inheritSecret(
      [settings.api_key, settings.api_key_file],
      [defaults.victorops_api_key, defaults.victorops_api_key_file],
    );
    if (apiKey === undefined && apiKeyFile === undefined) {
      report('no global VictorOps API Key set');
    }
    return {
      http: http.effective,
      apiKey,
      apiKeyFile,
      apiUrl: withSlash(apiUrl ?? ''),
      routingKey: settings.routing_key ?? '',
      messageType: settings.message_type,
      stateMessage: settings.state_message,
      entityDisplayName: settings.entity_display_name,
      monitoringTool: settings.monitoring_tool,
      customFields: settings.custom_fields ?? {},
    };
  },
});

function checkCustomFields(fields: Readonly<Record<string, string>>, report: Report): void {
  for (const name of FIXED_FIELDS) {
    if (!Object.hasOwn(fields, name)) continue;
    const message = `victorOps config contains custom field ${name} which cannot be used as it conflicts with the fixed/static fields`;
    report(message, { path: ['custom_fields', name] });
  }
}
