// Records the fixtures of the previous release; see ../fixtures/README.md.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { brotliCompressSync } from 'node:zlib';
import { startNtfy } from '../../services/buttons/ntfy.ts';
import { clockAt } from '../../support/clock-at.ts';
import { getJson, httpRequest, postForm, submitForm } from '../../support/http.ts';
import { BIN, Postgres } from '../../support/postgres.ts';
import { startServer } from '../../support/servers.ts';
import { WebhookSink } from '../../support/webhook-sink.ts';
import { buttonScenarioWith } from './button-scenario.ts';
import {
  type Backend,
  eventsOf,
  EXTERNAL_URL,
  type Fixture,
  fixtureFile,
  flagsOf,
  PREVIOUS_RELEASE,
  SCENARIOS,
} from './fixture.ts';
import { fingerprintsOf } from './groups.ts';
import { ALERT_NAMES, describeDelivery, RECORDING_START } from './on-call-scenario.ts';
import { withReassignment } from './reassignment-scenario.ts';
import { requestTestCall, TEST_CALLS_PER_HOUR } from './test-call-scenario.ts';

/** Covers the delay of announcements, and the batched writes of the history and the escalation timers. */
const SETTLE_MS = 20_000;
const by = 'Zoë';

const [launcher] = process.argv.slice(2);
if (launcher === undefined)
  throw new Error('usage: node test/crash/previous-release/record.ts PATH/TO/dist/tocsin');
const command = resolve(launcher);

async function send(method: string, url: string, json: unknown): Promise<{ readonly id?: string }> {
  const headers = { 'Content-Type': 'application/json' };
  const { status, text } = await httpRequest(url, { method, headers, body: JSON.stringify(json) });
  if (status >= 300) throw new Error(`${method} ${url} failed: ${status} ${text}`);
  return JSON.parse(text || '{}') as { readonly id?: string };
}

/** Waits for a delivery, and returns the path of the signed URL in it, if any. */
async function delivered(sink: WebhookSink, name: string): Promise<string> {
  const all = await sink.waitUntil((each) => each.map(describeDelivery).includes(name), 90_000);
  const text = all.find((each) => describeDelivery(each) === name)?.text ?? '';
  return /\/ack\/[^"\\\s]+/.exec(text)?.[0] ?? '';
}

async function escalate(url: string, alertname: string, to?: string): Promise<void> {
  const request = { alerts: await fingerprintsOf(url, alertname), by, to };
  const preview = await send('POST', `${url}/api/ext/v1/escalations/preview`, request);
  await send('POST', `${url}/api/ext/v1/escalations`, { ...request, preview: preview.id });
}

async function play(url: string, sink: WebhookSink): Promise<NonNullable<Fixture['paths']>> {
  const ext = `${url}/api/ext/v1`;
  const absence = {
    member: 'dave',
    replaces: 'alice',
    endsAt: '2099-01-26T09:00:00Z',
    createdBy: by,
  };
  await send('PUT', `${ext}/schedules/ops/overrides/holiday`, absence);
  const silence = {
    matchers: [{ name: 'alertname', value: 'Other', isRegex: false, isEqual: true }],
    startsAt: RECORDING_START,
    endsAt: '2100-01-01T00:00:00Z',
    createdBy: by,
    comment: '维护',
  };
  await send('POST', `${url}/api/v2/silences`, silence);
  await send('PUT', `${ext}/silences/named/maintenance`, {
    matchers: ['job="db"'],
    ends_at: silence.endsAt,
  });
  await submitForm(url + (await delivered(sink, '/dave/push OnCallShift')));

  await send('POST', `${url}/api/v2/alerts`, SCENARIOS[PREVIOUS_RELEASE].alerts);
  await send('POST', `${ext}/schedules/ops/pages`, { id: 'one', message: 'Checkout is down', by });
  for (const name of [...ALERT_NAMES, 'ManualPage', 'Reassigned'])
    await delivered(sink, `/dave/call ${name}`);

  const acknowledgement = {
    alerts: await fingerprintsOf(url, 'Acknowledged'),
    by,
    comment: '正在处理',
    includeNew: true,
  };
  const { id } = await send('POST', `${ext}/acknowledgements`, acknowledgement);
  await send('POST', `${ext}/acknowledgements/${id}/updates`, { by, comment: 'disk ordered' });
  await escalate(url, 'Requested');
  await delivered(sink, '/bob/call Requested');
  await escalate(url, 'Reassigned', 'carol');
  await delivered(sink, '/carol/call Reassigned');
  await delivered(sink, `/chat [ACKNOWLEDGED] Acknowledged by ${by}`);

  const { feeds } = (await getJson(`${ext}/schedules/ops/feeds`)) as {
    readonly feeds: readonly { readonly url: string }[];
  };
  return {
    link: await delivered(sink, '/dave/push Linked'),
    answer: await delivered(sink, '/dave/call Answered'),
    check: await delivered(sink, '/bob/push OnCallShift'),
    calendar: feeds[0]?.url.slice(EXTERNAL_URL.length) ?? '',
  };
}

async function record(backend: Backend): Promise<Fixture> {
  await using cleanup = new AsyncDisposableStack();
  const sink = cleanup.adopt(await WebhookSink.start(), (each) => each.close());
  sink.onDelivery = (delivery) => console.log(`${backend}: ${describeDelivery(delivery)}`);
  const ntfy = cleanup.adopt(await startNtfy(), (each) => each.close());
  const scenario = withReassignment(buttonScenarioWith(ntfy));
  const root = mkdtempSync(join(tmpdir(), 'tocsin-fixture-'));
  cleanup.defer(() => rmSync(root, { recursive: true }));
  const flags = flagsOf(scenario, sink.url(''), root);
  const postgres = backend === 'postgres' ? await Postgres.start() : undefined;
  cleanup.defer(() => postgres?.stop());
  if (postgres !== undefined)
    flags.push(`--storage.url=${postgres.url()}`, '--cluster.settle-timeout=0s');

  const offsetMs = Date.parse(RECORDING_START) - Date.now();
  const env = clockAt(Date.parse(RECORDING_START));
  const program = { name: 'tocsin', command, args: [] };
  const config = scenario.config(sink.url(''));
  const server = await startServer({ program, config, flags, env, storage: root, readyMs: 90_000 });
  cleanup.defer(() => server.stop());
  const paths = await play(server.url, sink);
  const statusPath = await delivered(sink, '/phone/Ringing Ringing');
  const unanswered = await delivered(sink, '/phone/Unanswered Unanswered');
  await postForm(server.url + unanswered, { CallStatus: 'no-answer' });
  for (let i = 0; i < TEST_CALLS_PER_HOUR; i++) await requestTestCall(server.url);
  await wait(SETTLE_MS);

  const buttonToken = ntfy.messages.at(-1)?.token;
  if (buttonToken === undefined) throw new Error('ntfy received no message with a button');
  const events = eventsOf((await httpRequest(server.url + paths.calendar)).text);
  const args = ['replay', 'record', `--alertmanager.url=${server.url}`, '--from=1h'];
  const recording = execFileSync(command, args, {
    encoding: 'utf8',
    env: { ...process.env, ...env },
  });
  const snapshot = await scenario.snapshotOf(server.url);
  server.program.signal('SIGKILL');
  await server.program.exited;
  const killedAtMs = Date.now() + offsetMs;

  const directory = join(root, 'tocsin');
  if (postgres !== undefined) writeFileSync(join(directory, 'dump.sql'), dump(postgres));
  const names = readdirSync(directory).filter((name) => /\.(db|db-wal|sql)$/.test(name));
  const files = Object.fromEntries(
    names.map((name) => [name, readFileSync(join(directory, name), 'base64')]),
  );
  return { snapshot, files, killedAtMs, paths, statusPath, buttonToken, events, recording };
}

/** Plain SQL, without psql's meta-commands. Leases are omitted, because they hold the host name. */
function dump(postgres: Postgres): string {
  const args = ['--inserts', '--no-owner', '--exclude-table-data=tocsin.replica', postgres.url()];
  return execFileSync(join(BIN ?? '', 'pg_dump'), args, { encoding: 'utf8' }).replace(
    /^(\\|--).*\n/gm,
    '',
  );
}

for (const backend of ['sqlite', 'postgres'] as const)
  writeFileSync(
    fixtureFile(PREVIOUS_RELEASE, backend),
    brotliCompressSync(JSON.stringify(await record(backend))),
  );
