import { formatPromDuration } from '../../../base/duration.ts';
import { promDuration, url } from '../../../base/schema/formats.ts';
import { Scalar } from '../../../base/schema/scalar.ts';
import {
  anything,
  bool,
  list,
  map,
  object,
  optional,
  fromNode,
  readWith,
  text,
} from '../../../base/schema/schema.ts';
import type { Schema } from '../../../base/schema/schema.ts';
import { withType } from '../../../base/schema/value-type.ts';
import { hasAny, kindSchema, type ResolvedConfig } from '../../kind-schema.ts';
import { sortedKeys } from '../../sorted-keys.ts';

export type JiraConfig = ResolvedConfig<typeof jiraSchema>;

/** A field that is set on creation and, unless disabled, on every update. */
interface JiraField {
  readonly template: string;
  readonly enableUpdate: boolean;
}

interface GivenField {
  readonly template: string | undefined;
  readonly enable_update: boolean | undefined;
}

/** Either a template, or a template with `enable_update`. */
const field = (): Schema<string | GivenField | undefined> => {
  const full = object({ template: text(), enable_update: optional(bool()) });
  const parser = fromNode((node, report) =>
    node instanceof Scalar ? node.text : readWith(full, node, report),
  );
  return withType({ kind: 'union', options: [text(), full] }, parser);
};

function fieldOf(given: string | GivenField | undefined, defaultTemplate: string): JiraField {
  if (typeof given === 'string') return { template: given, enableUpdate: true };
  return {
    template: given?.template ?? defaultTemplate,
    enableUpdate: given?.enable_update ?? true,
  };
}

/** Alertmanager always prints the long form. */
function printedField(given: string | GivenField | undefined, defaultTemplate: string): object {
  if (typeof given === 'string') return { template: given };
  return { template: given?.template ?? defaultTemplate, enable_update: given?.enable_update };
}

const API_TYPES = ['auto', 'cloud', 'datacenter'] as const;
const SUMMARY = '{{ template "jira.default.summary" . }}';
const DESCRIPTION = '{{ template "jira.default.description" . }}';

export const jiraSchema = kindSchema({
  sendResolved: true,
  shape: () => ({
    api_url: url(),
    api_type: text(),
    project: text(),
    summary: field(),
    description: field(),
    labels: list(text()),
    priority: text(),
    issue_type: text(),
    reopen_transition: text(),
    resolve_transition: text(),
    wont_fix_resolution: text(),
    reopen_duration: promDuration(),
    fields: map(anything()),
  }),
  defaults: {
    api_type: 'auto',
    priority: '{{ template "jira.default.priority" . }}',
  },
  check: (given, report) => {
    if (!hasAny(given, 'project')) report('missing project in jira_config');
    if (!hasAny(given, 'issue_type')) report('missing issue_type in jira_config');
    if (!API_TYPES.some((type) => type === (given.api_type ?? 'auto'))) {
      const message = 'unknown api_type on jira_config, must be auto, cloud or datacenter';
      report(message, { path: ['api_type'] });
    }
  },
  inherit: { api_url: 'jira_api_url' },
  required: { api_url: 'no global Jira Cloud URL set' },
  print: (settings) => ({
    summary: printedField(settings.summary, SUMMARY),
    description: printedField(settings.description, DESCRIPTION),
    reopen_duration: settings.reopen_duration ? formatPromDuration(settings.reopen_duration) : '',
    fields: sortedKeys(settings.fields),
  }),
  resolve: ({ http, apiUrl, apiType, project, issueType, ...rest }, { own }) => ({
    // COMPAT(0.14.0): the key order of its site digest.
    http,
    apiUrl,
    apiType: API_TYPES.find((type) => type === apiType) ?? 'auto',
    project,
    issueType,
    ...rest,
    summary: fieldOf(own.summary, SUMMARY),
    description: fieldOf(own.description, DESCRIPTION),
  }),
});
