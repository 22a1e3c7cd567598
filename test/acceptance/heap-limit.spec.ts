import { expect, it } from '@jest/globals';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { getJson, httpRequest, type HttpResponse, postJson } from '../support/http.ts';
import { type Server, startServer, tocsinProgram } from '../support/servers.ts';

const CONFIG = 'route: { receiver: nobody }\nreceivers: [{ name: nobody }]';
/** Each batch takes about 2 MB of heap. */
const MAX_BATCHES = 100;
const SILENCE = {
  matchers: [{ name: 'a', value: 'b', isRegex: false }],
  startsAt: '2199-01-01T00:00:00Z',
  endsAt: '2199-01-02T00:00:00Z',
  createdBy: 'ada',
  comment: 'maintenance',
};

function postBatch({ url }: Server, batch: number): Promise<HttpResponse> {
  const alerts = Array.from({ length: 100 }, (_, i) => ({
    labels: { alertname: 'Storm', instance: `${batch}-${i}` },
    annotations: { description: `${batch}-${i}`.padEnd(20_000, '.') },
  }));
  return postJson(`${url}/api/v2/alerts`, alerts);
}

/** Returns a function that starts servers on one data directory. */
async function starter(
  cleanup: AsyncDisposableStack,
): Promise<(heapMib: number) => Promise<Server>> {
  const storage = await mkdtemp(join(tmpdir(), 'tocsin-test-'));
  cleanup.defer(() => rm(storage, { recursive: true, force: true }));
  return async (heapMib) => {
    const env = { NODE_OPTIONS: `--max-old-space-size=${heapMib}` };
    const server = await startServer({ program: tocsinProgram(), config: CONFIG, storage, env });
    cleanup.defer(() => server.stop());
    return server;
  };
}

it('rejects new alerts at the heap limit, and restarts with a smaller heap and its silences', async () => {
  await using cleanup = new AsyncDisposableStack();
  const start = await starter(cleanup);

  const full = await start(192);
  let response = await postBatch(full, 0);
  for (let batch = 1; batch < MAX_BATCHES && response.status === 200; batch++)
    response = await postBatch(full, batch);
  expect([response.status, response.headers['retry-after']]).toEqual([503, '30']);
  expect((await postBatch(full, 0)).status).toBe(200);
  expect((await postJson(`${full.url}/api/v2/silences`, SILENCE)).status).toBe(200);
  await full.stop();

  const smaller = await start(112);
  expect(await getJson(`${smaller.url}/api/v2/silences`)).toHaveLength(1);
  expect(await getJson(`${smaller.url}/api/v2/alerts?filter=instance%3D0-0`)).toHaveLength(1);
  // The history is read and written after startup, and a shutdown waits for the writes.
  expect(await smaller.program.stop(60_000)).toEqual({ code: 0, signal: null });
}, 120_000);

it('survives a post that would not fit beside its alerts', async () => {
  await using cleanup = new AsyncDisposableStack();
  const server = await (await starter(cleanup))(128);
  for (let batch = 0; batch < MAX_BATCHES; batch++)
    if ((await postBatch(server, batch)).status !== 200) break;
  const large = Array.from({ length: 28_000 }, (_, i) => ({
    labels: { alertname: '磁盘', instance: `${i}` },
    annotations: { description: `${i}`.padEnd(1000, '.') },
  }));
  const response = await postJson(`${server.url}/api/v2/alerts`, large);
  expect([response.status, response.text]).toEqual([
    503,
    expect.stringContaining('smaller batches'),
  ]);
  expect((await postBatch(server, 0)).status).toBe(200);
}, 120_000);

it('accepts the resend of a large post while half of the heap is free', async () => {
  await using cleanup = new AsyncDisposableStack();
  const server = await (await starter(cleanup))(128);
  const large = Array.from({ length: 2000 }, (_, i) => ({
    labels: { alertname: 'Storm', instance: `${i}` },
    annotations: { description: `${i}`.padEnd(12_000, '.') },
  }));
  for (let send = 0; send < 2; send++) {
    const response = await postJson(`${server.url}/api/v2/alerts`, large, { timeoutMs: 50_000 });
    expect(response.status).toBe(200);
  }
}, 120_000);

it('starts with more stored silences than its whole heap, and deletes none of them', async () => {
  await using cleanup = new AsyncDisposableStack();
  const start = await starter(cleanup);
  const pendingOf = async ({ url }: Server): Promise<number> =>
    Number(
      /silences\{state="pending"\} (\d+)/.exec((await httpRequest(`${url}/metrics`)).text)?.[1],
    );

  const large = await start(1024);
  for (let i = 0; i < 100; i++)
    await postJson(`${large.url}/api/v2/silences`, {
      ...SILENCE,
      comment: `${i}`.padEnd(1e6, '.'),
    });
  await large.stop();

  const small = await start(96);
  expect(await pendingOf(small)).toBe(24);
  expect((await postBatch(small, 0)).status).toBe(200);
  await small.stop();

  expect(await pendingOf(await start(1024))).toBe(100);
}, 120_000);
