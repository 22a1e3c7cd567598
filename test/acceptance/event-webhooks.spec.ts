import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { json } from 'node:stream/consumers';
import { afterAll, beforeAll, expect, it, jest } from '@jest/globals';
import { codeBlocks } from '../../scripts/docs/markdown.ts';
import { readRepositoryFile } from '../../scripts/docs/repository.ts';
import { AccessFiles, type ApiCall, clientOf } from '../support/access.ts';
import { eventually } from '../support/eventually.ts';
import { type Server, startServer, tocsinProgram } from '../support/servers.ts';
import { WebhookSink } from '../support/webhook-sink.ts';

const WAIT_MS = 40_000;
const EXT = '/api/ext/v1';
const [MAIN = '', RECIPE = ''] = codeBlocks(
  readRepositoryFile('docs/reference/event-webhooks.md'),
).map(({ text }) => text);

jest.setTimeout(120_000);
const cleanup = new AsyncDisposableStack();
/** The members of each Slack user group. */
const groups = new Map<string, string>();
const slack = createServer((request, response) => {
  void json(request).then((body) => {
    const { usergroup, users } = body as { usergroup: string; users: string };
    const ok = request.headers.authorization === 'Bearer xoxb-valid';
    if (ok) groups.set(usergroup, users);
    response.end(JSON.stringify(ok ? { ok } : { ok, error: 'invalid_auth' }));
  });
});
let files: AccessFiles;
let sink: WebhookSink;
let server: Server;
let api: ApiCall;

async function cover(id: string, member: string): Promise<void> {
  const [startsAt, endsAt] = [0, 3_600_000].map((ms) => new Date(Date.now() + ms).toISOString());
  const override = { member, startsAt, endsAt, createdBy: member };
  expect((await api('PUT', `${EXT}/schedules/ops/overrides/${id}`, override)).status).toBe(200);
}

beforeAll(async () => {
  await once(slack.listen(0, '127.0.0.1'), 'listening');
  cleanup.defer(() => void slack.close());
  sink = await WebhookSink.start();
  cleanup.defer(() => sink.close());
  const today = new Date(Date.now() - 3_600_000).toISOString().slice(0, 16);
  const extensions = RECIPE.replace(/\d{4}-\d\d-\d\dT09:00/, today)
    .replace('https://slack.com', `http://127.0.0.1:${(slack.address() as AddressInfo).port}`)
    .replace('receivers:\n', `$&  - { name: ops, webhook_configs: [{ url: '${sink.url()}' }] }\n`)
    .replace('event_webhooks:\n', '$&  - { receiver: ops, types: [on_call_changed] }\n');
  files = new AccessFiles(extensions);
  cleanup.defer(() => files.remove());
  files.write('slack.token', 'xoxb-valid');
  const flags = [`--config.extensions=${files.directory}/extensions.yml`];
  server = await startServer({ program: tocsinProgram(), config: MAIN, flags });
  cleanup.defer(() => server.stop());
  api = clientOf(server.url, {});
});
afterAll(() => cleanup.disposeAsync());

it("the manual's recipe keeps a Slack group current", async () => {
  await eventually(() => groups.get('S0ONCALL') === 'U01ALICE', 'alice in the group', WAIT_MS);
  await cover('first', 'bob');
  await eventually(() => groups.get('S0ONCALL') === 'U02BOB', 'bob in the group', WAIT_MS);
});

it("a webhook without a payload gets the documented fields, and none of the person's", async () => {
  const [, delivery] = await sink.waitUntil(({ length }) => length === 2, WAIT_MS);
  expect(delivery?.headers).toMatchObject({
    'content-type': 'application/json',
    'idempotency-key': expect.any(String),
  });
  expect(delivery?.payload).toEqual({
    id: expect.stringMatching(/^[\da-f]{32}$/),
    type: 'on_call_changed',
    at: expect.stringMatching(/^\d{4}-.+Z$/),
    schedule: 'ops',
    member: 'bob',
    previous: 'alice',
  });
});

it('an error that Slack returns with status 200 is reported, and a corrected token ends it', async () => {
  files.write('slack.token', 'xoxb-revoked');
  await cover('second', 'alice');
  const warning = /failed to send webhook event.*slack-group\/webhook\[0\].*invalid_auth/;
  await eventually(() => warning.test(server.program.output), 'the warning', WAIT_MS);
  expect((await api('GET', '/metrics')).text).toContain(
    'tocsin_event_webhooks_failing{receiver="slack-group"} 1',
  );
  files.write('slack.token', 'xoxb-valid');
  await api('POST', '/-/reload');
  await eventually(() => groups.get('S0ONCALL') === 'U01ALICE', 'alice in the group', WAIT_MS);
});
