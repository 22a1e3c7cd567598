import { execFileSync } from 'node:child_process';
import { mkdir, mkdtemp, readdir, rm, stat, truncate, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { eventually } from '../support/eventually.ts';
import { getJson, postJson } from '../support/http.ts';
import { type Server, type ServerOptions, startServer, tocsinProgram } from '../support/servers.ts';
import { untilSaved } from '../support/storage.ts';
import { WebhookSink } from '../support/webhook-sink.ts';

type Volume = Partial<Pick<ServerOptions, 'program' | 'env'>>;

const WAIT_MS = 60_000;

let cleanup: AsyncDisposableStack;
let sink: WebhookSink;
let root: string;
let storage: string;
beforeEach(async () => {
  cleanup = new AsyncDisposableStack();
  sink = await WebhookSink.start();
  cleanup.defer(() => sink.close());
  root = await mkdtemp(join(tmpdir(), 'tocsin-volume-'));
  cleanup.defer(() => rm(root, { recursive: true, force: true }));
  storage = join(root, 'data');
  await mkdir(storage);
});
afterEach(() => cleanup.disposeAsync());

async function start(volume: Volume = {}): Promise<Server> {
  const config = `
route: {receiver: r, group_by: [alertname], group_wait: 1s}
receivers: [{name: r, webhook_configs: [{url: '${sink.url()}'}]}]
`;
  const server = await startServer({ program: tocsinProgram(), config, storage, ...volume });
  cleanup.defer(() => kill(server));
  return server;
}

function kill(server: Server): Promise<void> {
  server.program.signal('SIGKILL');
  return server.stop();
}

/** Mounts the storage directory read-only in a separate mount namespace. The temporary directory is read-only too. */
function readOnly(): Volume {
  const { name, command, args } = tocsinProgram();
  const mount = 'mount --bind "$0" "$0" && mount -o remount,bind,ro "$0" && exec "$@"';
  const unshare = ['--map-root-user', '--mount', 'sh', '-c', mount, storage, command, ...args];
  return { program: { name, command: 'unshare', args: unshare }, env: { TMPDIR: storage } };
}

function faulty(fault: 'no-shared-memory' | 'no-locks' | 'hung-fsync' | 'read-errors'): Volume {
  const library = join(root, 'faulty-volume.so');
  const source = join(import.meta.dirname, 'faulty-volume.c');
  execFileSync('gcc', ['-std=gnu23', '-shared', '-fPIC', '-o', library, source]);
  // Keeps faketime's library, so that the server has the same date as the test.
  const libraries = `${library} ${process.env['LD_PRELOAD'] ?? ''}`;
  return { env: { LD_PRELOAD: libraries, FAULTY_VOLUME: storage, VOLUME_FAULT: fault } };
}

async function silence({ url }: Server, alertname: string): Promise<void> {
  const { status } = await postJson(`${url}/api/v2/silences`, {
    matchers: [{ name: 'alertname', value: alertname, isRegex: false }],
    startsAt: new Date().toISOString(),
    endsAt: new Date(Date.now() + 3_600_000).toISOString(),
    createdBy: 'me',
    comment: alertname,
  });
  expect(status).toBe(200);
  await untilSaved(url);
}

/** Leaves a silence for the alert `silenced` in the store. */
async function storeSilence(end: 'crash' | 'shutdown'): Promise<void> {
  const server = await start();
  await silence(server, 'silenced');
  await (end === 'crash' ? kill(server) : server.stop());
}

async function expectSilenceAndPage({ url }: Server): Promise<void> {
  expect(await getJson(`${url}/api/v2/silences`)).toMatchObject([{ comment: 'silenced' }]);
  const alerts = ['silenced', 'loud'].map((alertname) => ({ labels: { alertname } }));
  await postJson(`${url}/api/v2/alerts`, alerts);
  const [first] = await sink.waitUntil(({ length }) => length > 0, WAIT_MS);
  expect(first?.payload.groupLabels).toEqual({ alertname: 'loud' });
}

describe('on a read-only volume', () => {
  it.each(['shutdown', 'crash'] as const)(
    'loads the silences after a %s, notifies and counts failed writes',
    async (end) => {
      await storeSilence(end);
      const server = await start(readOnly());
      await expectSilenceAndPage(server);
      expect(server.program.output).toContain('is mounted read-only');
      const metrics = await (await fetch(`${server.url}/metrics`)).text();
      expect(metrics).toMatch(/^tocsin_storage_write_errors_total [1-9]/m);
    },
  );

  it('starts without a store', async () => {
    const { url } = await start(readOnly());
    await postJson(`${url}/api/v2/alerts`, [{ labels: { alertname: 'loud' } }]);
    expect(await sink.waitUntil(({ length }) => length > 0, WAIT_MS)).toHaveLength(1);
  });
});

describe('read errors', () => {
  it('at startup delay the load until they end', async () => {
    await storeSilence('shutdown');
    await writeFile(`${storage}.failing`, '');
    const server = await start(faulty('read-errors'));
    const problems = async (): Promise<string> =>
      JSON.stringify(await getJson(`${server.url}/api/ext/v1/status`));
    expect(await problems()).toMatch(/stored state not loaded: [^"]*i\/o error/i);
    await rm(`${storage}.failing`);
    await eventually(async () => !(await problems()).includes('not loaded'), 'the load');
    await expectSilenceAndPage(server);
  });

  it('at runtime move no file aside', async () => {
    await storeSilence('shutdown');
    const server = await start(faulty('read-errors'));
    const audit = `${server.url}/api/ext/v1/audit`;
    await getJson(`${server.url}/api/ext/v1/history`);
    await writeFile(`${storage}.failing`, '');
    expect((await fetch(audit)).status).toBe(503);
    await rm(`${storage}.failing`);
    expect(JSON.stringify(await getJson(audit))).toContain('silence created');
    expect((await readdir(join(storage, 'tocsin'))).join()).not.toContain('damaged');
  });
});

describe('while fsync hangs', () => {
  it('starts after a crash, loads the silences and notifies', async () => {
    await storeSilence('crash');
    await expectSilenceAndPage(await start(faulty('hung-fsync')));
  });

  it('starts with a corrupt store', async () => {
    await storeSilence('shutdown');
    const path = join(storage, 'tocsin', 'state.db');
    await truncate(path, (await stat(path)).size - 4096);
    await expectSilenceAndPage(await start(faulty('hung-fsync')));
  });
});

it.each([
  ['no-shared-memory', 0],
  ['no-locks', 1],
] as const)('keeps silences and the audit log through a crash with %s', async (fault, warnings) => {
  const volume = faulty(fault);
  const first = await start(volume);
  await silence(first, 'silenced');
  const overlapping = await start(volume);
  const warning = 'another process uses the data directory';
  await eventually(() => overlapping.program.output.includes(warning), warning);
  await kill(overlapping);
  await kill(first);
  expect(first.program.output.split('does not support')).toHaveLength(warnings + 1);

  const { command, args } = tocsinProgram();
  const exportArgs = ['export', `--storage.path=${storage}`, `--output=${join(root, 'export')}`];
  const env = { ...process.env, ...volume.env };
  expect(execFileSync(command, [...args, ...exportArgs], { env, encoding: 'utf8' })).toContain(
    '1 silence',
  );

  const second = await start(volume);
  await expectSilenceAndPage(second);
  expect(JSON.stringify(await getJson(`${second.url}/api/ext/v1/audit`))).toContain('silence');
});
