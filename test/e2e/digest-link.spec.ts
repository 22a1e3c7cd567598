import { afterEach, expect, it, jest } from '@jest/globals';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { startServer as startChat } from '../../src/receivers/testing/test-server.ts';
import { httpRequest, postJson } from '../support/http.ts';
import { type Server, startServer, tocsinProgram } from '../support/servers.ts';

jest.setTimeout(120_000);

const cleanups: (() => Promise<void>)[] = [];
afterEach(async () => {
  for (const cleanup of cleanups.splice(0).reverse()) await cleanup();
});

function nodesIn(text: string): ReadonlySet<string> {
  return new Set(text.match(/node-\d+/g));
}

it("opens exactly a digest's groups with its acknowledgement link, after a restart", async () => {
  const digest = Promise.withResolvers<string>();
  const chat = await startChat({
    respond: ({ body }, response) => {
      if (nodesIn(body).size > 1) digest.resolve(body);
      response.end('{"errcode":0}');
    },
  });
  const directory = await mkdtemp(join(tmpdir(), 'tocsin-digest-'));
  cleanups.push(
    () => chat.close(),
    () => rm(directory, { recursive: true, force: true }),
  );
  const extensions = {
    acknowledge: { link_key_file: 'link.key' },
    // DingTalk's rate limit is enforced from the first request, so 40 groups make a digest.
    receivers: [{ name: 'chat', dingtalk_configs: [{ webhook_url: chat.origin }] }],
  };
  await writeFile(join(directory, 'link.key'), 'k'.repeat(32));
  await writeFile(join(directory, 'extensions.yml'), JSON.stringify(extensions));
  const start = async (): Promise<Server> => {
    const server = await startServer({
      program: tocsinProgram(),
      config:
        '{ route: { receiver: chat, group_by: [node], group_wait: 1s }, receivers: [{ name: chat }] }',
      flags: [`--config.extensions=${join(directory, 'extensions.yml')}`],
      storage: join(directory, 'data'),
    });
    cleanups.push(() => server.stop());
    return server;
  };

  const sender = await start();
  const alerts = Array.from({ length: 40 }, (_, i) => ({
    labels: { alertname: 'Down', node: `node-${i}` },
  }));
  await postJson(`${sender.url}/api/v2/alerts`, alerts);
  const message = await digest.promise;
  await sender.stop();

  const restarted = await start();
  const [path = ''] = /\/ack\/\w+/.exec(message) ?? [];
  const page = await httpRequest(restarted.url + path);
  expect(nodesIn(message).size).toBeLessThan(alerts.length);
  expect(nodesIn(page.text)).toEqual(nodesIn(message));
});
