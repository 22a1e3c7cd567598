import { afterEach, beforeEach, expect, it, jest } from '@jest/globals';
import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { brotliDecompressSync } from 'node:zlib';
import {
  alibaba,
  cloudWatch,
  kuma,
  legacyGrafana,
  SOURCES_YAML,
  webhook,
  zabbix,
} from '../../src/alerts/sources/testing/messages.ts';
import type { Timeline } from '../../src/contract/timeline.ts';
import { clockAt } from '../support/clock-at.ts';
import { httpRequest, getJson, postJson } from '../support/http.ts';
import { type Server, startServer, tocsinProgram } from '../support/servers.ts';

jest.setTimeout(60_000);

let cleanup: AsyncDisposableStack;
let directory: string;

beforeEach(async () => {
  cleanup = new AsyncDisposableStack();
  directory = await mkdtemp(join(tmpdir(), 'tocsin-test-'));
  cleanup.defer(() => rm(directory, { recursive: true, force: true }));
  await writeFile(
    join(directory, 'tocsin.yml'),
    `${SOURCES_YAML}  - { name: private, kind: grafana, token: t }\n`,
  );
});

afterEach(() => cleanup.disposeAsync());

async function start(nowMs?: number): Promise<Server> {
  const server = await startServer({
    program: tocsinProgram(),
    config: 'route: { receiver: r }\nreceivers: [{ name: r }]',
    flags: [`--config.extensions=${join(directory, 'tocsin.yml')}`],
    storage: join(directory, 'data'),
    env: clockAt(nowMs),
  });
  cleanup.defer(() => server.stop());
  return server;
}

async function send(server: Server, name: string, body: unknown): Promise<void> {
  const response = await httpRequest(`${server.url}/api/ext/v1/sources/${name}`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: typeof body === 'string' ? body : JSON.stringify(body),
  });
  expect(response.status).toBe(200);
}

async function firing(server: Server): Promise<readonly string[]> {
  const alerts = (await getJson(`${server.url}/api/v2/alerts`)) as readonly {
    fingerprint: string;
  }[];
  return alerts.map(({ fingerprint }) => fingerprint).sort();
}

it('keeps an alert and its identity when the process is killed right after the 200', async () => {
  const first = await start();
  await send(first, 'zabbix', zabbix({ event_id: '9' }));
  first.program.signal('SIGKILL');
  await first.program.exited;

  const second = await start();
  expect(await firing(second)).toHaveLength(1);
  const edited = { event_name: 'Disk', event_nseverity: '5', trigger_id: '' };
  await send(second, 'zabbix', zabbix({ event_id: '9', event_value: '0', ...edited }));
  expect(await firing(second)).toEqual([]);
});

it('keeps an alert that a user resolved until its source sends it again', async () => {
  const first = await start();
  await send(first, 'zabbix', zabbix({ event_id: '9' }));
  const [fingerprint] = await firing(first);
  const resolve = async ({ url }: Server): Promise<number> => {
    const body = { by: '张三', comment: 'host was removed' };
    return (await postJson(`${url}/api/ext/v1/alerts/${fingerprint}/resolve`, body)).status;
  };
  expect(await resolve(first)).toBe(204);
  first.program.signal('SIGKILL');
  await first.program.exited;

  const second = await start();
  expect(await firing(second)).toEqual([]);
  expect(await resolve(second)).toBe(404);
  expect(await getJson(`${second.url}/api/ext/v1/audit`)).toMatchObject({
    entries: [
      {
        action: 'alert resolved',
        target: fingerprint,
        by: '张三',
        after: { comment: 'host was removed', labels: { source: 'zabbix' } },
      },
    ],
  });
  const resolutions = async (): Promise<unknown> => {
    const url = `${second.url}/api/ext/v1/alerts/${fingerprint}/timeline`;
    const { events } = (await getJson(url)) as Timeline;
    return events.filter(({ kind }) => kind === 'resolved').map(({ by, comment }) => [by, comment]);
  };
  expect(await resolutions()).toEqual([['张三', 'host was removed']]);
  await send(second, 'zabbix', zabbix({ event_id: '9' }));
  expect(await firing(second)).toEqual([fingerprint]);
  await send(second, 'zabbix', zabbix({ event_id: '9', event_value: '0' }));
  expect(await resolutions()).toEqual([[undefined, undefined]]);
});

it('resolves the alerts that release ac3e5e2 stored, even if they were edited since', async () => {
  const fixture = await readFile(new URL('./fixtures/sources-ac3e5e2.db.br', import.meta.url));
  await mkdir(join(directory, 'data/tocsin'), { recursive: true });
  await writeFile(join(directory, 'data/tocsin/state.db'), brotliDecompressSync(fixture));
  // The stored alerts end at 2027-01-01T18:32Z.
  const server = await start(Date.parse('2026-12-26T00:00:00Z'));
  const stored = await firing(server);
  expect(stored).toHaveLength(8);

  // These would get new labels now. A repeat must not resolve them and fire again.
  await send(server, 'kuma', kuma(0));
  await send(server, 'site-b', webhook('firing', { alertname: 'Queue', source: 'orders' }));
  expect(await firing(server)).toEqual(stored);

  const recoveries = [
    ['zabbix', zabbix({ event_id: '9', event_value: '0', event_nseverity: '5' })],
    ['kuma', kuma(1, { name: 'store' })],
    ['aws', cloudWatch('OK', { Trigger: { MetricName: 'Load' } })],
    ['alibaba', alibaba('OK', { alertName: 'CPU' })],
    ['grafana', legacyGrafana('ok', { ruleName: 'Storage' })],
    ['grafana', webhook('resolved', { alertname: 'Memory', env: 'staging' })],
    ['site-b', webhook('resolved', { alertname: 'Queue', source: 'orders' })],
    ['jobs', '{"job":1234567890123456781,"status":"resolved"}'],
  ] as const;
  for (const [index, [name, body]] of recoveries.entries()) {
    await send(server, name, body);
    expect([name, (await firing(server)).length]).toEqual([name, 7 - index]);
  }
});

it('challenges a request without the token when there are no web users', async () => {
  const { url } = await start();
  const { status, headers } = await httpRequest(`${url}/api/ext/v1/sources/private`, {
    method: 'POST',
  });
  expect([status, headers['www-authenticate']]).toEqual([401, 'Basic realm="Tocsin"']);
});
