import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import type { Page, Route } from 'playwright-core';
import { eventually } from '../support/eventually.ts';
import { httpRequest } from '../support/http.ts';
import { TestBrowser } from './browser.ts';
import { SOME_ALERTS, World } from './world.ts';

jest.setTimeout(60_000);
const browser = new TestBrowser();
let world: World;

beforeAll(async () => {
  world = await World.start();
  await world.post(SOME_ALERTS);
}, 60_000);

afterAll(async () => {
  await browser.close();
  await world.stop();
});

const notFound = (route: Route): Promise<void> => route.fulfill({ status: 404 });

/** Makes the next poll look like the response of another replica, or of a restarted server. */
async function pollProcess(page: Page, process: string): Promise<void> {
  await page.route('**/changes', async (route) => {
    const changes = (await (await route.fetch()).json()) as object;
    await route.fulfill({ json: { ...changes, process } });
  });
  await page.getByRole('button', { name: /Refresh now/ }).click();
}

describe('during a rolling upgrade', () => {
  it.each(['js', 'css'])('a page whose .%s files are missing says why', async (extension) => {
    const { page } = await browser.open('about:blank');
    await page.route(`**/assets/*.${extension}`, notFound);
    await page.goto(world.at('#/alerts'));
    const notice = page.getByText('a rolling upgrade may be in progress');
    await notice.waitFor();
    await page.unrouteAll();
    await page.reload();
    await page.locator('.alert').first().waitFor();
    expect(await page.locator('#load-notice').boundingBox()).toBeNull();
    await page.close();
  });

  it('a page whose translation is missing is in English', async () => {
    const { page } = await browser.open('about:blank', { language: 'zh-CN' });
    await page.route('**/assets/zh-*', notFound);
    await page.goto(world.at('#/alerts'));
    await page.getByRole('link', { name: 'Silences' }).waitFor();
    await page.close();
  });

  it('an open tab offers to reload only once a server lacks its scripts', async () => {
    const { page } = await browser.open(world.at('#/alerts'));
    const reload = page.getByRole('button', { name: 'Reload page' });
    await page.locator('.dot-live').waitFor();
    await Promise.all([page.waitForResponse(/\.js\?process=same/), pollProcess(page, 'same')]);
    await page.getByRole('link', { name: 'Silences' }).click();
    await page.locator('.silences-tools').waitFor();
    expect(await reload.count()).toBe(0);
    await page.route('**/assets/*', notFound);
    await pollProcess(page, 'upgraded');
    await reload.waitFor();
    await page.unrouteAll({ behavior: 'ignoreErrors' });
    await Promise.all([page.waitForEvent('load'), reload.click()]);
    await page.locator('.silences-tools').waitFor();
    expect(await reload.count()).toBe(0);
    await page.close();
  });
});

describe('a URL with a password', () => {
  let directory: string;
  let guarded: World;

  beforeAll(async () => {
    directory = mkdtempSync(join(tmpdir(), 'tocsin-page-load-'));
    const file = join(directory, 'web.yml');
    writeFileSync(file, '{}');
    guarded = await World.start({ flags: [`--web.config.file=${file}`] });
    await guarded.post(SOME_ALERTS);
    // The hash of "secret". The server reads the file again by itself.
    const hash = '$2b$10$CPkY7rBTSbfsm9dGlZ261uG1/9R.FhuAdeN8ph0x9cROE5fxshFfW';
    writeFileSync(file, JSON.stringify({ basic_auth_users: { wall: hash } }));
    const isGuarded = async (): Promise<boolean> =>
      (await httpRequest(guarded.at(''))).status === 401;
    await eventually(isGuarded, 'a password is required', 20_000);
  }, 60_000);

  afterAll(async () => {
    await guarded.stop();
    rmSync(directory, { recursive: true, force: true });
  });

  it('lists the alerts, and no error shows the password', async () => {
    const { page } = await browser.open(guarded.at('').replace('//', '//wall:secret@'));
    await page.route('**/assets/*.js', notFound);
    await page.getByText('DiskFull').waitFor();
    await page.getByRole('link', { name: 'Silences' }).click();
    await page.getByText('could not load this page').waitFor();
    expect(await page.locator('body').innerText()).not.toContain('secret');
    await page.close();
  });
});

describe('on a touch screen', () => {
  it.each(['#/alerts', '#/silences/new', '#/settings'])(
    'no field of %s is small enough for iOS to zoom in',
    async (hash) => {
      const { page } = await browser.open(world.at(hash), { phone: true });
      // A phone in landscape has the layout for desktops.
      await page.setViewportSize({ width: 844, height: 390 });
      const fields = page.locator('main :is(input, select, textarea)');
      await fields.first().waitFor({ state: 'attached' });
      const sizes = await fields.evaluateAll((all) =>
        all.map((each) => parseFloat(getComputedStyle(each).fontSize)),
      );
      expect(Math.min(...sizes)).toBeGreaterThanOrEqual(16);
      await page.close();
    },
  );
});
