import { afterEach, beforeEach, expect, it, jest } from '@jest/globals';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { AcknowledgementView } from '../../src/contract/acknowledgements.ts';
import type { AlertsResponse } from '../../src/contract/alerts.ts';
import type { ErrorResponse } from '../../src/contract/common.ts';
import type { ExplainResponse } from '../../src/contract/explain.ts';
import { type CliResult, runTestCli } from '../../src/cli/testing/run-cli.ts';
import { eventually } from '../support/eventually.ts';
import { httpRequest, getJson, postJson } from '../support/http.ts';
import { type Server, startServer, tocsinProgram } from '../support/servers.ts';
import { WebhookSink } from '../support/webhook-sink.ts';

jest.setTimeout(60_000);

let sink: WebhookSink;
let storage: string;
let server: Server;

beforeEach(async () => {
  sink = await WebhookSink.start();
  storage = await mkdtemp(join(tmpdir(), 'tocsin-test-'));
  server = await start();
});
afterEach(async () => {
  await server.stop();
  await sink.close();
  await rm(storage, { recursive: true, force: true });
});

const start = (): Promise<Server> =>
  startServer({
    program: tocsinProgram(),
    storage,
    config: `
route: { receiver: hook, group_by: [team], group_wait: 100ms, group_interval: 500ms, repeat_interval: 1s }
receivers: [{ name: hook, webhook_configs: [{ url: '${sink.url()}' }] }]
`,
  });

async function fire(...names: string[]): Promise<void> {
  const alerts = names.map((alertname) => ({ labels: { alertname, team: 'db' } }));
  await postJson(`${server.url}/api/v2/alerts`, alerts);
}

/** The notifications so far, such as `first notification A`. */
const notified = (): string[] =>
  sink.deliveries.map(({ payload }) =>
    payload.alerts.map(({ labels }) => labels['alertname']).join(' '),
  );

function run(command: 'ack' | 'acks' | 'explain', ...args: string[]): Promise<CliResult> {
  return runTestCli([command, `--alertmanager.url=${server.url}`, ...args], { fetch });
}

/** The number of notifications after waiting for further flushes. */
async function countAfter(flushes: number): Promise<number> {
  const from = Date.now();
  const flushesBy = async (): Promise<number> => {
    const { flushes: all } = (await getJson(`${server.url}/api/ext/v1/history`)) as {
      flushes: readonly { readonly at: string; readonly repeats?: number; repeatedAt?: string }[];
    };
    const last = Math.max(...all.map(({ at, repeatedAt = at }) => Date.parse(repeatedAt)));
    return (last - from) / 500;
  };
  await eventually(async () => (await flushesBy()) >= flushes, `${flushes} flushes`, 60_000);
  return sink.deliveries.length;
}

it('an acknowledgement stops repeats until it ends, survives a restart, and lets new alerts notify', async () => {
  await fire('A');
  await sink.waitUntil((all) => all.length >= 2, 10_000);
  const made = await run('ack', '--by=ann', '--comment=on it', 'alertname=A');
  expect(made).toMatchObject({ code: 0, err: '' });
  expect(made.out).toMatch(/^Acknowledged 1 alert until \S+: A\n/);
  const before = await countAfter(1);
  expect(await countAfter(4)).toBe(before);

  await server.stop();
  server = await start();
  await fire('A');
  expect(await countAfter(4)).toBe(before);

  await fire('B');
  await sink.waitUntil((all) => all.length > before, 10_000);
  expect(notified()[before]).toBe('A B');

  await run('ack', '--by=bob', 'B');
  const listed = await run('acks');
  expect(listed.out).toMatch(/ann .* 1 of 1 firing: on it\n {2}A team="db"\n.* bob /);
  const explained = (await getJson(
    `${server.url}/api/ext/v1/explain?label=alertname=A&label=team=db`,
  )) as ExplainResponse;
  expect(explained.acknowledged).toMatchObject({ by: 'ann', alerts: 1 });
  expect(explained.routes[0]?.group?.acknowledged?.map(({ by }) => by)).toEqual(['bob', 'ann']);

  const quiet = await countAfter(1);
  expect(await countAfter(3)).toBe(quiet);
  const { flushes } = (await getJson(`${server.url}/api/ext/v1/history`)) as {
    readonly flushes: readonly { readonly integrations: readonly object[] }[];
  };
  expect(flushes[0]?.integrations).toMatchObject([
    { kind: 'skipped', reason: 'none', acknowledged: true },
  ]);
  const id = /^\S+/.exec(listed.out)?.[0] ?? '';
  expect(await run('ack', `--withdraw=${id}`)).toMatchObject({ code: 0 });
  await sink.waitUntil((all) => all.length > quiet, 10_000);
});

it('rejects resolved or unknown alerts and a missing author with a clear error', async () => {
  const url = `${server.url}/api/ext/v1/acknowledgements`;
  const alerts = ['0123456789abcdef'];
  const responses = await Promise.all([
    postJson(url, { alerts, by: 'ann' }),
    postJson(url, { alerts }),
    postJson(url, { by: 'ann' }),
    postJson(url, { group: 'x', by: 'ann' }),
    httpRequest(`${url}/none`, { method: 'DELETE' }),
  ]);
  expect(
    responses.map(({ status, text }) => [status, (JSON.parse(text) as ErrorResponse).message]),
  ).toEqual([
    [409, 'none of these alerts is firing'],
    [400, 'missing required field "by"'],
    [400, 'invalid body: expected either "alerts" or "group"'],
    [409, 'none of these alerts is firing'],
    [404, 'active acknowledgement not found'],
  ]);
  expect(await run('ack', 'alertname=Nothing')).toMatchObject({
    code: 1,
    err: 'tocsin: error: no firing alerts match\n',
  });
  expect((await run('ack')).code).toBe(2);
  expect((await run('acks')).out).toBe('No acknowledgements.\n');
});

it('skips a firing that began after the one that the user saw', async () => {
  await fire('A');
  const [{ fingerprint, startsAt }] = (await getJson(`${server.url}/api/v2/alerts`)) as readonly [
    { readonly fingerprint: string; readonly startsAt: string },
  ];
  const acknowledge = async (startedBy: string): Promise<number> => {
    const request = { alerts: [fingerprint], by: 'ann', startedBy };
    return (await postJson(`${server.url}/api/ext/v1/acknowledgements`, request)).status;
  };
  expect(await acknowledge(new Date(Date.parse(startsAt) - 60_000).toISOString())).toBe(409);
  expect(await acknowledge(startsAt)).toBe(201);
});

it('acknowledging does not revive an alert that has already resolved', async () => {
  await fire('A');
  await sink.waitUntil((all) => all.length > 0, 10_000);
  const [alert] = (await getJson(`${server.url}/api/v2/alerts`)) as readonly [
    { readonly fingerprint: string },
  ];
  const ended = { labels: { alertname: 'A', team: 'db' }, endsAt: new Date().toISOString() };
  await postJson(`${server.url}/api/v2/alerts`, [ended]);
  const url = `${server.url}/api/ext/v1/acknowledgements`;
  const { status } = await postJson(url, { alerts: [alert.fingerprint], by: 'ann' });
  expect(status).toBe(409);
  await sink.waitUntil((all) => all.at(-1)?.payload.status === 'resolved', 10_000);
  expect(await getJson(`${server.url}/api/v2/alerts`)).toEqual([]);
});

it('acknowledges the current alerts of a group, optionally until they resolve', async () => {
  await fire('A', 'B');
  await sink.waitUntil((all) => all.length > 0, 10_000);
  const { page } = (await getJson(`${server.url}/api/ext/v1/alerts`)) as {
    readonly page: readonly { readonly id: string }[];
  };
  const body = { group: page[0]?.id, by: 'ann', forMs: 0 };
  const { status, text } = await postJson(`${server.url}/api/ext/v1/acknowledgements`, body);
  const view = JSON.parse(text) as AcknowledgementView;
  expect([status, view.alerts, view.firing, view.until]).toEqual([201, 2, 2, undefined]);
});

it('covers muted alerts if a request matches no others, and reports that', async () => {
  await postJson(`${server.url}/api/v2/silences`, {
    matchers: [{ name: 'alertname', value: 'Muted', isRegex: false }],
    startsAt: new Date().toISOString(),
    endsAt: '2199-01-01T00:00:00Z',
    createdBy: 'ada',
    comment: 'maintenance',
  });
  await fire('Muted');
  const [group] = ((await getJson(`${server.url}/api/ext/v1/alerts`)) as AlertsResponse).page;
  const acknowledgeGroup = async (by: string): Promise<AcknowledgementView> => {
    const url = `${server.url}/api/ext/v1/acknowledgements`;
    return JSON.parse((await postJson(url, { by, group: group?.id })).text) as AcknowledgementView;
  };
  expect(await acknowledgeGroup('ada')).toMatchObject({ firing: 1, allMuted: true });
  expect((await run('ack', 'Muted')).out).toMatch(
    /^Acknowledged 1 alert .*\nAll matching alerts are muted/,
  );

  await fire('Loud');
  const mixed = await acknowledgeGroup('bob');
  expect(mixed.page.map(({ labels }) => labels['alertname'])).toEqual(['Loud']);
  expect(mixed.allMuted).toBeUndefined();
});

it('alert lists show who acknowledged, and can filter for unacknowledged alerts', async () => {
  await fire('A', 'B', 'C');
  const list = async (query: string): Promise<AlertsResponse> =>
    (await getJson(`${server.url}/api/ext/v1/alerts?${query}`)) as AlertsResponse;
  const firing = ({ page }: AlertsResponse): readonly string[] =>
    page.flatMap(({ alerts }) => alerts.map(({ labels }) => labels['alertname'] ?? ''));
  expect((await list('acknowledged=false')).counts).not.toHaveProperty('acknowledged');

  const until = /until (\S+):/.exec((await run('ack', '--by=ann', 'alertname=B')).out)?.[1];
  const { counts, page } = await list('');
  expect(counts).toMatchObject({ total: 3, active: 3, acknowledged: 1 });
  expect(page[0]).toMatchObject({
    acknowledged: [{ by: 'ann', alerts: 1 }],
    alerts: [{}, { labels: { alertname: 'B' }, acknowledged: { by: 'ann' } }, {}],
  });
  const [, of] = page[0]?.alerts ?? [];
  expect(Date.parse(of?.acknowledged?.until ?? '')).toBe(Date.parse(until ?? ''));
  expect(page[0]?.alerts[0]).not.toHaveProperty('acknowledged');
  expect(firing(await list('acknowledged=false'))).toEqual(['A', 'C']);
  expect(firing(await list('acknowledged=true&group_by='))).toEqual(['B']);

  await run('ack', `--withdraw=${of?.acknowledged?.id ?? ''}`);
  expect(firing(await list('acknowledged=false'))).toEqual(['A', 'B', 'C']);
});

it('a takeover, an extension and a note appear in the list, the timeline and the audit log', async () => {
  await fire('A');
  const id = (await run('ack', '--by=ann', '--for=1h', 'A')).out.trim().split('\n').at(-1) ?? '';
  expect((await run('ack', `--take-over=${id}`, '--by=bob', '--for=0')).out).toBe(
    `1 alert acknowledged by bob until resolved\n${id}\n`,
  );
  await run('ack', `--update=${id}`, '--by=eve', '--comment=disk ordered');
  const updates = /taken over from ann by bob until resolved\n.* note by eve: disk ordered\n/;
  expect((await run('acks')).out).toMatch(updates);
  const { out } = await run('explain', 'alertname=A', 'team=db');
  expect(out).toMatch(/acknowledged by ann until \d/);
  expect(out).toContain('taken over from ann by bob until resolved');
  expect(await getJson(`${server.url}/api/ext/v1/audit?target=${id}`)).toMatchObject({
    entries: [
      { action: 'acknowledgement changed', by: 'eve', after: { note: 'disk ordered' } },
      { action: 'acknowledgement changed', before: { by: 'ann' }, after: { by: 'bob' } },
      { action: 'alerts acknowledged' },
    ],
  });
  await run('ack', `--withdraw=${id}`);
  expect((await run('ack', `--take-over=${id}`)).err).toContain('active acknowledgement not found');
});

it('the audit line has its state as JSON in the default log format', async () => {
  await fire('A');
  await run('ack', '--by=ann', 'A');
  const field = (): string | undefined =>
    /alerts acknowledged.* after=("(?:[^"\\]|\\.)*")/.exec(server.program.output)?.[1];
  await eventually(() => Promise.resolve(field() !== undefined), 'the audit line');
  expect(JSON.parse(JSON.parse(field() ?? '') as string)).toMatchObject({ by: 'ann' });
});
