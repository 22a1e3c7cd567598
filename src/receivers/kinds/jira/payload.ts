import { type GoJson, goJson, RawJson } from '../../../base/encoding/go-json.ts';
import { compareBytewise } from '../../../base/compare.ts';
import { objectsAt, parsedObject } from '../../../go/http-client/reply.ts';
import type { Notification } from '../../../notify/notifier.ts';
import type { Correct } from '../../http/corrector.ts';
import { withinCharacters } from '../../payload/fits.ts';
import { groupKeyHash } from '../../payload/group-key-hash.ts';
import { oneLine } from '../../payload/one-line.ts';
import { plainTitle } from '../../payload/plain-title.ts';
import { type ReadYaml, renderData } from '../../payload/rendered-data.ts';
import { detailsOf } from '../../payload/unless-empty.ts';
import { isBlank, nonBlank, type Texts } from '../../templating.ts';
import { truncateRunes } from '../../payload/truncate.ts';
import { hasActions } from '../../texts/template-texts.ts';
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
  { readYaml, correct }: { readonly readYaml: ReadYaml; readonly correct: Correct },
): JiraIssue {
  const project = texts.required(config.project);
  const title = nonBlank(texts, (each) =>
    each.detail(config.summary.template, plainTitle(notification)),
  );
  const summary = truncateRunes(oneLine(title), LIMITS.summary);
  const description = descriptionOf(config, texts);
  const common: Fields = new Map([
    ['issuetype', named(texts.required(config.issueType))],
    ['labels', labelsOf(config, notification, texts)],
    ['project', { key: project }],
  ]);
  const requested = detailsOf(texts)(config.priority) ?? '';
  const priority = correct('priority', requested, requested.trim());
  const custom = customFields(config, texts, readYaml, correct);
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

/**
 * Jira rejects most fields with a blank value. The essential message keeps only the fields without templates, which a
 * project may require, and `security`, which limits who can see the issue.
 */
function customFields(
  config: JiraConfig,
  texts: Texts,
  readYaml: ReadYaml,
  correct: Correct,
): Fields {
  const entries = Object.entries(config.fields).flatMap(([name, configured]) => {
    const outputs: string[] = [];
    const value = (template: string): string => {
      const text = texts.detail(template);
      if (hasActions(template)) outputs.push(text);
      return text;
    };
    const rendered = renderData(configured, { key: value, value, readYaml });
    const isOptional = name !== 'security' && outputs.length > 0;
    const isSuspect = isOptional && (texts.isEssential === true || outputs.some(isBlank));
    return correct(`fields.${name}`, true, !isSuspect) ? [[name, rendered] as const] : [];
  });
  return new Map(entries);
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
  const { template } = config.description;
  const fits = withinCharacters(LIMITS.description);
  if (!usesRichText(config)) return texts.message(template, fits) || undefined;
  // The limit counts the serialized document.
  const text = texts.message(template, (each) => fits(JSON.stringify(documentOf(each)))).trim();
  if (text === '') return undefined;
  return parsedObject(text) === undefined ? (documentOf(text) as GoJson) : new RawJson(text);
}

/**
 * The template's document, or else one with its text, where Alertmanager fails the notification. The line that counts
 * omitted alerts follows the template's output, so it becomes the document's last paragraph.
 */
function documentOf(output: string): object {
  const text = output.trim();
  const whole = parsedObject(text);
  if (whole !== undefined) return whole;
  const lastLine = text.lastIndexOf('\n');
  const document = lastLine < 0 ? undefined : parsedObject(text.slice(0, lastLine));
  if (document === undefined) return { version: 1, type: 'doc', content: [paragraph(text)] };
  const content = [...objectsAt(document, 'content'), paragraph(text.slice(lastLine + 1))];
  return { ...document, content };
}

function paragraph(text: string): GoJson {
  return { type: 'paragraph', content: [{ type: 'text', text }] };
}

/** The request body for creating or updating an issue. */
export function issueBody(fields: Fields): string {
  return `${goJson({ fields })}\n`;
}
