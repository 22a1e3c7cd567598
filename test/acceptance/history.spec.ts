import { afterEach, beforeEach, expect, it, jest } from '@jest/globals';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { AlertDetail } from '../../src/contract/alerts.ts';
import type { AuditResponse, AuditEntry } from '../../src/contract/audit.ts';
import type { ExplainResponse } from '../../src/contract/explain.ts';
import type { HistoryResponse, PastAlertsResponse } from '../../src/contract/history.ts';
import type { SilenceDetail } from '../../src/contract/silences.ts';
import { HOUR_MS } from '../../src/base/duration.ts';
import { eventually } from '../support/eventually.ts';
import { httpRequest, getJson, postJson } from '../support/http.ts';
import { ChildProgram } from '../support/process.ts';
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
route: { receiver: hook, group_by: [team], group_wait: 100ms, group_interval: 500ms, repeat_interval: 1h }
receivers: [{ name: hook, webhook_configs: [{ url: '${sink.url()}' }] }]
`,
  });

const ago = (ms: number): string => new Date(Date.now() - ms).toISOString();

/** An alert that started an hour ago. It is resolved if `endsAt` is set. */
function alertOf(alertname: string, labels = {}, endsAt?: string): object {
  const annotations = { summary: `${alertname}: 磁盘已满` };
  const times = { startsAt: ago(HOUR_MS), ...(endsAt && { endsAt }) };
  return { labels: { alertname, team: 'db', ...labels }, annotations, ...times };
}

const post = (...alerts: readonly object[]): Promise<unknown> =>
  postJson(`${server.url}/api/v2/alerts`, alerts);

const history = async (query: string): Promise<HistoryResponse> =>
  (await getJson(`${server.url}/api/ext/v1/history?${query}`)) as HistoryResponse;

/** Waits until the given number of flushes is recorded. */
async function flushes(query: string, count: number): Promise<HistoryResponse['flushes']> {
  const isRecorded = async (): Promise<boolean> => (await history(query)).flushes.length >= count;
  await eventually(isRecorded, `${count} flushes`, 60_000);
  return (await history(query)).flushes;
}

it('history survives a restart, including resolved alerts', async () => {
  const silence = {
    matchers: [{ name: 'alertname', value: 'DiskFull', isRegex: false, isEqual: true }],
    startsAt: ago(0),
    endsAt: ago(-HOUR_MS),
    createdBy: 'Zoë',
    comment: 'moving disks',
  };
  await postJson(`${server.url}/api/v2/silences`, silence);
  const critical = { severity: 'critical' };
  await post(alertOf('Slow'), alertOf('DiskFull', critical));
  const muted = (await flushes('outcome=muted', 1)).at(-1);
  await flushes('outcome=sent', 1);
  await post(alertOf('DiskFull', critical, ago(0)));
  await server.stop();
  server = await start();

  const { flushes: found, kept } = await history(
    'alertname=DiskFull&filter=severity%3D~%22crit.*%22',
  );
  expect(found.at(-1)).toMatchObject({ at: muted?.at, muted: [{ by: 'silence', alerts: 1 }] });
  expect(found.at(-1)?.alerts).toMatchObject([
    { status: 'firing', labels: { alertname: 'DiskFull' }, summary: 'DiskFull: 磁盘已满' },
    { status: 'firing', labels: { alertname: 'Slow' } },
  ]);
  expect(kept.bytes).toBeGreaterThan(0);
  expect((await history('alertname=Nothing')).flushes).toEqual([]);
  const unsent = 'outcome=failed&outcome=muted';
  expect((await history(`${unsent}&text=hook&text=DISKFULL`)).flushes).not.toEqual([]);
  expect((await history(`${unsent}&text=nothing`)).flushes).toEqual([]);

  const explained = (await getJson(
    `${server.url}/api/ext/v1/explain?label=alertname=DiskFull`,
  )) as ExplainResponse;
  const { fires, past: [over] = [] } = explained;
  expect([fires, over?.labels['severity']]).toEqual([false, 'critical']);
  const whole = (await getJson(
    `${server.url}/api/ext/v1/explain?fingerprint=${over?.fingerprint}`,
  )) as ExplainResponse;
  expect(whole.last?.endsAt).toBeDefined();
  expect(whole.routes[0]?.flushes.some((flush) => flush.muted.length > 0)).toBe(true);

  const detail = (await getJson(
    `${server.url}/api/ext/v1/alerts/${over?.fingerprint}?past=true`,
  )) as AlertDetail;
  expect(detail).toMatchObject({ isOver: true, annotations: { summary: 'DiskFull: 磁盘已满' } });
});

it('lists alerts that started around a given time first, and every firing of an alert', async () => {
  const old = { ...alertOf('Old'), startsAt: ago(2 * HOUR_MS) };
  await post(old, alertOf('Again', {}, ago(HOUR_MS / 2)));
  await post({ ...alertOf('Again'), startsAt: ago(1000) });
  const names = async (query: string): Promise<readonly string[]> => {
    const response = await getJson(`${server.url}/api/ext/v1/history/alerts?${query}`);
    return (response as PastAlertsResponse).alerts.map(
      ({ labels, endsAt }) =>
        `${labels['alertname']} ${endsAt === undefined ? 'fires' : 'is over'}`,
    );
  };
  // A query waits only briefly for queued events, and the first write creates the database.
  await eventually(async () => (await names('')).length === 3, 'the firings', 60_000);
  expect(await names('')).toEqual(['Again fires', 'Again is over', 'Old fires']);
  expect(await names(`from=${ago(5000)}&to=${ago(0)}`)).toEqual(['Again fires', 'Old fires']);
  expect(await names('alertname=Old')).toEqual(['Old fires']);
});

it('audit entries are persisted before the response and shown with each silence', async () => {
  const matchers = [{ name: 'a', value: 'b', isRegex: false, isEqual: true }];
  const silence = {
    matchers,
    startsAt: ago(0),
    endsAt: ago(-HOUR_MS),
    createdBy: 'Zoë',
    comment: 'c',
  };
  const made = await postJson(`${server.url}/api/v2/silences`, silence);
  const { silenceID } = JSON.parse(made.text) as { readonly silenceID: string };
  server.program.signal('SIGKILL');
  await server.stop();
  server = await start();
  await httpRequest(`${server.url}/api/v2/silence/${silenceID}`, { method: 'DELETE' });
  await httpRequest(`${server.url}/-/reload`, { method: 'POST' });
  await server.writeConfig('nonsense');
  await httpRequest(`${server.url}/-/reload`, { method: 'POST' });
  await httpRequest(`${server.url}/api/ext/v1/receivers/hook/test`, { method: 'POST' });
  const audit = async (query: string): Promise<readonly AuditEntry[]> =>
    ((await getJson(`${server.url}/api/ext/v1/audit?${query}`)) as AuditResponse).entries;
  expect((await audit('')).map(({ action, by, address }) => [action, by, address])).toEqual([
    ['receiver tested', '', '127.0.0.1'],
    ['configuration reloaded', '', '127.0.0.1'],
    ['configuration reloaded', '', '127.0.0.1'],
    ['silence expired', '', '127.0.0.1'],
    ['silence created', 'Zoë', '127.0.0.1'],
  ]);
  const reloads = await audit('action=configuration%20reloaded');
  expect(reloads.map(({ outcome }) => outcome)).toEqual(['failed', 'succeeded']);
  const page = (await getJson(`${server.url}/api/ext/v1/audit?limit=2`)) as AuditResponse;
  const others = await audit(`before=${page.next}`);
  expect([...page.entries, ...others]).toEqual(await audit(''));
  const [rejected, loaded] = await audit('action=configuration%20reloaded');
  expect([rejected?.after?.error === undefined, loaded?.after?.hash]).toEqual([
    false,
    loaded?.before?.hash,
  ]);
  expect(server.program.output).toMatch(/msg="configuration reload rejected" .* after=.*error/);
  expect(await audit('by=Zoë')).toHaveLength(1);
  expect(server.program.output).toMatch(
    /msg="silence expired" by="" unverified=true address=127.0.0.1 target=\S+ before=.*endsAt.* after=.*endsAt/,
  );
  const one = (await getJson(`${server.url}/api/ext/v1/silences/${silenceID}`)) as SilenceDetail;
  expect([one.state, one.audit.map(({ action }) => action)]).toEqual([
    'expired',
    ['silence expired', 'silence created'],
  ]);
});

/** Runs a CLI command against the server and returns its output. */
async function runCommand(...args: readonly string[]): Promise<string> {
  const program = tocsinProgram();
  const flag = `--alertmanager.url=${server.url}`;
  const child = new ChildProgram({ ...program, args: [...program.args, ...args, flag] });
  expect(await child.exited).toEqual({ code: 0, signal: null });
  return child.output;
}

it('explains a missing page after the server crashed and the alert resolved', async () => {
  const matchers = [{ name: 'alertname', value: 'DiskFull', isRegex: false, isEqual: true }];
  const times = { startsAt: ago(0), endsAt: ago(-HOUR_MS) };
  const silence = { matchers, ...times, createdBy: 'Zoë', comment: 'moving disks' };
  await postJson(`${server.url}/api/v2/silences`, silence);
  await post(alertOf('DiskFull', { severity: 'critical' }));
  await flushes('outcome=muted', 1);
  await post(alertOf('DiskFull', { severity: 'critical' }, ago(0)));
  const hasEnded = async (): Promise<boolean> => {
    const response = await getJson(`${server.url}/api/ext/v1/history/alerts`);
    return (response as PastAlertsResponse).alerts[0]?.endsAt !== undefined;
  };
  await eventually(hasEnded, 'the recorded resolution', 60_000);
  // The response to a silence waits for a commit, which includes the resolution.
  const unrelated = matchers.map((each) => ({ ...each, value: 'Other' }));
  await postJson(`${server.url}/api/v2/silences`, { ...silence, matchers: unrelated });
  server.program.signal('SIGKILL');
  await server.stop();
  server = await start();

  const result = await runCommand('explain', 'alertname=DiskFull');
  const [fingerprint = ''] = /--fingerprint=\w{16}/.exec(result) ?? [];
  const explained = await runCommand('explain', fingerprint);
  expect(explained).toContain('The alert is resolved: it fired from ');
  expect(explained).toMatch(
    / {2}last flushes:\n {4}.*: 1 muted by silence [-\w]{36} \(Zoë: moving disks\)/,
  );

  const listed = await runCommand('history', '--from=10m', '--outcome=muted', 'DiskFull');
  expect(listed).toMatch(
    / {2}hook {2}\{team="db"\}: 1 firing, 0 resolved\n {2}1 muted by silence [-\w]{36} \(Zoë: moving disks\)/,
  );
  expect(listed).toContain('firing DiskFull {severity="critical", team="db"}: DiskFull: 磁盘已满');
  expect(await runCommand('audit', '--by=Zoë')).toMatch(
    /silence created {2}by Zoë \(not signed in\) from 127\.0\.0\.1: [-\w]{36}\n/,
  );
});
