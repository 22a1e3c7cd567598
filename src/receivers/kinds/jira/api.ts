import { MINUTE_MS } from '../../../base/duration.ts';
import { goJson } from '../../../base/encoding/go-json.ts';
import type { JiraConfig } from './schema.ts';

/** Appends `path` to the API URL. */
export function apiUrl({ apiUrl: base }: Pick<JiraConfig, 'apiUrl'>, path: string): string {
  const url = new URL(base);
  url.pathname = `${url.pathname.replace(/\/+$/, '')}/${path}`;
  return url.href;
}

/** Whether descriptions use the Atlassian Document Format, as in API version 3. */
export function usesRichText({ apiUrl: base }: Pick<JiraConfig, 'apiUrl'>): boolean {
  return new URL(base).pathname.replace(/\/+$/, '').endsWith('/3');
}

/** Jira Cloud has only the version 3 search endpoint, Data Center only the legacy one. `auto` decides by host name. */
export function searchUrl(config: Pick<JiraConfig, 'apiUrl' | 'apiType'>): string {
  if (!isCloud(config)) return apiUrl(config, 'search');
  return apiUrl(config, 'search/jql').replace('/rest/api/2/', '/rest/api/3/');
}

function isCloud({ apiType, apiUrl: base }: Pick<JiraConfig, 'apiUrl' | 'apiType'>): boolean {
  return (
    apiType === 'cloud' || (apiType === 'auto' && new URL(base).host.endsWith('atlassian.net'))
  );
}

export interface Search {
  readonly project: string;
  readonly label: string;
  readonly isFiring: boolean;
  /** The issue last created for the group. Jira Cloud indexes new issues minutes late unless the search names them. */
  readonly createdId: string | undefined;
}

/** Searches for the group's open issue or, while firing, one that can be reopened. */
export function searchBody(
  config: JiraConfig,
  { project, label, isFiring, createdId }: Search,
): string {
  const { reopenDurationMs, reopenTransition, wontFixResolution } = config;
  const minutes = Math.trunc(reopenDurationMs / MINUTE_MS);
  const conditions = [
    // `!=` alone would exclude issues without a resolution.
    ...(wontFixResolution === ''
      ? []
      : [`(resolution is EMPTY or resolution != ${quoted(wontFixResolution)})`]),
    isFiring && reopenTransition !== '' && minutes > 0
      ? `(resolutiondate is EMPTY OR resolutiondate >= -${minutes}m)`
      : 'statusCategory != Done',
    `project=${quoted(project)}`,
    `labels=${quoted(label)} order by status ASC,resolutiondate DESC`,
  ];
  const reconciled = createdId !== undefined && isCloud(config) ? [Number(createdId)] : undefined;
  const search = {
    fields: ['status'],
    jql: conditions.join(' and '),
    maxResults: 2,
    reconcileIssues: reconciled,
  };
  return `${goJson(search)}\n`;
}

/** Quotes a JQL string. */
function quoted(text: string): string {
  return JSON.stringify(text);
}
