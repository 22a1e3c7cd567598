import {
  charactersIn,
  json,
  type JsonObject,
  jsonObject,
  objectOf,
  objectsOf,
  plain,
  type Service,
  type ServiceResponse,
  type Shown,
  textOf,
} from '../../../testing/service.ts';
import type { ServiceSetup } from '../../../testing/service-setup.ts';

/** The indexing delay of Jira Cloud's search. */
const SEARCH_LAG_MS = 60_000;

const PRIORITIES = ['Highest', 'High', 'Medium', 'Low', 'Lowest'];

interface Issue extends Shown {
  readonly id: number;
  readonly labels: readonly string[];
  readonly createdAtMs: number;
}

/**
 * Jira Cloud. Source: its REST API documentation ("Create issue": 255-character summaries without line breaks, labels
 * without spaces; "Search for issues using JQL enhanced search": new issues are indexed late unless listed in
 * `reconcileIssues`), and the schema of the Atlassian Document Format, in which a text node is not empty. That the limit of
 * a description counts its JSON is from users' reports.
 */
function jiraCloud(nowMs: () => number): Service {
  const issues: Issue[] = [];
  const wrong = (errors: object): ServiceResponse => json(400, { errorMessages: [], errors });
  return {
    shown: issues,
    respond: ({ method, url, body }) => {
      const request = jsonObject(body);
      if (url.pathname.endsWith('/search/jql')) {
        const label = /labels="([^"]+)"/.exec(textOf(request, 'jql'))?.[1] ?? '';
        const known = (request?.['reconcileIssues'] ?? []) as readonly number[];
        const found = issues.filter(
          ({ id, labels, createdAtMs }) =>
            labels.includes(label) && (known.includes(id) || nowMs() - createdAtMs > SEARCH_LAG_MS),
        );
        const status = { statusCategory: { key: 'new' } };
        return json(200, {
          issues: found.map(({ id }) => ({ id: `${id}`, key: `OPS-${id}`, fields: { status } })),
        });
      }
      const fields = (request?.['fields'] ?? {}) as JsonObject;
      const summary = textOf(fields, 'summary');
      const labels = (fields['labels'] ?? []) as readonly string[];
      if ('summary' in fields && summary.trim() === '')
        return wrong({ summary: 'You must specify a summary of the issue.' });
      if (
        'priority' in fields &&
        !PRIORITIES.includes(textOf(objectOf(fields, 'priority'), 'name'))
      )
        return wrong({ priority: 'Specify the Priority (id or name) in the string format' });
      if (objectsOf(fields, 'components').some((each) => textOf(each, 'name').trim() === ''))
        return wrong({ components: 'Component name is not valid' });
      const { description } = fields;
      if (url.pathname.includes('/api/3/') && description !== undefined) {
        const document = JSON.stringify(description);
        if (document.length > 32_767)
          return json(400, { errorMessages: ['CONTENT_LIMIT_EXCEEDED'] });
        if (
          textOf(objectOf(fields, 'description'), 'type') !== 'doc' ||
          document.includes('"text":""')
        )
          return json(400, { errorMessages: ['INVALID_INPUT'] });
      }
      if (/[\r\n]/.test(summary))
        return wrong({ summary: 'The summary is invalid because it contains newline characters.' });
      if (charactersIn(summary) > 255)
        return wrong({ summary: 'Summary must be less than 255 characters.' });
      if (labels.some((label) => /\s/.test(label)))
        return wrong({ labels: 'The label contains spaces which is invalid.' });
      const text = `${summary}\n${JSON.stringify(fields['description'] ?? '')}`;
      if (textOf(fields, 'description').length > 32_767)
        return wrong({ description: 'The entered text is too long.' });
      const changed = issues.findIndex(({ destination }) =>
        url.pathname.endsWith(`/${destination}`),
      );
      const known = issues[changed];
      if (method === 'PUT') {
        if (known === undefined) return json(404, { errorMessages: ['Issue does not exist'] });
        issues[changed] = { ...known, text };
        return plain(204, '');
      }
      const id = issues.length + 1;
      issues.push({ id, labels, createdAtMs: nowMs(), destination: `OPS-${id}`, text });
      return json(201, { id: `${id}`, key: `OPS-${id}` });
    },
  };
}

export const setups: readonly ServiceSetup[] = [
  {
    name: 'a project in the cloud',
    item: {
      api_url: 'https://jira.atlassian.net/rest/api/2',
      project: 'OPS',
      issue_type: 'Bug',
      labels: ['{{ .CommonLabels.team }}', 'on call'],
      summary: '{{ template "jira.default.summary" . }}\n{{ .CommonAnnotations.summary }}',
    },
    service: jiraCloud,
    isOneForGroup: true,
  },
];
