import { afterEach, beforeEach, expect, it, jest } from '@jest/globals';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { httpRequest, getJson, postJson } from '../support/http.ts';
import { startServer, tocsinProgram } from '../support/servers.ts';
import type { Server } from '../support/servers.ts';
import { WebhookSink } from '../support/webhook-sink.ts';
import { rootRoute, simple } from './configs.ts';

jest.setTimeout(60_000);

let sink: WebhookSink;
let directory: string;
let file: string;

beforeEach(async () => {
  sink = await WebhookSink.start();
  directory = await mkdtemp(join(tmpdir(), 'tocsin-test-'));
  file = join(directory, 'tocsin.yml');
});

afterEach(async () => {
  await sink.close();
  await rm(directory, { recursive: true, force: true });
});

function start(): Promise<Server> {
  return startServer({
    program: tocsinProgram(),
    config: simple(rootRoute({ group_wait: '100ms', group_interval: '100ms' }), sink.url('/main')),
    flags: [`--config.extensions=${file}`],
  });
}

function extensions(path: string): string {
  return [
    'receivers:',
    '  - name: default',
    `    webhook_configs: [{ url: "${sink.url(path)}" }]`,
    `    feishu_configs: [{ webhook_url: "${sink.url(`${path}-feishu`)}" }]`,
    '',
  ].join('\n');
}

async function notifiedOf(
  server: Server,
  name: string,
  ...paths: readonly string[]
): Promise<void> {
  await postJson(`${server.url}/api/v2/alerts`, [{ labels: { alertname: name } }]);
  await sink.waitUntil((all) => {
    const notified = new Set(all.filter(({ text }) => text.includes(name)).map(({ path }) => path));
    return paths.every((path) => notified.has(path));
  }, 10_000);
}

it('the extensions file adds integrations, which are reloaded and omitted from the status', async () => {
  await writeFile(file, extensions('/more'));
  const server = await start();
  try {
    await notifiedOf(server, 'first', '/main', '/more', '/more-feishu');
    expect(await getJson(`${server.url}/api/v2/receivers`)).toMatchObject([{ name: 'default' }]);
    const { text } = await httpRequest(`${server.url}/api/v2/status`);
    expect(text).not.toMatch(/more|feishu/);

    await writeFile(file, extensions('/other'));
    expect((await httpRequest(`${server.url}/-/reload`, { method: 'POST' })).status).toBe(200);
    await notifiedOf(server, 'second', '/main', '/other', '/other-feishu');
    const late = sink.deliveries.filter(({ path, text: said }) => {
      return path.startsWith('/more') && said.includes('second');
    });
    expect(late).toEqual([]);
  } finally {
    await server.stop();
  }
});

it('an invalid extensions file is rejected with its error, and the previous configuration stays active', async () => {
  await writeFile(file, extensions('/more'));
  const server = await start();
  try {
    await writeFile(file, 'receivers:\n  - name: default\n    digets: false\n');
    const { status, text } = await httpRequest(`${server.url}/-/reload`, { method: 'POST' });
    expect(status).toBe(500);
    expect(text).toContain(
      'tocsin.yml:3:5: receivers[0].digets: field digets not found, did you mean digest?',
    );
    await notifiedOf(server, 'third', '/main', '/more');
  } finally {
    await server.stop();
  }
});
