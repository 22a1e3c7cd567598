import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { Agent } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ApiModule } from '../../src/api/api.module.ts';
import { routesOfModule } from '../../src/api/http/routes.ts';
import { httpRequest, getJson, type HttpResponse, postJson } from '../support/http.ts';
import { type Server, startServer, tocsinProgram } from '../support/servers.ts';
import { WebhookSink } from '../support/webhook-sink.ts';

jest.setTimeout(60_000);

const JSON_TYPE = 'application/json';
const FORM_TYPE = 'application/x-www-form-urlencoded';
/** prometheus-operator names receivers `namespace/config/receiver`. */
const LONG_NAME = 'payments/on-call/告警-'.padEnd(600, 'x');
const SILENCE = {
  matchers: [{ name: 'a', value: 'b', isRegex: false }],
  startsAt: '2199-01-01T00:00:00Z',
  endsAt: '2199-01-02T00:00:00Z',
  createdBy: 'ada',
  comment: 'maintenance',
};

/** By path, without the removed API v1, which does not decode bodies. */
const BODY_LIMITS = new Map(
  routesOfModule(ApiModule).flatMap(({ path, bodyLimits }) =>
    bodyLimits === undefined || path.startsWith('/api/v1/') ? [] : [[path, bodyLimits] as const],
  ),
);

const cleanup = new AsyncDisposableStack();
const agent = new Agent({ keepAlive: true });
let server: Server;

beforeAll(async () => {
  cleanup.defer(() => agent.destroy());
  const sink = await WebhookSink.start();
  cleanup.defer(() => sink.close());
  const directory = await mkdtemp(join(tmpdir(), 'tocsin-test-'));
  cleanup.defer(() => rm(directory, { recursive: true, force: true }));
  await writeFile(join(directory, 'link.key'), 'k'.repeat(44));
  const extensions = join(directory, 'tocsin.yml');
  await writeFile(
    extensions,
    `
sources: [{ name: example, kind: grafana }]
relay: { robot_url: '${sink.url('/robot')}' }
acknowledge: { link_key_file: link.key }
access:
  oidc: { issuer: '${sink.url()}', client_id: a, client_secret_file: link.key, session_key_file: link.key }
  grants: [{ to: [anyone], role: admin }]
`,
  );
  server = await startServer({
    program: tocsinProgram(),
    config: `
route: { receiver: nobody }
receivers:
  - name: nobody
  - { name: '${LONG_NAME}', webhook_configs: [{ url: '${sink.url()}' }] }
`,
    prefix: '/am',
    flags: [`--config.extensions=${extensions}`, '--web.route-prefix=/am'],
    env: { NODE_OPTIONS: '--max-old-space-size=384' },
  });
  cleanup.defer(() => server.stop());
});

afterAll(() => cleanup.disposeAsync());

function send(
  pattern: string,
  body: string | Uint8Array,
  contentType: string = pattern.startsWith('/ack/') ? FORM_TYPE : JSON_TYPE,
): Promise<HttpResponse> {
  return httpRequest(server.url + pattern.replaceAll(/\{\w+\}/g, 'example'), {
    method: /\/(named|overrides|swaps|absences)\/[^/]+$/.test(pattern) ? 'PUT' : 'POST',
    headers: { 'content-type': contentType },
    body,
    agent,
  });
}

async function expectRejection(
  request: Promise<HttpResponse>,
  status: number,
  message: string,
): Promise<void> {
  const response = await request;
  expect([response.status, response.text]).toEqual([status, expect.stringContaining(message)]);
  expect((await httpRequest(`${server.url}/-/healthy`)).status).toBe(200);
}

// The server does not start with a POST or PUT route that declares no limits.
describe.each([...BODY_LIMITS])('%s with a 384 MiB heap', (pattern, limits) => {
  const { maxBytes, maxDepth, maxContainers, maxItems, maxStringLength } = limits;
  /** The worst case: as many repetitions as the size limit allows. */
  const filled = (unit: string): string => unit.repeat((maxBytes - 16) / unit.length);

  it('rejects an oversized body', () =>
    expectRejection(send(pattern, Buffer.alloc(maxBytes + 1, ' ')), 413, `${maxBytes} bytes`));

  it('rejects an over-nested body', () =>
    expectRejection(send(pattern, filled('[')), 400, `more than ${maxDepth} levels`));

  it('rejects too many objects', () =>
    expectRejection(send(pattern, `[${filled('{},')}{}]`), 400, `${maxContainers} arrays`));

  it('rejects too many items', () =>
    expectRejection(send(pattern, `[${filled('0,')}0]`), 400, `more than ${maxItems} items`));

  it('rejects an object with too many keys', () =>
    expectRejection(send(pattern, `{${filled('"a":0,')}"a":0}`), 400, 'more than 10000 keys'));

  it('rejects an over-long string', () =>
    expectRejection(send(pattern, `["${filled('x')}"]`), 400, `${maxStringLength} characters`));
});

describe('a form posted to a source', () => {
  it.each([
    ['too many fields', () => 'a=1&'.repeat(1001), 'too many form fields'],
    ['an over-long field', () => `a=1&b=${'x'.repeat(1024 * 1024)}`, 'form too large'],
    ['over-nested JSON', () => `\ufeff ${'['.repeat(1000)}`, 'levels deep'],
  ])('is rejected for %s', (_, body, message) =>
    expectRejection(send('/api/ext/v1/sources/{name}', body(), FORM_TYPE), 400, message),
  );
});

describe.each(['/{client}/webhook', '/ack/{token}'])('a form posted to %s', (pattern) => {
  const { maxItems = 0, maxStringLength = 0 } = BODY_LIMITS.get(pattern) ?? {};

  it.each([
    ['too many fields', () => 'a=1&'.repeat(maxItems + 1), `more than ${maxItems} form fields`],
    ['an over-long field', () => `a=1&b=${'x'.repeat(maxStringLength)}`, 'form field 2'],
    ['over-nested JSON', () => `\ufeff ${'['.repeat(1000)}`, 'levels deep'],
  ])('is rejected for %s', (_, body, message) =>
    expectRejection(send(pattern, body(), FORM_TYPE), 400, message),
  );
});

describe('request bodies', () => {
  it('are limited without a Content-Length', async () => {
    const response = await fetch(`${server.url}/api/ext/v1/explain`, {
      method: 'POST',
      headers: { 'content-type': JSON_TYPE },
      body: new Blob([Buffer.alloc(1024 * 1024 + 1, ' ')]).stream(),
      duplex: 'half',
    });
    expect(response.status).toBe(413);
  });

  it('to /ack/webhook follow the rules of links, not of the relay', async () => {
    await expectRejection(send('/ack/webhook', 'x'.repeat(600_000)), 413, '524288 bytes');
    await expectRejection(send('/ack/webhook', '{}', JSON_TYPE), 415, 'Unsupported');
  });

  it('may hold a large batch of typical alerts, one with a stack trace of 1 MiB', async () => {
    const labels = Object.fromEntries(
      Array.from({ length: 12 }, (_, i) => [`label_${i}`, `华东-payments-api-${i}`]),
    );
    const alerts = Array.from({ length: 10_000 }, (_, i) => ({
      labels: { ...labels, pod: `payments-api-${i}` },
      annotations: { description: i === 0 ? 'at main\n'.repeat(131_072) : '磁盘空间不足' },
    }));
    expect((await postJson(`${server.url}/api/v2/alerts`, alerts)).status).toBe(200);
  });

  it('may hold invalid UTF-8, which becomes U+FFFD as in Alertmanager', async () => {
    const body = Buffer.from('[{"labels":{"alertname":"Latin1","city":"Köln"}}]', 'latin1');
    expect((await send('/api/v2/alerts', body)).status).toBe(200);
    expect(await getJson(`${server.url}/api/v2/alerts?filter=alertname%3DLatin1`)).toMatchObject([
      { labels: { city: 'K\ufffdln' } },
    ]);
  });
});

describe('input that is expensive although its body is within the limits', () => {
  const pattern = 'node-[0-9]+|'.repeat(3000);
  const many = <T>(length: number, make: (name: string) => T): T[] =>
    Array.from({ length }, (_, i) => make(`label_${i}`));
  const filters = many(2, (name) => `${name}=~"${pattern}x"`);
  const TOO_LONG = 'more than 65536 characters of regular expressions';

  it.each<[string, string, unknown]>([
    [
      'got 8000000 characters',
      '/api/v2/alerts',
      [{ labels: { a: 'b' }, endsAt: '告'.repeat(8_000_000) }],
    ],
    [
      'more than 1000 matchers',
      '/api/v2/silences',
      { ...SILENCE, matchers: many(1001, (name) => ({ name, value: 'x', isRegex: false })) },
    ],
    [
      'more than 1000 matchers',
      '/api/ext/v1/silences/named/:name',
      { matchers: [many(1001, (name) => `${name}=x`).join(',')] },
    ],
    [TOO_LONG, '/api/ext/v1/silences/named/:name', { matchers: filters }],
    [
      TOO_LONG,
      '/api/ext/v1/silences/preview',
      { matchers: many(2, (name) => ({ name, operator: '=~', value: pattern })) },
    ],
    [
      TOO_LONG,
      '/api/ext/v1/silences/preview',
      { matchers: [{ name: 'a', operator: '=', value: 'b' }], seen: { filter: filters } },
    ],
  ])('is rejected with "%s" by %s', (message, path, body) =>
    expectRejection(send(path, JSON.stringify(body)), 400, message),
  );

  it.each([
    'v2/alerts?filter',
    'v2/alerts?receiver',
    'v2/silences?filter',
    'ext/v1/alerts?filter',
    'ext/v1/alerts?receiver',
    'ext/v1/matchers?text',
  ])('is rejected in %s', (query) => {
    const value = encodeURIComponent(`a=~"${pattern}${pattern}"`);
    return expectRejection(httpRequest(`${server.url}/api/${query}=${value}`), 400, TOO_LONG);
  });

  it.each([
    'v2/alerts?filter',
    'v2/alerts?receiver',
    'ext/v1/alerts?receiver',
    'ext/v1/history?filter',
  ])('is rejected for its compiled size in %s', (query) => {
    const value = encodeURIComponent(`a=~"${'[a-z]{1000}'.repeat(101)}"`);
    return expectRejection(
      httpRequest(`${server.url}/api/${query}=${value}`),
      400,
      'more than 100000 instructions',
    );
  });
});

it('accepts long names in paths', async () => {
  const path = `/api/ext/v1/receivers/${encodeURIComponent(LONG_NAME)}/test`;
  expect((await httpRequest(server.url + path, { method: 'POST' })).status).toBe(200);
  const named = `/api/ext/v1/silences/named/${encodeURIComponent(LONG_NAME)}`;
  expect((await send(named, '{"matchers":["a=b"]}')).status).toBe(200);
});

describe('April 31', () => {
  const APRIL_31 = '2199-04-31T00:00:00Z';

  it.each([
    ['/api/v2/alerts', [{ labels: { a: 'b' }, endsAt: APRIL_31 }]],
    ['/api/v2/silences', { ...SILENCE, endsAt: APRIL_31 }],
  ])('is rejected by %s', (path, body) =>
    expectRejection(send(path, JSON.stringify(body)), 400, 'parsing time'),
  );

  it.each(['history?from', 'history/alerts?to', 'audit?from', 'alerts?started_after'])(
    'is rejected in %s',
    (query) =>
      expectRejection(
        httpRequest(`${server.url}/api/ext/v1/${query}=${APRIL_31}`),
        400,
        'expected an existing date in RFC 3339',
      ),
  );
});
