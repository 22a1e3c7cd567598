import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { httpRequest } from '../support/http.ts';
import type { HttpResponse } from '../support/http.ts';
import { startServer, tocsinProgram } from '../support/servers.ts';
import type { Server } from '../support/servers.ts';
import { WebhookSink } from '../support/webhook-sink.ts';
import { rootRoute, simple } from './configs.ts';

jest.setTimeout(60_000);

const cleanup = new AsyncDisposableStack();
let sink: WebhookSink;
let server: Server;

/** The password is `secret`. */
const USERS =
  'basic_auth_users: { ada: $2b$05$T67y8DswWOlU8gjSnIepFOAbdK.BV.cP2rkwLAHxGVsVv/YxTS2sC }\n';

beforeAll(async () => {
  sink = await WebhookSink.start();
  cleanup.defer(() => sink.close());
  const directory = await mkdtemp(join(tmpdir(), 'tocsin-test-'));
  cleanup.defer(() => rm(directory, { recursive: true, force: true }));
  await writeFile(join(directory, 'web.yml'), USERS);
  await writeFile(
    join(directory, 'more.yml'),
    [
      'sources:',
      '  - { name: grafana, kind: grafana, token: t1, labels: { env: prod } }',
      '  - name: builds',
      '    kind: json',
      '    token: t2',
      '    mapping:',
      '      list: builds',
      '      labels: { alertname: BuildFailed, job: "{{ .job.name | toLower }}", number: "{{ .id }}" }',
      '      status: \'{{ if eq .result "ok" }}resolved{{ else }}firing{{ end }}\'',
      '  - { name: aws, kind: json, service: aws_sns, token: t3 }',
      'relay:',
      `  robot_url: ${sink.url('/robot')}`,
      '',
    ].join('\n'),
  );
  server = await startServer({
    program: tocsinProgram(),
    config: simple(rootRoute({ group_wait: '100ms', group_interval: '100ms' }), sink.url('/main')),
    flags: [
      `--config.extensions=${join(directory, 'more.yml')}`,
      `--web.config.file=${join(directory, 'web.yml')}`,
    ],
  });
  cleanup.defer(() => server.stop());
});

afterAll(() => cleanup.disposeAsync());

function send(name: string, token: string, body: unknown): Promise<HttpResponse> {
  return httpRequest(`${server.url}/api/ext/v1/sources/${name}`, {
    method: 'POST',
    headers: { authorization: `Bearer ${token}`, 'content-type': 'text/plain' },
    body: JSON.stringify(body),
  });
}

const grafana = (status: string): unknown => ({
  alerts: [
    {
      status,
      labels: { alertname: 'Disk' },
      annotations: {},
      startsAt: '2026-01-01T00:00:00Z',
      endsAt: status === 'firing' ? '0001-01-01T00:00:00Z' : '2026-01-01T00:01:00Z',
    },
  ],
});

describe('a source', () => {
  it('of kind grafana sends firing and resolved notifications', async () => {
    for (const status of ['firing', 'resolved']) {
      expect(await send('grafana', 't1', grafana(status))).toMatchObject({
        status: 200,
        text: '{"alerts":1,"remarks":[]}',
      });
      const all = await sink.waitUntil(
        (got) => got.some(({ payload }) => payload.status === status),
        10_000,
      );
      expect(all.at(-1)?.payload.alerts[0]?.labels).toEqual({
        alertname: 'Disk',
        env: 'prod',
        source: 'grafana',
      });
    }
  });

  it('with a mapping runs its templates over the items of the list', async () => {
    const builds = [{ id: 12345678, job: { name: 'Shop' }, result: 'failed' }];
    expect((await send('builds', 't2', { builds })).status).toBe(200);
    const all = await sink.waitUntil(
      (got) => got.some(({ text }) => text.includes('Build')),
      10_000,
    );
    expect(all.at(-1)?.payload.alerts[0]?.labels).toEqual({
      alertname: 'BuildFailed',
      job: 'shop',
      number: '12345678',
      source: 'builds',
    });
  });

  it('accepts PUT and UTF-16', async () => {
    const body = { alerts: [{ labels: { alertname: '磁盘' } }] };
    const response = await httpRequest(`${server.url}/api/ext/v1/sources/grafana?token=t1`, {
      method: 'PUT',
      headers: { 'content-type': 'application/json' },
      body: Buffer.from(`\ufeff${JSON.stringify(body)}`, 'utf16le'),
    });
    expect(response.status).toBe(200);
    await sink.waitUntil((got) => got.some(({ text }) => text.includes('磁盘')), 10_000);
  });

  it('does not confirm a subscription at an unlisted host', async () => {
    const { status, text } = await send('aws', 't3', {
      Type: 'SubscriptionConfirmation',
      SubscribeURL: sink.url('/confirm'),
    });
    expect([status, text]).toEqual([400, expect.stringContaining('add \\"127.0.0.1')]);
    expect(sink.deliveries.some(({ path }) => path === '/confirm')).toBe(false);
  });

  it.each([
    ['a wrong token', 'grafana', 'no', {}, 401, 'Unauthorized'],
    ['the token of another', 'grafana', 't2', {}, 401, 'Unauthorized'],
    ['a name that is none', 'nobody', 't1', {}, 401, 'Unauthorized'],
    ['a body of another form', 'builds', 't2', { jobs: [] }, 400, 'missing required field'],
  ])('rejects %s', async (_, name, token, body, status, text) => {
    const response = await send(name, token, body);
    expect([response.status, response.text]).toEqual([status, expect.stringContaining(text)]);
  });
});

describe('with web users, a 401', () => {
  it.each([
    ['no credentials', {}],
    ['wrong credentials', { authorization: `Basic ${btoa('x:wrong')}` }],
  ])('names a realm at a source, as Amazon SNS requires: %s', async (_, headers) => {
    const url = `${server.url}/api/ext/v1/sources/aws`;
    const response = await httpRequest(url, { method: 'POST', headers, body: '{}' });
    expect(response.status).toBe(401);
    expect(response.headers['www-authenticate']).toBe('Basic realm="Tocsin"');
  });
});

describe('the relay', () => {
  const relay = (query: string, body = ''): Promise<HttpResponse> =>
    httpRequest(`${server.url}/gateway/webhook?${query}`, {
      method: 'POST',
      headers: { authorization: `Basic ${Buffer.from('ada:secret').toString('base64')}` },
      body,
    });

  it('forwards a message to a chat robot, or the body fields if there is no message', async () => {
    expect((await relay('sender_type=rtx_group&sender=KEY&message={{x}}')).status).toBe(200);
    expect((await relay('sender_type=rtx_group&sender=KEY', '{"status":"firing"}')).status).toBe(
      200,
    );
    const got = sink.deliveries.filter(({ path }) => path === '/robot?key=KEY');
    expect(got.map(({ text }) => JSON.parse(text) as unknown)).toEqual([
      { msgtype: 'text', text: { content: '{{x}}' } },
      { msgtype: 'text', text: { content: '{\n "status": "firing"\n}' } },
    ]);
  });

  it('names the invalid parameter', async () => {
    const { status, text } = await relay('sender_type=sms');
    expect([status, text]).toEqual([400, expect.stringContaining('expected wechat or rtx_group')]);
  });
});
