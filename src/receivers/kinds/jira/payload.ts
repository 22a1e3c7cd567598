import { type GoJson, goJson, RawJson } from '../../../base/encoding/go-json.ts';
import { compareBytewise } from '../../../base/compare.ts';
import type { Notification } from '../../../notify/notifier.ts';
import { withinCharacters } from '../../payload/fits.ts';
import { groupKeyHash } from '../../payload/group-key-hash.ts';
import { oneLine } from '../../payload/one-line.ts';
import { plainTitle } from '../../payload/plain-title.ts';
import { type ReadYaml, renderData } from '../../payload/rendered-data.ts';
import type { Texts } from '../../templating.ts';
import { truncateRunes } from '../../payload/truncate.ts';
import { usesRichText } from './api.ts';
import type { JiraConfig } from './schema.ts';

/** In characters. Source: Jira's field limits. */
const LIMITS = { summary: 255, description: 32_767, label: 255 };

/** The rendered fields of an issue. */
export interface JiraIssue {
  readonly project: string;
  /** The fields for creating an issue and for updating one. */
  readonly created: Fields;
  readonly updated: Fields;
}

type Fields = ReadonlyMap<string, GoJson>;

/** The label that identifies a group's issue. */
export function groupLabel(notification: Notification): string {
  return `ALERT{${groupKeyHash(notification)}}`;
}

export function jiraIssue(
  config: JiraConfig,
  notification: Notification,
  texts: Texts,
  readYaml: ReadYaml,
): JiraIssue {
  const project = texts.required(config.project);
  const title = texts.detail(config.summary.template, plainTitle(notification));
  const summary = truncateRunes(oneLine(title), LIMITS.summary);
  const description = descriptionOf(config, texts);
  const common: Fields = new Map([
    ['issuetype', named(texts.required(config.issueType))],
    ['labels', labelsOf(config, notification, texts)],
    ['project', { key: project }],
  ]);
  const priority = texts.detail(config.priority);
  const value = (template: string): string => texts.detail(template);
  const custom: Fields = new Map(
    Object.entries(config.fields).map(([name, configured]) => {
      return [name, renderData(configured, { key: value, value, readYaml })] as const;
    }),
  );
  const withTexts = (hasSummary: boolean, hasDescription: boolean): Fields =>
    new Map([
      ...common,
      ...present('summary', hasSummary ? summary : undefined),
      ...present('description', hasDescription ? description : undefined),
      ...present('priority', priority === '' ? undefined : named(priority)),
      // Dedicated settings override `fields`.
      ...custom,
    ]);
  return {
    project,
    created: withTexts(true, true),
    updated: withTexts(config.summary.enableUpdate, config.description.enableUpdate),
  };
}

function present(name: string, value: GoJson | undefined): readonly (readonly [string, GoJson])[] {
  return value === undefined ? [] : [[name, value]];
}

function named(name: string): GoJson {
  return { name: name || undefined };
}

function labelsOf(config: JiraConfig, notification: Notification, texts: Texts): GoJson {
  // Jira rejects the whole issue if a label contains a space.
  const labels = config.labels
    .map((label) => texts.detail(label).trim().replace(/\s+/g, '_').slice(0, LIMITS.label))
    .filter((label) => label !== '');
  return [...labels, groupLabel(notification)].sort(compareBytewise);
}

/** Text, or an Atlassian document for API version 3; undefined if empty. */
function descriptionOf(config: JiraConfig, texts: Texts): GoJson | undefined {
  const fits = withinCharacters(LIMITS.description);
  const text = texts.message(config.description.template, fits);
  if (!usesRichText(config)) return text || undefined;
  const document = text.trim();
  if (document === '') return undefined;
  return isJson(document) ? new RawJson(document) : paragraph(document);
}

/** Wraps plain text in a document. Alertmanager fails the notification instead. */
function paragraph(text: string): GoJson {
  const content = [{ type: 'text', text }];
  return { version: 1, type: 'doc', content: [{ type: 'paragraph', content }] };
}

function isJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

/** The request body for creating or updating an issue. */
export function issueBody(fields: Fields): string {
  return `${goJson({ fields })}\n`;
}
