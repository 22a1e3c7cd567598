import { goDuration, url } from '../../../base/schema/formats.ts';
import {
  anything,
  nonEmptyText,
  list,
  map,
  object,
  secret,
  text,
} from '../../../base/schema/schema.ts';
import { atMostOne } from '../../../go/http-client/config/rules.ts';
import { hasAny, kindSchema, type ResolvedConfig } from '../../kind-schema.ts';
import { filledTexts, sortedKeys } from '../../sorted-keys.ts';

export type PagerdutyConfig = ResolvedConfig<typeof pagerdutySchema>;

/** The v1 endpoint is not configurable. */
const V1_URL = 'https://events.pagerduty.com/generic/2010-04-15/create_event.json';

/** Default details, which the configuration can override. */
const DETAILS = {
  firing: '{{ .Alerts.Firing | toJson }}',
  resolved: '{{ .Alerts.Resolved | toJson }}',
  num_firing: '{{ .Alerts.Firing | len }}',
  num_resolved: '{{ .Alerts.Resolved | len }}',
};

const image = () => object({ src: text(), alt: text(), href: text() });
const link = () => object({ href: text(), text: text() });

export const pagerdutySchema = kindSchema({
  sendResolved: true,
  shape: () => ({
    service_key: secret(),
    service_key_file: nonEmptyText(),
    routing_key: secret(),
    routing_key_file: nonEmptyText(),
    url: url(),
    client: text(),
    client_url: text(),
    description: text(),
    details: map(anything()),
    images: list(image()),
    links: list(link()),
    source: text(),
    severity: text(),
    class: text(),
    component: text(),
    group: text(),
    timeout: goDuration(),
  }),
  defaults: {
    client: '{{ template "pagerduty.default.client" . }}',
    client_url: '{{ template "pagerduty.default.clientURL" . }}',
    description: '{{ template "pagerduty.default.description" .}}',
  },
  check: (given, report) => {
    if (!hasAny(given, 'service_key', 'service_key_file', 'routing_key', 'routing_key_file')) {
      report('missing service or routing key in PagerDuty config');
    }
    atMostOne(given, ['routing_key', 'routing_key_file'], '', report);
    atMostOne(given, ['service_key', 'service_key_file'], '', report);
  },
  alwaysPrinted: ['timeout'],
  inherit: { url: 'pagerduty_url' },
  required: { url: 'no global PagerDuty URL set' },
  normalize: ({ details, source, client }) => ({
    details: { ...DETAILS, ...details },
    source: source || client,
  }),
  print: (settings) => ({
    details: sortedKeys(settings.details),
    images: settings.images?.map((each) => filledTexts(each)),
    links: settings.links?.map((each) => filledTexts(each)),
    timeout: settings.timeout ?? 0,
  }),
  resolve: ({ http, serviceKey, serviceKeyFile, routingKey, routingKeyFile, ...rest }) => {
    const isV1 = (serviceKey ?? serviceKeyFile) !== undefined;
    return {
      http,
      version: isV1 ? (1 as const) : (2 as const),
      key: isV1 ? serviceKey : routingKey,
      keyFile: isV1 ? serviceKeyFile : routingKeyFile,
      ...rest,
      url: isV1 ? V1_URL : rest.url,
      images: rest.images.map((each) => ({ src: '', alt: '', href: '', ...filledTexts(each) })),
      links: rest.links.map((each) => ({ href: '', text: '', ...filledTexts(each) })),
      severity: rest.severity || 'error',
    };
  },
});
