import { highestSeverity, severityLabelOf } from '../../../alerts/severity.ts';
import { leadingAlerts } from '../../../alerts/urgency.ts';
import { type GoJson, goJson } from '../../../base/encoding/go-json.ts';
import type { Notification } from '../../../notify/notifier.ts';
import type { Correct } from '../../http/corrector.ts';
import { groupKeyHash } from '../../payload/group-key-hash.ts';
import { plainTitle } from '../../payload/plain-title.ts';
import { type ReadYaml, renderData } from '../../payload/rendered-data.ts';
import { statusOf } from '../../payload/status.ts';
import { detailsOf, unlessNone } from '../../payload/unless-empty.ts';
import { type ContentTexts, isBlank, nonBlank, type Texts } from '../../templating.ts';
import { truncateRunes } from '../../payload/truncate.ts';
import type { PagerdutyConfig } from './schema.ts';

/** In characters. Source: PagerDuty's Events API documentation, v1 and v2. */
const SUMMARY_LIMIT = 1024;
/** In bytes. Source: the same documentation. */
const EVENT_LIMIT = 512_000;
/** A detail this long cannot fit in an event, even after its JSON is compacted. */
const MAX_DETAIL_LENGTH = 4 * EVENT_LIMIT;
/** The total size of the details when not all alerts fit. */
const DETAILS_BUDGET = 400_000;
const SEVERITIES = ['critical', 'error', 'warning', 'info'];

type Details = ReadonlyMap<string, GoJson>;

export interface EventParts {
  readonly config: PagerdutyConfig;
  readonly notification: Notification;
  readonly texts: Texts;
  /** The unrendered template. */
  readonly key: string;
  readonly readYaml: ReadYaml;
  readonly correct: Correct;
}

export interface PagerdutyEvent {
  /** May be empty, which the caller must reject. */
  readonly key: string;
  readonly body: string;
}

export function pagerdutyEvent(parts: EventParts): PagerdutyEvent {
  const { config, texts } = parts;
  const key = texts.required(parts.key);
  const event = config.version === 1 ? eventV1(parts, key) : eventV2(parts, key);
  const serialize = (details: Details): string => `${goJson(event(details))}\n`;
  if (texts.isEssential === true) return { key, body: serialize(new Map()) };
  const details = wholeDetails(parts);
  const body = details && serialize(details);
  if (body !== undefined && Buffer.byteLength(body) <= EVENT_LIMIT) return { key, body };
  return { key, body: serialize(detailsThatFit(parts)) };
}

/** Undefined if the details cannot fit. Skips parsing them, which is slow with thousands of alerts. */
function wholeDetails({ config, texts, readYaml }: EventParts): Details | undefined {
  const isOversized: string[] = [];
  const value = (template: string): string => {
    const text = texts.detail(template);
    if (text.length <= MAX_DETAIL_LENGTH) return text;
    isOversized.push(template);
    return '';
  };
  const details = renderedDetails(config.details, value, readYaml);
  return isOversized.length > 0 ? undefined : details;
}

/** Each detail gets an equal share of the size limit, and lists as many alerts as fit in it. */
function detailsThatFit({ config, texts, readYaml }: EventParts): Details {
  const share = DETAILS_BUDGET / Math.max(Object.keys(config.details).length, 1);
  const fits = (text: string): boolean => Buffer.byteLength(goJson(text)) <= share;
  return renderedDetails(config.details, (template) => texts.message(template, fits), readYaml);
}

function renderedDetails(
  details: PagerdutyConfig['details'],
  value: (template: string) => string,
  readYaml: ReadYaml,
): Details {
  return new Map(
    Object.entries(details).map(
      ([name, given]) => [name, renderData(given, { key: value, value, readYaml })] as const,
    ),
  );
}

function eventV1(parts: EventParts, key: string): (details: Details) => GoJson {
  const { config, notification, texts } = parts;
  const isFiring = statusOf(notification) === 'firing';
  const event = {
    service_key: key,
    incident_key: groupKeyHash(notification),
    event_type: isFiring ? 'trigger' : 'resolve',
    description: summaryOf(parts, '') || undefined,
    event_action: '',
    payload: null,
    client: (isFiring && texts.detail(config.client, 'Alertmanager')) || undefined,
    client_url: isFiring ? detailsOf(texts)(config.clientUrl) : undefined,
  };
  return (details) => ({ ...event, details: details.size === 0 ? undefined : details });
}

function eventV2(parts: EventParts, key: string): (details: Details) => GoJson {
  const { config, notification, texts, correct } = parts;
  const source = texts.detail(config.source, 'Alertmanager') || 'Alertmanager';
  const severity = texts.detail(config.severity, 'error');
  const event = {
    routing_key: key,
    dedup_key: groupKeyHash(notification),
    event_action: statusOf(notification) === 'firing' ? 'trigger' : 'resolve',
  };
  const payload = {
    // PagerDuty requires all three of these fields.
    summary: summaryOf(parts, plainTitle(notification)),
    source: correct('source', source, isBlank(source) ? 'Alertmanager' : source),
    severity: correct('severity', severity, validSeverity(severity, notification)),
    class: texts.detail(config.class) || undefined,
    component: texts.detail(config.component) || undefined,
    group: texts.detail(config.group) || undefined,
  };
  const extraFields = {
    client: texts.detail(config.client, 'Alertmanager') || undefined,
    client_url: detailsOf(texts)(config.clientUrl),
    images: imagesOf(parts),
    links: linksOf(parts),
  };
  return (details) => ({
    ...event,
    payload: { ...payload, custom_details: details.size === 0 ? undefined : details },
    ...extraFields,
  });
}

/** The correction of an invalid or empty severity, as in a mixed group, is that of the most severe alert. */
function validSeverity(given: string, notification: Notification): string {
  const usual = given.trim().toLowerCase();
  if (SEVERITIES.includes(usual)) return usual;
  const labels = leadingAlerts({ alerts: notification.alerts }).map(({ alert }) => alert.labels);
  if (highestSeverity(labels) === 'critical') return 'critical';
  // PagerDuty may not page below `error`, and Chinese scales differ in which values page, so those never lower it.
  const worst = highestSeverity(labels.filter((each) => /^\w+$/.test(severityLabelOf(each))));
  return worst === 'none' ? 'error' : worst;
}

/** Only an event that triggers an incident requires a summary. */
function summaryOf({ config, notification, texts }: EventParts, ifEmpty: string): string {
  const render = (each: ContentTexts): string => each.message(config.description) || ifEmpty;
  const summary = statusOf(notification) === 'firing' ? nonBlank(texts, render) : render(texts);
  return truncateRunes(summary, SUMMARY_LIMIT);
}

function imagesOf({ config, texts, correct }: EventParts): GoJson | undefined {
  const images = config.images
    .map(({ src, alt, href }) => ({
      src: detailsOf(texts)(src) ?? '',
      alt: texts.detail(alt),
      href: texts.detail(href),
    }))
    .filter(({ src }) => src !== '');
  return unlessNone(
    correct(
      'images',
      images,
      images.filter(({ src }) => !isBlank(src)),
    ),
  );
}

function linksOf({ config, texts, correct }: EventParts): GoJson | undefined {
  const links = config.links
    .map(({ href, text }) => ({ href: detailsOf(texts)(href) ?? '', text: texts.detail(text) }))
    .filter(({ href }) => href !== '');
  return unlessNone(
    correct(
      'links',
      links,
      links.filter(({ href }) => !isBlank(href)),
    ),
  );
}
