import { url } from '../../../base/schema/formats.ts';
import { nonEmptyText, map, secret, text } from '../../../base/schema/schema.ts';
import type { Report } from '../../../base/schema/schema.ts';
import { atMostOne } from '../../../go/http-client/config/rules.ts';
import { hasAny, kindSchema, type ResolvedConfig } from '../../kind-schema.ts';
import { sortedKeys } from '../../sorted-keys.ts';
import { withSlash } from '../../../go/http-client/url-parts.ts';

export type VictoropsConfig = ResolvedConfig<typeof victoropsSchema>;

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
    routing_key: text(),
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
  check: (given, report) => {
    if (!hasAny(given, 'routing_key')) report('missing Routing key in VictorOps config');
    atMostOne(given, ['api_key', 'api_key_file'], '', report);
    checkCustomFields(given.custom_fields ?? {}, report);
  },
  alwaysPrinted: ['message_type', 'state_message', 'entity_display_name', 'monitoring_tool'],
  inherit: { api_key: 'victorops_api_key', api_url: 'victorops_api_url' },
  required: { api_url: 'no global VictorOps URL set', api_key: 'no global VictorOps API Key set' },
  normalize: ({ api_url = '' }) => ({ api_url: withSlash(api_url) }),
  print: ({ custom_fields }) => ({ custom_fields: sortedKeys(custom_fields) }),
});

function checkCustomFields(fields: Readonly<Record<string, string>>, report: Report): void {
  for (const name of FIXED_FIELDS) {
    if (!Object.hasOwn(fields, name)) continue;
    const message = `victorOps config contains custom field ${name} which cannot be used as it conflicts with the fixed/static fields`;
    report(message, { path: ['custom_fields', name] });
  }
}
