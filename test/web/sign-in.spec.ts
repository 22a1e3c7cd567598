import { once } from 'node:events';
import { createServer, request as httpRequest } from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterAll, afterEach, beforeAll, describe, expect, it, jest } from '@jest/globals';
import type { Page } from 'playwright-core';
import { fixturePath } from '../../src/receivers/testing/certificates.ts';
import { AccessFiles, bearer, clientOf, keyOf, silenceBody } from '../support/access.ts';
import { type Server, startServer, tocsinProgram } from '../support/servers.ts';
import { type Looks, TestBrowser } from './browser.ts';
import { TestProvider } from './oidc-provider.ts';
import { eventually } from '../support/eventually.ts';

jest.setTimeout(90_000);

/** The second route matches no alert; it only puts an integration on the status page. */
const CONFIG = `
route: { receiver: nobody, group_by: [alertname], routes: [{ matchers: [a="b"], receiver: idle }] }
receivers: [{ name: nobody }, { name: idle, webhook_configs: [{ url: 'http://127.0.0.1:1/' }] }]
`;
const ACCOUNTS = {
  dba: { preferred_username: '王芳', groups: ['staff', 'db'] },
  reader: { preferred_username: 'reader', groups: ['staff'] },
  guest: { preferred_username: 'guest', groups: [] },
};
const EMERGENCY = { username: 'emergency', password: 'secret' };
const ALERTS = ['db', 'web'].map((team) => ({ labels: { alertname: 'DiskFull', team } }));

const extensions = (oidc: string): string => `
silence_rules: { max_duration: 7d }
access:
  tokens: [{ name: admin, token_file: admin.key }]
  proxy: { from: [127.0.0.2] }
  ${oidc}
  grants:
    - { to: ['group:staff', 'proxy:dba'], role: viewer }
    - { to: ['group:db'], role: responder, matchers: ['team="db"'] }
    - { to: ['token:admin', 'basic:emergency'], role: admin }
`;
const oidcOf = (issuer: string, session: string): string =>
  `oidc: { issuer: '${issuer}', client_id: tocsin, client_secret_file: client.key, session_key_file: session.key, session: ${session}, http_config: { tls_config: { ca_file: '${fixturePath('ca')}' } } }`;

const browser = new TestBrowser();
const pages: Page[] = [];
afterEach(async () => {
  for (const page of pages.splice(0)) {
    await page.context().clearCookies();
    await page.close();
  }
});
afterAll(() => browser.close());

async function open(url: string, looks: Looks = {}): Promise<Page> {
  const { page } = await browser.open(url, looks);
  page.setDefaultTimeout(30_000);
  pages.push(page);
  return page;
}

async function signIn(page: Page, account: keyof typeof ACCOUNTS): Promise<void> {
  await page.getByRole('link', { name: 'Sign in with SSO' }).click();
  await page.getByRole('link', { name: account }).click();
}

async function submitPassword(page: Page): Promise<void> {
  await page.getByLabel('User name').fill(EMERGENCY.username);
  await page.getByLabel('Password').fill(EMERGENCY.password);
  await page.getByRole('button', { name: 'Sign in', exact: true }).click();
}

const untilSignedIn = (page: Page, name: string): Promise<void> =>
  page.getByRole('button', { name: `Account: ${name}` }).waitFor();

describe.each(['', '/tocsin'])('two replicas under the route prefix "%s"', (prefix) => {
  let files: AccessFiles;
  let provider: TestProvider;
  let replicas: Server[];
  let url: string;
  /** The load balancer sends callbacks to the second replica, and everything else to the first. */
  const balancer = createServer((request, response) => {
    const { port } = new URL(replicas[request.url?.includes('/-/callback') ? 1 : 0]?.url ?? '');
    const { method, headers, url: path } = request;
    const upstream = httpRequest(
      { host: '127.0.0.1', port, method, path, headers, agent: false },
      (reply) => reply.pipe(response.writeHead(reply.statusCode ?? 502, reply.headers)),
    );
    request.pipe(upstream.on('error', () => response.destroy()));
  });

  // Closing an idle connection could race with a client that reuses it.
  balancer.keepAliveTimeout = 0;

  const statusIn = async (page: Page, headers: Record<string, string> = {}): Promise<number> =>
    (await page.request.get(`${url}/api/v2/alerts`, { headers })).status();

  async function configure(oidc: string): Promise<void> {
    files.writeExtensions(extensions(oidc));
    for (const replica of replicas)
      expect((await clientOf(replica.url, bearer('admin'))('POST', '/-/reload')).status).toBe(200);
  }

  beforeAll(async () => {
    await once(balancer.listen(0, '127.0.0.1'), 'listening');
    url = `http://127.0.0.1:${(balancer.address() as AddressInfo).port}${prefix}`;
    const client = { id: 'tocsin', secret: keyOf('client'), redirectUris: [`${url}/-/callback`] };
    provider = await TestProvider.start(client, ACCOUNTS);
    files = new AccessFiles(extensions(oidcOf(provider.issuer, '1h')));
    const flags = [...files.flags, `--web.external-url=${url}`];
    const start = (): Promise<Server> =>
      startServer({ program: tocsinProgram(), config: CONFIG, prefix, flags });
    provider.isDown = true;
    replicas = await Promise.all([start(), start()]);
    provider.isDown = false;
    const endsAt = new Date(Date.now() + 3_600_000).toISOString();
    await clientOf(url, bearer('admin'))(
      'POST',
      '/api/v2/alerts',
      ALERTS.map((alert) => ({ ...alert, endsAt })),
    );
  });
  afterAll(async () => {
    await Promise.all(replicas.map((replica) => replica.stop()));
    balancer.close();
    balancer.closeAllConnections();
    provider.stop();
    files.remove();
  });

  it('start a sign-in on one, finish it on the other, and sign out', async () => {
    const page = await open(`${url}/#/silences/new?filter=alertname%3D%22DiskFull%22`);
    await signIn(page, 'dba');
    await untilSignedIn(page, '王芳');
    const hasLogged = (): boolean[] =>
      replicas.map(({ program }) => program.output.includes('user signed in'));
    await eventually(() => hasLogged().includes(true), 'the log line');
    expect(hasLogged()).toEqual([false, true]);
    await page.getByText('Your silences must include team="db".').waitFor();
    await page.getByLabel('Comment').fill('maintenance');
    await page.locator('button[type=submit]').click();
    await page.waitForURL(/#\/silences\/[\da-f-]{36}$/);
    const { text } = await clientOf(url, bearer('admin'))('GET', '/api/v2/silences');
    expect(JSON.parse(text)).toMatchObject([
      { createdBy: '王芳', matchers: [{ value: 'DiskFull' }, { name: 'team', value: 'db' }] },
    ]);
    await page.getByRole('button', { name: 'Expire', exact: true }).click();
    await page
      .getByRole('dialog')
      .getByRole('button', { name: /^Expire/ })
      .click();
    await page.getByRole('link', { name: 'Recreate' }).waitFor();
    const [session] = (await page.context().cookies(url)).filter(
      ({ name }) => name === 'tocsin_session',
    );
    const replay = clientOf(url, { cookie: `tocsin_session=${session?.value}` });
    expect((await replay('GET', '/api/v2/alerts')).status).toBe(200);
    await page.getByRole('button', { name: /^Account/ }).click();
    await page.getByRole('button', { name: 'Sign out' }).click();
    await page.getByRole('heading', { name: 'Sign in' }).waitFor();
    expect(await statusIn(page)).toBe(401);
    expect((await replay('GET', '/api/v2/alerts')).status).toBe(401);
  });

  it('keep sessions and the emergency password working while the provider is down', async () => {
    const signedIn = await open(`${url}/`);
    await signIn(signedIn, 'reader');
    await untilSignedIn(signedIn, 'reader');
    provider.isDown = true;
    try {
      await configure(oidcOf(provider.issuer, '1h'));
      expect(await statusIn(signedIn)).toBe(200);
      const page = await open(`${url}/#/status`, { dark: true });
      await page.getByRole('link', { name: 'Sign in with SSO' }).click();
      await page.getByText('The identity provider is unavailable').waitFor();
      await page.getByRole('link', { name: 'Sign in with a password' }).click();
      await submitPassword(page);
      await untilSignedIn(page, 'emergency');
      expect(page.url()).toBe(`${url}/#/status`);
    } finally {
      provider.isDown = false;
    }
  });

  // The remaining behaviour does not depend on the prefix.
  if (prefix === '') return;

  it('ask for the password after a sign-out, although the browser has cached it', async () => {
    const page = await open(`${url}/-/login?with=password`, { user: EMERGENCY });
    await page.getByRole('button', { name: 'Account: emergency' }).click();
    await page.getByRole('button', { name: 'Sign out' }).click();
    await page.getByRole('button', { name: 'Sign in with a password' }).click();
    await page.getByLabel('User name').waitFor();
    await page.goto(`${url}/-/login?with=password`);
    await submitPassword(page);
    await untilSignedIn(page, 'emergency');
  });

  it('give no access for an altered cookie or a proxy header from an untrusted address', async () => {
    const page = await open(`${url}/`);
    expect(await statusIn(page, { 'x-forwarded-user': 'dba' })).toBe(401);
    await signIn(page, 'dba');
    await untilSignedIn(page, '王芳');
    const cookies = (await page.context().cookies(url)).filter(({ name }) =>
      name.startsWith('tocsin'),
    );
    expect(cookies).toMatchObject([{ name: 'tocsin_session', httpOnly: true, path: prefix }]);
    await page
      .context()
      .addCookies(cookies.map((each) => ({ ...each, value: `AAAA${each.value.slice(4)}` })));
    await page.getByText('You have been signed out.').waitFor();
    expect(await statusIn(page)).toBe(401);
  });

  it('give no access for a wrong state, or a code from another attempt', async () => {
    const page = await open(`${url}/`);
    const other = await page.request.get(`${url}/-/login`, { maxRedirects: 0 });
    const otherState = new URL(other.headers()['location'] ?? '').searchParams.get('state') ?? '';
    // Signing in at the provider first makes it redirect without a page.
    await signIn(page, 'dba');
    await untilSignedIn(page, '王芳');
    await page.context().clearCookies({ name: 'tocsin_session' });
    for (const [state, status] of [
      ['wrong', 400],
      [otherState, 403],
    ] as const) {
      let location = `${url}/-/login`;
      for (let hop = 0; hop < 2; hop++)
        location =
          (await page.request.get(location, { maxRedirects: 0 })).headers()['location'] ?? '';
      const callback = new URL(location);
      expect(callback.searchParams.has('code')).toBe(true);
      callback.searchParams.set('state', state);
      expect((await page.goto(callback.href))?.status()).toBe(status);
      expect(await statusIn(page)).toBe(401);
    }
  });

  it('explain disabled actions, and acknowledge only the alerts in scope', async () => {
    const silence = silenceBody([{ name: 'team', operator: '=', value: 'ops' }]);
    await clientOf(url, bearer('admin'))('POST', '/api/v2/silences', silence);
    const page = await open(`${url}/#/silences`);
    await signIn(page, 'dba');
    await untilSignedIn(page, '王芳');
    await page
      .getByRole('button', { name: 'Expire', exact: true, disabled: true })
      .click({ force: true });
    await page.getByText('You can create and change only silences with team="db".').waitFor();
    await page.goto(`${url}/#/alerts`);
    const outside = page.locator('.alert', { hasText: /DiskFull\s*web/ });
    await outside.getByRole('button', { name: /^Acknowledge/, disabled: true }).waitFor();
    expect(await outside.getByRole('checkbox').count()).toBe(0);
    await page.getByRole('checkbox', { name: /^Select: DiskFull, db/ }).waitFor();
    // One row for both teams.
    await page.goto(`${url}/#/alerts?customGrouping=true&group=alertname`);
    await page.locator('.alert', { hasText: '2 teams' }).hover();
    await page.getByRole('button', { name: /^Acknowledge: DiskFull/ }).click();
    await page.getByRole('dialog').locator('button[type=submit]').click();
    await page.locator('.toast-good').waitFor();
    const { text } = await clientOf(url, bearer('admin'))('GET', '/api/ext/v1/acknowledgements');
    expect(JSON.parse(text)).toMatchObject({
      acknowledgements: [{ by: '王芳', page: [{ labels: { team: 'db' } }] }],
    });
  });

  it('offer no receiver test to a responder', async () => {
    const page = await open(`${url}/#/status`);
    await signIn(page, 'dba');
    await untilSignedIn(page, '王芳');
    await page.getByRole('table', { name: 'Receivers' }).waitFor();
    expect(await page.getByRole('button', { name: /^Test receiver/ }).count()).toBe(0);
  });

  it('tell a user without grants which subject needs one', async () => {
    const page = await open(`${url}/`);
    await signIn(page, 'guest');
    await page.getByText('grant a role to oidc:guest').waitFor();
    expect(await statusIn(page)).toBe(403);
  });

  it('ask for an account after a sign-out, until the next sign-in succeeds', async () => {
    const page = await open(`${url}/`);
    await signIn(page, 'guest');
    await page.getByRole('button', { name: 'Sign out' }).click();
    // An abandoned attempt does not count.
    await page.getByRole('link', { name: 'Sign in with SSO' }).click();
    await page.getByRole('link', { name: 'reader' }).waitFor();
    await page.goto(`${url}/`);
    await signIn(page, 'reader');
    await untilSignedIn(page, 'reader');
    await page.context().clearCookies({ name: 'tocsin_session' });
    await page.goto(`${url}/-/login`);
    await untilSignedIn(page, 'reader');
  });

  it('wait for the provider for longer than a nameserver timeout of 5 seconds', async () => {
    provider.nextDelayMs = 5500;
    expect((await clientOf(url, {})('GET', '/-/login')).status).toBe(303);
  });

  it('exit at SIGTERM while a connection to the provider is open', async () => {
    const { flags } = files;
    const server = await startServer({ program: tocsinProgram(), config: CONFIG, flags });
    const { status } = await clientOf(server.url, {})('GET', '/-/login');
    await server.stop();
    expect([status, (await server.program.exited).code]).toEqual([303, 0]);
  });

  it('give no access for an expired cookie, even if the browser keeps it', async () => {
    await configure(oidcOf(provider.issuer, '1s'));
    const page = await open(`${url}/`);
    const callback = page.waitForResponse(/\/-\/callback/);
    await signIn(page, 'dba');
    const [cookie = ''] =
      /tocsin_session=[^;]+/.exec((await (await callback).headerValue('set-cookie')) ?? '') ?? [];
    expect(cookie).not.toBe('');
    await page.getByRole('heading', { name: 'Sign in' }).waitFor();
    expect((await clientOf(url, { cookie })('GET', '/api/v2/alerts')).status).toBe(401);
  });

  it('sign in with a password without OIDC', async () => {
    await configure('');
    const page = await open(`${url}/#/status`, { dark: true });
    await submitPassword(page);
    await untilSignedIn(page, 'emergency');
  });
});
