import { type GoJson, goJson } from '../../../base/encoding/go-json.ts';
import { commonPairs } from '../../../labels/common-pairs.ts';
import type { Notification } from '../../../notify/notifier.ts';
import { withinCharacters } from '../../payload/fits.ts';
import { groupKeyHash } from '../../payload/group-key-hash.ts';
import { plainTitle } from '../../payload/plain-title.ts';
import { statusOf } from '../../payload/status.ts';
import { type Texts, unlessItFails } from '../../templating.ts';
import { truncateRunes } from '../../payload/truncate.ts';
import { extendUrl } from '../../../http-client/url-parts.ts';
import type { OpsgenieConfig, OpsgenieResponder } from './schema.ts';

/**
 * In characters, and the number of tags. Source: OpsGenie's alert API documentation; Jira Service Management has the
 * same limits.
 */
const LIMITS = {
  message: 130,
  description: 15_000,
  source: 100,
  entity: 512,
  note: 25_000,
  details: 8000,
  tag: 50,
  tags: 20,
  action: 50,
  actions: 10,
};

export interface OpsgenieRequest {
  readonly method: 'POST' | 'PUT';
  readonly url: string;
  readonly body: string;
}

/**
 * The requests for a notification, in order: close the alert, or create it and optionally update it. With
 * `isCorrected`, the secondary fields are limited to what OpsGenie accepts too.
 */
export function opsgenieRequests(
  config: OpsgenieConfig,
  notification: Notification,
  texts: Texts,
  isCorrected = false,
): readonly OpsgenieRequest[] {
  const alias = groupKeyHash(notification);
  const ofAlias = (what: string): string =>
    extendUrl(config.apiUrl, `v2/alerts/${alias}/${what}`, { identifierType: 'alias' });
  const limit = (name: keyof typeof LIMITS): number => (isCorrected ? LIMITS[name] : Infinity);
  const source = truncateRunes(texts.detail(config.source, 'Alertmanager'), limit('source'));
  if (statusOf(notification) === 'resolved') {
    return [request('POST', ofAlias('close'), { source })];
  }
  const message = truncateRunes(
    texts.detail(config.message, plainTitle(notification)),
    LIMITS.message,
  );
  const fits = withinCharacters(LIMITS.description);
  const description = texts.message(config.description, fits) || undefined;
  const priority = texts.detail(config.priority);
  const alert = {
    alias,
    message,
    description,
    details: limitDetails(detailsOf(config, notification, texts), limit('details')),
    source,
    responders: respondersOf(config, texts),
    tags: parts(texts.detail(config.tags), limit('tags'), limit('tag')),
    note: truncateRunes(texts.detail(config.note), limit('note')) || undefined,
    priority: isCorrected ? validPriority(priority) : priority || undefined,
    entity: truncateRunes(texts.detail(config.entity), limit('entity')) || undefined,
    actions: parts(texts.detail(config.actions), limit('actions'), limit('action')),
  };
  const create = request('POST', extendUrl(config.apiUrl, 'v2/alerts'), alert);
  if (!config.updateAlerts) return [create];
  return [
    create,
    request('PUT', ofAlias('message'), { message: message || undefined }),
    request('PUT', ofAlias('description'), { description }),
  ];
}

function request(method: OpsgenieRequest['method'], url: string, body: GoJson): OpsgenieRequest {
  return { method, url, body: `${goJson(body)}\n` };
}

/** The common labels, overridden by the configured details. */
function detailsOf(
  config: OpsgenieConfig,
  { alerts }: Notification,
  texts: Texts,
): ReadonlyMap<string, string> {
  const { names, values } = commonPairs(alerts.map(({ alert }) => alert.labels));
  const details = new Map(names.map((name, i) => [name, values[i] ?? '']));
  for (const [name, value] of Object.entries(config.details)) {
    details.set(name, texts.detail(value));
  }
  return details;
}

function respondersOf(config: OpsgenieConfig, texts: Texts): GoJson | undefined {
  const responders = config.responders.flatMap((given) => {
    const rendered = unlessItFails(texts, () => renderedResponder(given, texts));
    if (rendered === undefined) return [];
    const { id, name, username, type } = rendered;
    // Templates over missing labels can render an empty responder.
    if (id === '' && name === '' && username === '' && type === '') return [];
    if (type === 'teams') {
      const teams = parts(name) ?? [];
      return teams.map((team) => printed({ id: '', name: team, username: '', type: 'team' }));
    }
    return [printed(rendered)];
  });
  return responders.length === 0 ? undefined : responders;
}

function renderedResponder(given: OpsgenieResponder, texts: Texts): OpsgenieResponder {
  return {
    id: texts.required(given.id),
    name: texts.required(given.name),
    username: texts.required(given.username),
    type: texts.required(given.type),
  };
}

function printed({ id, name, username, type }: OpsgenieResponder): GoJson {
  return { id: id || undefined, name: name || undefined, username: username || undefined, type };
}

/** Splits at commas, drops empty parts and applies OpsGenie's limits. Undefined if nothing is left. */
function parts(
  text: string,
  maxCount = Infinity,
  length = Infinity,
): readonly string[] | undefined {
  const all = text
    .trim()
    .split(',')
    .filter((part) => part !== '')
    .slice(0, maxCount);
  return all.length === 0 ? undefined : all.map((part) => truncateRunes(part, length));
}

/** `P1` to `P5`. Any other value yields undefined, which OpsGenie treats as P3. */
function validPriority(text: string): string | undefined {
  return /^P[1-5]$/.exec(text.trim().toUpperCase())?.[0];
}

/** Skips the details that would exceed the size limit, so that one long value does not displace the rest. */
function limitDetails(
  details: ReadonlyMap<string, string>,
  limit: number,
): ReadonlyMap<string, string> {
  let left = limit;
  const kept = new Map<string, string>();
  for (const [name, value] of details) {
    const size = name.length + value.length;
    if (size > left) continue;
    left -= size;
    kept.set(name, value);
  }
  return kept;
}
