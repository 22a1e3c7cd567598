import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer, request as httpRequest } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, it, jest } from '@jest/globals';
import type { Page } from 'playwright-core';
import { AccessFiles, basic, clientOf } from '../support/access.ts';
import { type Server, startServer, tocsinProgram } from '../support/servers.ts';
import { type Looks, TestBrowser } from './browser.ts';

jest.setTimeout(90_000);

const GRANTS = "{ to: ['basic:emergency'], role: admin }, { to: ['basic:王芳'], role: responder }";

async function signIn(page: Page, user: string, password = 'secret'): Promise<void> {
  await page.locator('[autocomplete=username]').fill(user);
  await page.locator('[autocomplete=current-password]').fill(password);
  await page.keyboard.press('Enter');
}

const accountOf = (page: Page, name: string) => page.getByRole('button', { name: `: ${name}` });

async function signOut(page: Page, name: string): Promise<void> {
  await accountOf(page, name).click();
  await page.getByRole('button', { name: 'Sign out' }).click();
  await page.getByRole('heading', { name: 'Sign in' }).waitFor();
}

describe('passwords only, behind a plain HTTP proxy that strips a prefix and replaces the host', () => {
  const files = new AccessFiles(`access: { grants: [${GRANTS}] }`);
  let server: Server;
  let url: string;
  let browser: TestBrowser;
  let page: Page;
  const proxy = createServer({ keepAliveTimeout: 0 }, (request, response) => {
    const headers = { ...request.headers, host: 'upstream' };
    const path = request.url?.replace('/am', '');
    const options = { method: request.method, path, headers, agent: false };
    const upstream = httpRequest(server.url, options, (reply) =>
      reply.pipe(response.writeHead(reply.statusCode ?? 502, reply.headers)),
    );
    request.pipe(upstream.on('error', () => response.destroy()));
  });

  async function open(address: string, looks: Looks = {}): Promise<void> {
    browser = new TestBrowser();
    ({ page } = await browser.open(address, looks));
  }

  beforeAll(async () => {
    const users = readFileSync(join(files.directory, 'web.yml'), 'utf8');
    files.write('web.yml', users.replace(/emergency: (\S+)/, '$&, 王芳: $1'));
    server = await startServer({
      program: tocsinProgram(),
      config: 'route: { receiver: r }\nreceivers: [{ name: r }]',
      flags: [...files.flags, '--web.external-url=https://example.org/x', '--web.route-prefix=/'],
    });
    await once(proxy.listen(0, '127.0.0.1'), 'listening');
    url = `http://proxy.tocsin.test:${(proxy.address() as AddressInfo).port}/am/`;
  });
  // Only this discards the credentials that the browser has cached.
  afterEach(() => browser.close());
  afterAll(async () => {
    proxy.close();
    proxy.closeAllConnections();
    await server.stop();
    files.remove();
  });

  it("returns to a notification's link after the sign-in, and changes the user", async () => {
    const link = `${url}#/silences/new?filter=alertname%3D%22DiskFull%22`;
    await open(link);
    await signIn(page, 'emergency', 'wrong');
    await page.getByText('Incorrect user name or password.').waitFor();
    await signIn(page, 'emergency');
    await accountOf(page, 'emergency').waitFor();
    expect(page.url()).toBe(link);
    await signOut(page, 'emergency');
    await signIn(page, '王芳');
    await accountOf(page, '王芳').waitFor();
  });

  it('shows the form in Chinese on a phone, also when the session ends', async () => {
    await open(url, { language: 'zh-CN', phone: true });
    await page.getByLabel('用户名').waitFor();
    await signIn(page, '王芳');
    await accountOf(page, '王芳').waitFor();
    const cookie = (await page.context().cookies()).map((each) => `${each.name}=${each.value}`);
    await clientOf(server.url, { cookie: cookie.join('; ') })('POST', '/-/logout');
    await page.getByText('你已退出登录。').waitFor();
    await signIn(page, 'emergency');
    await accountOf(page, 'emergency').waitFor();
  });

  it("reports a lost response in the user's language", async () => {
    await open(url, { language: 'zh-CN' });
    await page.route('**/-/login', (route) => route.abort());
    await signIn(page, '王芳');
    expect(await page.locator('.field-error').innerText()).toContain('服务器没有响应');
  });

  it('opens a wall display without a session, and does not reuse its cached password after a sign-out', async () => {
    await open(`${url.replace('//', '//emergency:secret@')}#/status`);
    await page.getByRole('heading', { name: 'Status', level: 1 }).waitFor();
    expect(await page.context().cookies()).toEqual([]);
    await signOut(page, 'emergency');
    await page.goto(`${url}sign-in`);
    await signIn(page, '王芳');
    await accountOf(page, '王芳').waitFor();
    expect(page.url()).toBe(url);
  });

  it('ignores a space after the user name, and tells another tab of a sign-out', async () => {
    await open(url);
    await signIn(page, '王芳 ');
    await accountOf(page, '王芳').waitFor();
    const other = (await browser.open(url)).page;
    await accountOf(other, '王芳').waitFor();
    await signOut(page, '王芳');
    await other.bringToFront();
    await other.getByText('You have been signed out.').waitFor();
  });

  it('offers the form to an anonymous viewer', async () => {
    files.writeExtensions(`access: { grants: [${GRANTS}, { to: [anyone], role: viewer }] }`);
    await clientOf(server.url, basic('emergency'))('POST', '/-/reload');
    await open(url);
    await accountOf(page, 'Not signed in').click();
    await signIn(page, '王芳');
    await accountOf(page, '王芳').waitFor();
  });
});
