import { afterAll, beforeAll, expect, it, jest } from '@jest/globals';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as z from 'zod';
import type { AcknowledgementView } from '../../src/contract/acknowledgements.ts';
import type { AlertsResponse } from '../../src/contract/alerts.ts';
import type { HistoryResponse } from '../../src/contract/history.ts';
import type { JsonSchema, OpenApiDocument } from '../../src/api/ext/openapi/openapi-document.ts';
import { eventually } from '../support/eventually.ts';
import { httpRequest, getJson, postJson } from '../support/http.ts';
import { type Server, startServer, tocsinProgram } from '../support/servers.ts';
import { WebhookSink } from '../support/webhook-sink.ts';

jest.setTimeout(60_000);

const cleanup = new AsyncDisposableStack();
const called = new Set<string>();
let server: Server;
let document: OpenApiDocument;

beforeAll(async () => {
  const sink = await WebhookSink.start();
  cleanup.defer(() => sink.close());
  const directory = await mkdtemp(join(tmpdir(), 'tocsin-test-'));
  cleanup.defer(() => rm(directory, { recursive: true, force: true }));
  const extensions = join(directory, 'tocsin.yml');
  await writeFile(
    extensions,
    `
sources: [{ name: grafana, kind: grafana }]
schedules: [{ name: db, location: UTC, substitutes: [bob], page_labels: { team: db }, rotations: [{ start: '2020-01-06T09:00', members: [hook] }] }]
`,
  );
  server = await startServer({
    program: tocsinProgram(),
    config: `
route:
  receiver: hook
  group_by: [team]
  group_wait: 10ms
  routes: [{ matchers: ['team="db"'] }]
inhibit_rules: [{ source_matchers: ['alertname="Down"'], target_matchers: ['alertname="Slow"'] }]
receivers: [{ name: hook, webhook_configs: [{ url: '${sink.url()}' }] }]
`,
    flags: [`--config.extensions=${extensions}`],
  });
  cleanup.defer(() => server.stop());
  document = (await getJson(`${server.url}/api/ext/v1/openapi.json`)) as OpenApiDocument;
});

afterAll(() => cleanup.disposeAsync());

/** Compiles a schema of the served document. Unlike the document, it rejects undocumented fields. */
function compile(schema: JsonSchema): z.ZodType {
  const text = JSON.stringify({ ...schema, $defs: document.components.schemas }).replaceAll(
    '#/components/schemas/',
    '#/$defs/',
  );
  const strict = (_key: string, value: JsonSchema | null): unknown =>
    value?.type === 'object' ? { additionalProperties: false, ...value } : value;
  return z.fromJSONSchema(JSON.parse(text, strict) as JsonSchema);
}

/** Sends a request, and validates its body and the response against the document. `target` fills in the path. */
async function call<T>(
  route: string,
  status: number,
  { target, body }: { target?: string; body?: object } = {},
): Promise<T> {
  const [method = '', path = ''] = route.split(' ');
  const operation = document.paths[path]?.[method.toLowerCase()];
  called.add(route);
  const response = await httpRequest(`${server.url}/api/ext/v1${target ?? path}`, {
    method,
    ...(body && { headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) }),
  });
  const documented = operation?.responses[status === 400 ? 'default' : status];
  expect([route, response.status, documented !== undefined]).toEqual([route, status, true]);
  const requestSchema = operation?.requestBody?.content['application/json']?.schema;
  if (requestSchema !== undefined)
    expect([route, compile(requestSchema).safeParse(body).success]).toEqual([
      route,
      status !== 400,
    ]);
  const value: unknown = response.text === '' ? undefined : JSON.parse(response.text);
  const schema = documented?.content?.['application/json'].schema;
  const { error } = (schema === undefined ? z.undefined() : compile(schema)).safeParse(value);
  expect([route, error?.issues]).toEqual([route, undefined]);
  return value as T;
}

it('documents the responses of every operation', async () => {
  const alerts = ['Down', 'Slow', '磁盘已满'].map((alertname) => ({
    labels: { alertname, team: 'db', severity: 'critical', constructor: 'kept' },
    annotations: { summary: '数据库 is unhealthy' },
  }));
  await postJson(`${server.url}/api/v2/alerts`, alerts);
  const hasFlushed = async (): Promise<boolean> =>
    (await call<HistoryResponse>('GET /history', 200)).flushes.length > 0;
  await eventually(hasFlushed, 'a flush', 60_000);
  const named = {
    target: '/silences/named/disk',
    body: { matchers: ['alertname="磁盘已满"'], comment: 'known' },
  };
  const planned = await call<{ next: { id: string }[] }>('PUT /silences/named/{name}', 200, named);
  const silenceId = planned.next[0]?.id ?? '';
  const [group] = (
    await call<AlertsResponse>('GET /alerts', 200, { target: '/alerts?sort=severity' })
  ).page;
  const acknowledgement = await call<AcknowledgementView>('POST /acknowledgements', 201, {
    body: { group: group?.id, by: 'ada' },
  });
  for (const { fingerprint } of group?.alerts ?? []) {
    await call('GET /alerts/{fingerprint}', 200, { target: `/alerts/${fingerprint}` });
    await call('GET /alerts/{fingerprint}/timeline', 200, {
      target: `/alerts/${fingerprint}/timeline`,
    });
    await call('GET /explain', 200, { target: `/explain?fingerprint=${fingerprint}` });
  }
  const labels = { constructor: 'kept' };
  expect(await call('POST /explain', 200, { body: { labels } })).toMatchObject({
    labels,
    candidates: { alerts: 3 },
  });
  await call('GET /history/review', 200);
  await call('GET /history/firings', 200);
  await call('GET /alerts/group', 200, { target: `/alerts/group?id=${group?.id}` });
  await call('GET /groups/{id}', 200, { target: `/groups/${group?.id}` });
  await call('GET /labels/values', 200, { target: '/labels/values?search=d' });
  await call('GET /matchers', 200, { target: '/matchers?text=a%3Db' });
  await call('GET /silences/{id}', 200, { target: `/silences/${silenceId}` });
  await call('POST /silences/preview', 200, {
    body: { matchers: [{ name: 'team', operator: '=', value: 'db' }], seen: { state: ['active'] } },
  });
  await call('POST /receivers/{name}/test', 200, { target: '/receivers/hook/test' });
  await call('GET /receivers/calls/{id}', 200, { target: '/receivers/calls/0' });
  for (const method of ['POST', 'PUT'])
    await call(`${method} /sources/{name}`, 200, {
      target: '/sources/grafana',
      body: { alerts: [{ status: 'firing', labels: { alertname: method } }] },
    });
  const inHours = (hours: number): string => new Date(Date.now() + hours * 3_600_000).toISOString();
  const change = async (route: string, target: string, body: object): Promise<void> => {
    await call(`POST ${route}/preview`, 200, { target: `${target}/preview`, body });
    await call(`PUT ${route}`, 200, { target, body });
  };
  const override = { target: '/schedules/db/overrides/cover' };
  await change('/schedules/{name}/overrides/{id}', override.target, {
    member: 'bob',
    endsAt: inHours(1),
  });
  await change('/schedules/{name}/swaps/{id}', '/schedules/db/swaps/swap', {
    first: { member: 'bob', endsAt: inHours(0.5) },
    second: { member: 'hook', startsAt: inHours(2), endsAt: inHours(3) },
  });
  await change('/absences/{id}', '/absences/ill', { person: 'hook', endsAt: inHours(5) });
  const cancel = { target: '/schedules/db/changes/swap' };
  await call('GET /schedules/{name}/changes/{id}/cancellation', 200, {
    target: `${cancel.target}/cancellation`,
  });
  await call('DELETE /schedules/{name}/changes/{id}', 200, cancel);
  await call('GET /schedules/{name}/feeds', 200, { target: '/schedules/db/feeds' });
  await call('GET /schedules/{name}/pages/preview', 200, { target: '/schedules/db/pages/preview' });
  await call('GET /schedules', 200);
  await call('GET /on-call-report', 200);
  await call('GET /schedules/{name}/shifts', 200, { target: '/schedules/db/shifts' });
  await call('DELETE /schedules/{name}/overrides/{id}', 204, override);
  for (const [path, { get }] of Object.entries(document.paths))
    if (get !== undefined && !called.has(`GET ${path}`)) await call(`GET ${path}`, 200);
  await call('POST /silences', 200, { body: { key: 'a', id: silenceId, comment: 'edited' } });
  await call('POST /silences/expire/preview', 200, { body: { ids: [silenceId] } });
  await call('POST /silences/expire', 200, { body: { ids: [silenceId, 'unknown'] } });
  await call('DELETE /silences/named/{name}', 204, { target: named.target });
  await call('POST /acknowledgements/preview', 200, { body: { remove: acknowledgement.id } });
  await call('POST /acknowledgements/{id}/updates', 200, {
    target: `/acknowledgements/${acknowledgement.id}/updates`,
    body: { by: 'bob', takeOver: true, forMs: 86_400_000, comment: 'night shift' },
  });
  await call('DELETE /acknowledgements/{id}/alerts/{fingerprint}', 404, {
    target: `/acknowledgements/${acknowledgement.id}/alerts/0000000000000000`,
  });
  await call('DELETE /acknowledgements/{id}', 204, {
    target: `/acknowledgements/${acknowledgement.id}`,
  });
  await call('DELETE /expected-alerts/{name}', 404, { target: '/expected-alerts/unknown' });
  await call('DELETE /expected-alerts/{name}', 400, { target: '/expected-alerts/a?label=cluster' });
  await call('POST /alerts/{fingerprint}/resolve', 409, {
    target: `/alerts/${group?.alerts[0]?.fingerprint}/resolve`,
    body: { by: 'ada' },
  });
  const escalated = { alerts: [group?.alerts[0]?.fingerprint] };
  await call('GET /escalations/targets', 200);
  await call('POST /escalations/preview', 200, { body: escalated });
  await call('POST /escalations', 409, { body: { ...escalated, preview: '', by: 'ada' } });
  await call('POST /schedules/{name}/pages', 200, {
    target: '/schedules/db/pages',
    body: { id: 'a', message: 'Checkout is down', by: 'ada' },
  });
  await call('GET /audit', 200);

  const operations = Object.entries(document.paths).flatMap(([path, methods]) =>
    Object.keys(methods).map((method) => `${method.toUpperCase()} ${path}`),
  );
  expect(called).toEqual(new Set(operations));
});

it.each<[string, { target?: string; body?: object }, string]>([
  ['GET /alerts', { target: '/alerts?limit=-1' }, 'invalid limit: expected a non-negative integer'],
  [
    'GET /alerts',
    { target: '/alerts?sort=oldest' },
    'invalid sort: expected one of severity, newest',
  ],
  ['GET /alerts/group', {}, 'invalid id: expected a group ID'],
  ['POST /silences/expire', { body: { ids: [] } }, 'invalid ids: expected at least 1 item'],
  ['POST /silences/expire', { body: [] }, 'invalid body: expected an object'],
])('%s names the invalid input in %j', async (route, request, message) => {
  expect(await call(route, 400, request)).toEqual({ code: 400, message });
});
