import { type GoJson, goJson } from '../../../base/encoding/go-json.ts';
import { commonPairs } from '../../../labels/common-pairs.ts';
import type { Notification } from '../../../notify/notifier.ts';
import type { Correct } from '../../http/corrector.ts';
import { withinCharacters } from '../../payload/fits.ts';
import { groupKeyHash } from '../../payload/group-key-hash.ts';
import { plainTitle } from '../../payload/plain-title.ts';
import { statusOf } from '../../payload/status.ts';
import { unlessEmpty, unlessEssential, unlessNone } from '../../payload/unless-empty.ts';
import { isBlank, nonBlank, type Texts, unlessItFails } from '../../templating.ts';
import { truncateRunes } from '../../payload/truncate.ts';
import { extendUrl } from '../../../go/http-client/url-parts.ts';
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
 * The requests for a notification, in order: close the alert, or create it and optionally update it. The
 * essential message keeps the fields that routing rules can match.
 */
export function opsgenieRequests(
  config: OpsgenieConfig,
  notification: Notification,
  texts: Texts,
  correct: Correct,
): readonly OpsgenieRequest[] {
  const alias = groupKeyHash(notification);
  const ofAlias = (what: string): string =>
    extendUrl(config.apiUrl, `v2/alerts/${alias}/${what}`, { identifierType: 'alias' });
  const limited = (key: 'source' | 'note' | 'entity', text: string): string =>
    correct(key, text, truncateRunes(text, LIMITS[key]));
  const source = limited('source', texts.detail(config.source, 'Alertmanager'));
  if (statusOf(notification) === 'resolved') {
    return [request('POST', ofAlias('close'), { source })];
  }
  const title = nonBlank(texts, (each) => each.detail(config.message, plainTitle(notification)));
  const message = truncateRunes(title, LIMITS.message);
  const fits = withinCharacters(LIMITS.description);
  const description = texts.message(config.description, fits) || undefined;
  const priority = texts.detail(config.priority);
  const details = detailsOf(config, notification, texts);
  const responders = respondersOf(config, texts);
  const tags = texts.detail(config.tags);
  const actions = texts.detail(unlessEssential(texts, config.actions) ?? '');
  const alert = {
    alias,
    message,
    description,
    details: correct('details', details, limitDetails(details, LIMITS.details)),
    source,
    responders: unlessNone(
      correct('responders', responders, responders.filter(isValid)).map(printed),
    ),
    tags: correct('tags', parts(tags), parts(tags, LIMITS.tags, LIMITS.tag)),
    note: unlessEmpty(limited('note', texts.detail(unlessEssential(texts, config.note) ?? ''))),
    priority: correct('priority', unlessEmpty(priority), validPriority(priority)),
    entity: unlessEmpty(limited('entity', texts.detail(config.entity))),
    actions: correct('actions', parts(actions), parts(actions, LIMITS.actions, LIMITS.action)),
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

function respondersOf(config: OpsgenieConfig, texts: Texts): readonly OpsgenieResponder[] {
  return config.responders.flatMap((given) => {
    const rendered = unlessItFails(texts, () => renderedResponder(given, texts));
    if (rendered === undefined) return [];
    const { id, name, username, type } = rendered;
    // Templates over missing labels can render an empty responder.
    if (id === '' && name === '' && username === '' && type === '') return [];
    if (type === 'teams') {
      const teams = parts(name) ?? [];
      return teams.map((team) => ({ id: '', name: team, username: '', type: 'team' }));
    }
    return [rendered];
  });
}

/** Source: "Create alert" in OpsGenie's documentation. */
function isValid({ id, name, username, type }: OpsgenieResponder): boolean {
  return /^(?:team|user|escalation|schedule)$/i.test(type) && !isBlank(id + name + username);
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
