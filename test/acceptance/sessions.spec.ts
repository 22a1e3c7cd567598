import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { AccessFiles, type ApiCall, basic, clientOf } from '../support/access.ts';
import { eventually } from '../support/eventually.ts';
import { type Server, startServer, tocsinProgram } from '../support/servers.ts';
import { expectSignOutOnEveryReplica, signIn } from '../support/sessions.ts';

const LOGIN = { user: 'emergency', password: 'secret' };

it(
  'a sign-out applies to every replica immediately, and after a crash of all',
  () => expectSignOutOnEveryReplica([]),
  180_000,
);

describe('with passwords only', () => {
  const files = new AccessFiles("access: { grants: [{ to: ['basic:emergency'], role: admin }] }");
  let server: Server;
  const as = (headers: Record<string, string>): ApiCall => clientOf(server.url, headers);
  const statusAs = async (headers: Record<string, string>): Promise<number> =>
    (await as(headers)('GET', '/api/v2/alerts')).status;

  beforeAll(async () => {
    server = await startServer({
      program: tocsinProgram(),
      config: 'route: { receiver: r }\nreceivers: [{ name: r }]',
      flags: [...files.flags, '--web.external-url=https://example.org/am', '--web.route-prefix=/'],
    });
  });
  afterAll(async () => {
    await server.stop();
    files.remove();
  });

  it.each([
    ['a script', {}, 'Basic'],
    ['a JSON client', { accept: 'application/json' }, 'Basic'],
    ['the web UI', { accept: 'application/json', referer: 'https://example.org/am/' }, 'Bearer'],
    ['a browser that has signed out', { cookie: 'tocsin_ignore_basic=1' }, 'Bearer'],
  ])('%s gets the right challenge', async (_, headers, scheme) => {
    const response = await as(headers)('GET', '/api/v2/alerts');
    expect(response.headers['www-authenticate']).toBe(`${scheme} realm="Tocsin"`);
  });

  it('the cached password of a browser that has signed out is ignored', async () => {
    const { headers } = await as(basic('emergency'))('POST', '/-/logout');
    const cookie = headers['set-cookie']?.at(-1)?.split(';')[0] ?? '';
    const browser = { ...basic('emergency'), cookie };
    expect([await statusAs(browser), await statusAs(basic('emergency'))]).toEqual([401, 200]);
    const challenge = await as(browser)('GET', '/sign-in?next=%23/status');
    expect(challenge.headers.location).toBe('./?with=password#/status');
  });

  it.each([
    [undefined, 'Path=/am; HttpOnly; SameSite=Lax; Secure'],
    ['http://10.0.0.1:9093/', 'Path=/; HttpOnly; SameSite=Lax'],
    ['http://proxy/a;Domain=b/', 'Path=/a%3BDomain=b; HttpOnly; SameSite=Lax'],
  ])('the cookies for a web UI at %s have %s', async (baseUrl, attributes) => {
    const { headers } = await as({})('POST', '/-/login', { ...LOGIN, baseUrl });
    expect(headers['set-cookie']?.map((each) => each.replace(/^[^;]*; /, ''))).toEqual([
      `Max-Age=604800; ${attributes}`,
      attributes,
    ]);
  });

  it('a sign-out ends the sessions of all paths', async () => {
    const sessions = [await signIn(server.url), await signIn(server.url)];
    await as({ cookie: sessions.map(({ cookie }) => cookie).join('; ') })('POST', '/-/logout');
    expect(await Promise.all(sessions.map(statusAs))).toEqual([401, 401]);
  });

  it('another website can neither sign a user in nor out', async () => {
    const session = await signIn(server.url);
    const site = as({ ...session, origin: 'https://other.example' });
    expect((await site('POST', '/-/login', LOGIN)).status).toBe(403);
    expect((await site('POST', '/-/logout')).status).toBe(403);
    expect(await statusAs(session)).toBe(200);
  });

  it.each([
    [{ user: 'emergency' }, 400],
    [{ ...LOGIN, password: 'x'.repeat(1001) }, 400],
    [{ ...LOGIN, password: 'x'.repeat(1024 * 1024) }, 413],
    [{ ...LOGIN, password: 'wrong' }, 401],
    [{ ...LOGIN, user: 'nobody' }, 401],
  ])('invalid sign-in %# starts no session', async (body, expected) => {
    const { status, headers } = await as({})('POST', '/-/login', body);
    expect([status, headers['set-cookie']]).toEqual([expected, undefined]);
    expect(headers['www-authenticate'] ?? '').not.toContain('Basic');
  });

  it('guesses are throttled, but not a password that was verified before', async () => {
    const guesses = Array.from({ length: 15 }, (_, i) =>
      as({})('POST', '/-/login', { ...LOGIN, password: `guess ${i}` }),
    );
    expect((await Promise.all(guesses)).map(({ status }) => status)).toContain(429);
    expect(await statusAs(await signIn(server.url))).toBe(200);
  });

  it('a changed password ends the session without a reload', async () => {
    const session = await signIn(server.url);
    const users = readFileSync(join(files.directory, 'web.yml'), 'utf8');
    files.write('web.yml', users.replace('$06$', '$07$'));
    await eventually(async () => (await statusAs(session)) === 401, 'the end of the session');
    files.write('web.yml', users);
    await eventually(async () => (await statusAs(basic('emergency'))) === 200, 'the password');
  });

  it("removing access control restores Alertmanager's behaviour", async () => {
    const { cookie } = await signIn(server.url);
    files.writeExtensions('{}');
    await as(basic('emergency'))('POST', '/-/reload');
    const { status, headers } = await as({ cookie })('GET', '/');
    expect([status, headers['www-authenticate']]).toEqual([401, 'Basic']);
    const browser = as({ ...basic('emergency'), cookie: 'tocsin_ignore_basic=1' });
    expect((await browser('POST', '/-/login', LOGIN)).status).toBe(404);
  });
});
