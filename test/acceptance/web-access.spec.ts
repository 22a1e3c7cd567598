import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { eventually } from '../support/eventually.ts';
import { httpRequest, type HttpResponse, type HttpRequestOptions } from '../support/http.ts';
import { type Server, startServer, tocsinProgram } from '../support/servers.ts';

const CONFIG = 'route: { receiver: nobody }\nreceivers: [{ name: nobody }]\n';
/** The bcrypt hash of `secret`. */
const HASH = '$2b$06$qPlNvhDv12A2PU6JGm8vnuczCTyQHl0cbeT2Vsz93Y73YOiDd6gaa';
const WEB = `basic_auth_users: { alice: ${HASH} }\nhttp_server_config: { headers: { X-Frame-Options: deny } }\n`;
const ALERT = '[{"labels":{"alertname":"a"}}]';
/** The time within which a configuration change takes effect. Requests are retried until then. */
const SEEN_MS = 5000;

let directory: string;
let webFile: string;
let server: Server;

beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), 'tocsin-web-'));
  webFile = join(directory, 'web.yml');
  await writeFile(webFile, WEB);
  server = await startServer({
    program: tocsinProgram(),
    config: CONFIG,
    prefix: '/x',
    flags: [
      `--web.config.file=${webFile}`,
      '--web.route-prefix=/x',
      '--web.allow-origin=https://karma.example.com',
    ],
  });
});
afterAll(async () => {
  await server.stop();
  await rm(directory, { recursive: true });
});

function as(user: string, password: string): Record<string, string> {
  return { authorization: `Basic ${Buffer.from(`${user}:${password}`).toString('base64')}` };
}

const ALICE = as('alice', 'secret');

function to(path: string, options: HttpRequestOptions = {}): Promise<HttpResponse> {
  return httpRequest(server.url + path, options);
}

function post(path: string, headers: Record<string, string>, body?: string): Promise<HttpResponse> {
  const type: Record<string, string> =
    body === undefined ? {} : { 'content-type': 'application/json' };
  return to(path, {
    method: 'POST',
    headers: { ...type, ...headers },
    ...(body === undefined ? {} : { body }),
  });
}

describe('with users', () => {
  it.each(['/-/healthy', '/-/ready'])('%s needs no authentication', async (path) => {
    expect((await to(path)).status).toBe(200);
    expect((await to(path, { method: 'HEAD' })).status).toBe(200);
  });

  it.each([
    '/',
    '/metrics',
    '/api/v2/status',
    '/api/v2/alerts',
    '/api/v1/alerts',
    '/api/ext/v1/me',
    '/none',
    '/-/healthy/',
    '//-/healthy',
    '/-/healthy/..',
    '/-/healthy/../../api/v2/alerts',
    '/%2d/healthy',
    '/assets/x.js',
  ])('%s requires authentication', async (path) => {
    const { status, headers, text } = await to(path);
    expect([status, text, headers['www-authenticate']]).toEqual([401, 'Unauthorized\n', 'Basic']);
    expect(headers['x-frame-options']).toBe('deny');
  });

  it('paths outside the route prefix require authentication', async () => {
    const { origin } = new URL(server.url);
    for (const path of ['/', '/-/healthy', '/api/v2/alerts'])
      expect((await httpRequest(origin + path)).status).toBe(401);
  });

  it.each([
    ['nobody', {}],
    ['a user with another password', as('alice', 'Secret')],
    ['an unknown user with the password', as('bob', 'secret')],
    ['a user without one', as('alice', '')],
    ['another scheme', { authorization: 'Bearer secret' }],
  ])('rejects alerts from %s', async (_, headers) => {
    expect((await post('/api/v2/alerts', headers, ALERT)).status).toBe(401);
    expect((await post('/api/v2/alerts?common', headers, ALERT)).status).toBe(401);
    expect((await post('/-/reload', headers)).status).toBe(401);
    expect((await to('/api/v2/alerts', { headers: ALICE })).text).toBe('[]\n');
  });

  it('accepts and identifies an authenticated user', async () => {
    expect(JSON.parse((await to('/api/ext/v1/me', { headers: ALICE })).text)).toEqual({
      user: 'alice',
    });
    expect((await post('/-/reload', ALICE)).status).toBe(200);
    expect((await post('/api/v2/alerts', ALICE, ALERT)).status).toBe(200);
    const { text, headers } = await to('/api/v2/alerts', { headers: ALICE });
    expect(text).toContain('"alertname":"a"');
    expect(headers['x-frame-options']).toBe('deny');
  });
});

describe('a cross-origin page', () => {
  const PATHS = [
    '/-/reload',
    '/api/v2/alerts',
    '/api/v2/silences',
    '/api/ext/v1/receivers/nobody/test',
  ];

  it.each(PATHS)('cannot make changes through %s', async (path) => {
    for (const headers of [
      { origin: 'https://evil.example' },
      { origin: 'null' },
      { 'sec-fetch-site': 'cross-site' },
    ])
      expect((await post(path, { ...ALICE, ...headers }, '[]')).status).toBe(403);
  });

  it('gets no CORS header, so a browser hides the response from it', async () => {
    const headers = { ...ALICE, origin: 'https://evil.example' };
    const response = await to('/api/v2/alerts', { headers });
    expect([response.status, response.headers['access-control-allow-origin']]).toEqual([
      200,
      undefined,
    ]);
  });

  it('can make changes if --web.allow-origin allows it', async () => {
    const headers = {
      ...ALICE,
      origin: 'https://karma.example.com',
      'sec-fetch-site': 'cross-site',
    };
    expect((await post('/-/reload', headers)).status).toBe(200);
  });

  it('can expire a silence with credentials if --web.allow-origin allows it', async () => {
    const origin = 'https://karma.example.com';
    const path = '/api/v2/silence/19908f69-4e86-4534-bad9-7137b498b949';
    const preflight = { origin, 'access-control-request-method': 'DELETE' };
    const responses = [
      await to(path, { method: 'OPTIONS', headers: preflight }),
      await to(path, { method: 'DELETE', headers: { ...ALICE, origin } }),
    ];
    expect(responses.map(({ status }) => status)).toEqual([204, 404]);
    for (const { headers } of responses)
      expect(headers).toMatchObject({
        'access-control-allow-origin': origin,
        'access-control-allow-credentials': 'true',
      });
    expect((await to(path, { method: 'DELETE', headers: preflight })).status).toBe(401);
  });

  it('is named in the log when it is rejected', async () => {
    await to('/api/v2/silence/x', { method: 'DELETE', headers: { origin: 'https://new.example' } });
    await eventually(
      () => /reason=cross_site .*origin=https:\/\/new\.example/.test(server.program.output),
      'the log line',
    );
  });

  it('can change only API v2 if --web.cors.origin matches it', async () => {
    const flags = [String.raw`--web.cors.origin=https://\w+\.example\.org`];
    const other = await startServer({ program: tocsinProgram(), config: CONFIG, flags });
    const from = async (origin: string, path: string): Promise<unknown[]> => {
      const { status, headers } = await httpRequest(other.url + path, {
        method: 'POST',
        headers: { origin, 'content-type': 'application/json' },
        body: ALERT,
      });
      return [status, headers['access-control-allow-origin']];
    };
    try {
      const origin = 'https://karma.example.org';
      expect(await from(origin, '/api/v2/alerts')).toEqual([200, origin]);
      expect(await from(origin, '/-/reload')).toEqual([403, undefined]);
      expect(await from('https://evil.example', '/api/v2/alerts')).toEqual([403, undefined]);
    } finally {
      await other.stop();
    }
  });

  it('is distinguished from the web UI', async () => {
    const headers = { ...ALICE, origin: new URL(server.url).origin };
    expect((await post('/-/reload', headers)).status).toBe(200);
    expect((await post('/api/v2/alerts', headers, ALERT)).status).toBe(200);
  });
});

describe('a change to the web configuration', () => {
  const untilStatus = (status: number, headers: Record<string, string>): Promise<void> =>
    eventually(
      async () => (await to('/metrics', { headers })).status === status,
      `status ${status}`,
      SEEN_MS,
    );

  it('takes effect without a restart, unless it is invalid', async () => {
    await writeFile(webFile, WEB.replace('alice', 'carol'));
    await untilStatus(401, ALICE);
    await untilStatus(200, as('carol', 'secret'));
    await writeFile(webFile, 'nonsense: 1');
    // Only a request triggers a reload.
    await eventually(async () => {
      await to('/metrics', { headers: as('carol', 'secret') });
      return server.program.output.includes('field nonsense not found');
    }, 'the failed reload');
    expect((await to('/metrics', { headers: as('carol', 'secret') })).status).toBe(200);
    await writeFile(webFile, `${WEB}rate_limit: { interval: 1h, burst: 1 }\n`);
    await untilStatus(429, ALICE);
    expect((await to('/-/healthy')).status).toBe(200);
    await writeFile(webFile, WEB);
    await untilStatus(200, ALICE);
  });
});

describe('repeated failed logins', () => {
  it('are throttled without locking out other clients', async () => {
    const statuses: number[] = [];
    // Stops at the first 429, because the throttle may regain an attempt before any later request.
    for (let i = 0; i < 15 && !statuses.includes(429); i++)
      statuses.push((await to('/metrics', { headers: as('alice', String(i)) })).status);
    expect(statuses).toContain(401);
    expect(statuses.at(-1)).toBe(429);
    expect((await to('/metrics', { headers: ALICE })).status).toBe(200);
  });
});

describe('an invalid web configuration', () => {
  it('fails startup and names the location', async () => {
    const file = join(directory, 'wrong.yml');
    await writeFile(file, 'basic_auth_users:\n  alice: hunter2\n');
    const start = startServer({
      program: tocsinProgram(),
      config: CONFIG,
      flags: [`--web.config.file=${file}`],
    });
    await expect(start).rejects.toThrow(
      `${file}:2:10: basic_auth_users.alice: crypto/bcrypt: hashedSecret too short`,
    );
  });
});
