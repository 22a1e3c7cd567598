import { execFile } from 'node:child_process';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { promisify } from 'node:util';
import { afterEach, beforeEach, expect, it, jest } from '@jest/globals';
import { SOURCES_YAML, zabbix } from '../../src/alerts/sources/testing/messages.ts';
import type { StatusResponse } from '../../src/contract/status.ts';
import { eventually } from '../support/eventually.ts';
import { getJson, httpRequest, type HttpResponse, postJson } from '../support/http.ts';
import { type Server, startServer, tocsinProgram } from '../support/servers.ts';

jest.setTimeout(60_000);

let cleanup: AsyncDisposableStack;
let directory: string;

beforeEach(async () => {
  cleanup = new AsyncDisposableStack();
  directory = await mkdtemp(join(tmpdir(), 'tocsin-test-'));
  cleanup.defer(() => rm(directory, { recursive: true, force: true }));
  await writeFile(join(directory, 'tocsin.yml'), SOURCES_YAML);
});

afterEach(() => cleanup.disposeAsync());

async function start(): Promise<Server> {
  const server = await startServer({
    program: tocsinProgram(),
    config: 'route: { receiver: r }\nreceivers: [{ name: r }]',
    flags: [`--config.extensions=${join(directory, 'tocsin.yml')}`],
    storage: join(directory, 'data'),
  });
  cleanup.defer(() => server.stop());
  return server;
}

function silence({ url }: Server): Promise<HttpResponse> {
  return postJson(`${url}/api/v2/silences`, {
    matchers: [{ name: 'alertname', value: 'Noise', isRegex: false }],
    startsAt: new Date().toISOString(),
    endsAt: new Date(Date.now() + 3_600_000).toISOString(),
    createdBy: 'ann',
    comment: 'known',
  });
}

async function storageOf({ url }: Server): Promise<StatusResponse['storage']> {
  return ((await getJson(`${url}/api/ext/v1/status`)) as StatusResponse).storage;
}

function untilSaved(server: Server): Promise<void> {
  return eventually(async () => (await storageOf(server)).unsaved === undefined, 'saved', 20_000);
}

it('accepts changes while the state is not writable, reports that, and saves them later', async () => {
  const server = await start();
  await untilSaved(server);
  expect((await silence(server)).headers).not.toHaveProperty('x-tocsin-unsaved');
  const lock = new DatabaseSync(join(directory, 'data/tocsin/state.db'), { timeout: 5000 });
  lock.exec('BEGIN IMMEDIATE');

  const unsaved = { 'x-tocsin-unsaved': 'disk', 'x-tocsin-replication': 'none' };
  expect(await silence(server)).toMatchObject({
    status: 200,
    headers: unsaved,
    text: expect.stringMatching(/^\{"silenceID":"[\w-]+"\}\n$/),
  });
  expect(await postJson(`${server.url}/api/ext/v1/sources/zabbix`, zabbix())).toMatchObject({
    status: 200,
    headers: unsaved,
  });
  const { command, args } = tocsinProgram();
  const add = ['silence', 'add', `--url=${server.url}`, '--author=ann', '--comment=known', 'a=b'];
  expect((await promisify(execFile)(command, [...args, ...add])).stderr).toContain(
    'Warning: changes are in effect but not yet saved to disk, and no other replica has them.',
  );
  expect(await storageOf(server)).toMatchObject({
    problems: [{ store: 'disk' }],
    unsaved: { stores: ['disk'], replication: 'none' },
  });
  const { text } = await httpRequest(`${server.url}/metrics`);
  expect(text).toContain('\ntocsin_storage_writes_failing{store="disk"} 1\n');

  lock.close();
  await untilSaved(server);
  server.program.signal('SIGKILL');
  await server.program.exited;
  const { url } = await start();
  expect(await getJson(`${url}/api/v2/silences`)).toHaveLength(3);
  expect(await getJson(`${url}/api/v2/alerts`)).toHaveLength(1);
});
