// A server that starts while its predecessor still runs on the same volume, as in a Deployment's rolling update.
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import type { StatusResponse } from '../../src/contract/status.ts';
import { eventually } from '../support/eventually.ts';
import { getJson, postJson } from '../support/http.ts';
import {
  alertmanagerProgram,
  type Server,
  type ServerProgram,
  startServer,
  tocsinProgram,
} from '../support/servers.ts';

let cleanup: AsyncDisposableStack;
let storage: string;
beforeEach(async () => {
  cleanup = new AsyncDisposableStack();
  storage = await mkdtemp(join(tmpdir(), 'tocsin-volume-'));
  cleanup.defer(() => rm(storage, { recursive: true, force: true }));
});
afterEach(() => cleanup.disposeAsync());

async function start(program: ServerProgram | undefined): Promise<Server> {
  if (program === undefined) throw new Error('Alertmanager is not installed');
  const config = 'route: { receiver: r }\nreceivers: [{ name: r }]';
  const server = await startServer({ program, config, storage });
  cleanup.defer(() => server.stop());
  return server;
}

async function silence({ url }: Server, comment: string): Promise<void> {
  const { status } = await postJson(`${url}/api/v2/silences`, {
    matchers: [{ name: 'alertname', value: comment, isRegex: false }],
    startsAt: new Date().toISOString(),
    endsAt: new Date(Date.now() + 3_600_000).toISOString(),
    createdBy: 'me',
    comment,
  });
  expect(status).toBe(200);
}

async function commentsOf({ url }: Server): Promise<string[]> {
  const silences = (await getJson(`${url}/api/v2/silences`)) as { comment: string }[];
  return silences.map(({ comment }) => comment).sort();
}

async function problemsOf({ url }: Server): Promise<string[]> {
  const status = (await getJson(`${url}/api/ext/v1/status`)) as StatusResponse;
  return status.storage.problems.map(({ error }) => error);
}

it.each(['later', 'at once'])(
  'takes over from Tocsin with the silences and audit entries of both, if it stops %s',
  async (when) => {
    const old = await start(tocsinProgram());
    await silence(old, 'before');
    const next = await start(tocsinProgram());
    expect(await commentsOf(next)).toEqual(['before']);
    expect((await problemsOf(next))[0]).toContain('another process uses the data directory');
    await silence(old, 'on old');
    await silence(next, 'on next');
    await old.stop();
    if (when === 'later')
      await eventually(async () => (await problemsOf(next)).length === 0, 'the lock', 30_000);
    await next.stop();

    const last = await start(tocsinProgram());
    expect(await commentsOf(last)).toEqual(['before', 'on next', 'on old']);
    const audit = JSON.stringify(await getJson(`${last.url}/api/ext/v1/audit`));
    expect(['before', 'on next', 'on old'].filter((text) => !audit.includes(text))).toEqual([]);
  },
  120_000,
);

it('leaves a free directory to a restarting server, and takes it before handling a change', async () => {
  const first = await start(tocsinProgram());
  const stray = await start(tocsinProgram());
  await first.stop();
  const isReleased = async () => (await problemsOf(stray)).join().includes('has released');
  await eventually(isReleased, 'the free lock', 30_000);
  const restarted = await start(tocsinProgram());
  expect(await problemsOf(restarted)).toEqual([]);
  await silence(restarted, 'on restarted');
  const [{ id }] = (await getJson(`${restarted.url}/api/v2/silences`)) as [{ id: string }];
  await restarted.stop();

  expect(await commentsOf(stray)).toEqual([]);
  const expired = await fetch(`${stray.url}/api/v2/silence/${id}`, { method: 'DELETE' });
  expect(expired.status).toBe(200);
}, 120_000);

it('imports the silences that Alertmanager saves when it exits', async () => {
  const old = await start(alertmanagerProgram());
  await silence(old, 'on old');
  const next = await start(tocsinProgram());
  await silence(next, 'on next');
  await old.stop();
  await eventually(async () => (await commentsOf(next)).length === 2, 'the import', 30_000);
}, 120_000);
