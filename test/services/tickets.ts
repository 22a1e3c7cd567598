import {
  charactersIn,
  json,
  jsonObject,
  plain,
  posting,
  type Service,
  type ServiceResponse,
  type Shown,
  textOf,
} from './service.ts';

type Reply = Readonly<Record<string, unknown>>;

/** The indexing delay of Jira Cloud's search. */
const SEARCH_LAG_MS = 60_000;

interface Issue extends Shown {
  readonly id: number;
  readonly labels: readonly string[];
  readonly createdAtMs: number;
}

/**
 * Jira Cloud. Source: its REST API documentation ("Create issue": 255-character summaries without line breaks, labels
 * without spaces; "Search for issues using JQL enhanced search": new issues are indexed late unless listed in
 * `reconcileIssues`).
 */
export function jiraCloud(nowMs: () => number): Service {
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
      const fields = (request?.['fields'] ?? {}) as Reply;
      const summary = textOf(fields, 'summary');
      const labels = (fields['labels'] ?? []) as readonly string[];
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

/**
 * Amazon SNS topics. Source: the `Publish` API reference and quotas: 262,144 bytes including attribute names, types and
 * values; subjects under 100 characters without control characters; no empty attributes. FIFO topics accept but drop a
 * message whose deduplication ID was seen within five minutes.
 */
export function sns(nowMs: () => number): Service {
  const seen = new Map<string, number>();
  const errorResponse = (message: string): ServiceResponse =>
    plain(
      400,
      `<ErrorResponse><Error><Code>InvalidParameter</Code><Message>${message}</Message></Error></ErrorResponse>`,
    );
  return posting(({ body }, show) => {
    const form = new URLSearchParams(body);
    const get = (name: string): string => form.get(name) ?? '';
    const attributes = [...form].filter(([name]) => name.startsWith('MessageAttributes.'));
    if (attributes.some(([, value]) => value === ''))
      return errorResponse('message attribute value must not be empty');
    const subject = form.get('Subject');
    if (
      subject !== null &&
      (subject === '' || charactersIn(subject) >= 100 || /\p{Cc}/u.test(subject))
    ) {
      return errorResponse('Subject');
    }
    const size = [get('Message'), ...attributes.map(([, value]) => value)].join('');
    if (get('Message') === '' || Buffer.byteLength(size) > 262_144)
      return errorResponse('Message too long');
    if (get('TopicArn').endsWith('.fifo')) {
      const id = get('MessageDeduplicationId');
      const last = seen.get(id) ?? -Infinity;
      if (id === '' || get('MessageGroupId') === '') return errorResponse('MessageGroupId');
      if (nowMs() - last < 300_000) return plain(200, '<PublishResponse/>');
      seen.set(id, nowMs());
    }
    show({ destination: get('TopicArn'), text: `${subject ?? ''}\n${get('Message')}` });
    return plain(
      200,
      '<PublishResponse><PublishResult><MessageId>1</MessageId></PublishResult></PublishResponse>',
    );
  });
}
