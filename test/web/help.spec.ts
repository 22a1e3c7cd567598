import { afterAll, expect, it, jest } from '@jest/globals';
import { readRepositoryFile } from '../../scripts/docs/repository.ts';
import { AccessFiles } from '../support/access.ts';
import { TestBrowser } from './browser.ts';
import { World } from './world.ts';

const LINK = { name: 'Monitor senders with a heartbeat' };

jest.setTimeout(60_000);
const browser = new TestBrowser();
const cleanup = new AsyncDisposableStack();

afterAll(async () => {
  await browser.close();
  await cleanup.disposeAsync();
});

it('opens the heartbeat guide as a page, below a route prefix', async () => {
  const prefix = '/ops/tocsin';
  const world = await World.start({ flags: [`--web.route-prefix=${prefix}`], prefix });
  cleanup.defer(() => world.stop());
  const { page, pageErrors } = await browser.open(world.at('#/status'), { phone: true });
  await page.getByRole('link', LINK).click();
  const article = page.getByRole('article');
  await article.locator('pre', { hasText: 'expected_alerts:' }).first().waitFor();

  const markdown = readRepositoryFile('docs/guides/heartbeat-monitoring.md');
  const headings = markdown.match(/(?<=^## ).+/gm)?.map((text) => text.replaceAll('`', ''));
  expect(await article.locator('h2').allInnerTexts()).toEqual(headings);
  expect(await article.innerText()).not.toMatch(/```|\]\(|^## /m);
  expect(await article.locator('a:not([href^=http])').count()).toBe(0);
  expect(await page.locator('main').evaluate(({ scrollWidth }) => scrollWidth)).toBe(390);

  await page.goto(world.at('#/help/constructor'));
  await page.getByText('Help page not found').waitFor();
  expect(pageErrors).toEqual([]);
  await page.close();
});

it.each([
  ['Silences', 'Silence a node'],
  ['Inhibition', 'How rules apply'],
  ['Explain and history', 'Explain an alert'],
])('opens the guide "%s" from the help dialog', async (name, heading) => {
  const world = await World.start();
  cleanup.defer(() => world.stop());
  const { page, pageErrors } = await browser.open(world.at('#/alerts'), { phone: true });
  await page.getByText('No firing alerts').waitFor();
  await page.keyboard.press('?');
  const dialog = page.getByRole('dialog');
  const submit = dialog.locator('.keys > div', { hasText: 'Submit a form' });
  const key = await submit.locator('kbd').last().boundingBox();
  const text = await submit.locator('dd').boundingBox();
  expect((key?.x ?? 0) + (key?.width ?? Infinity)).toBeLessThan(text?.x ?? 0);

  await dialog.getByRole('link', { name }).click();
  await dialog.waitFor({ state: 'hidden' });
  await page.getByRole('heading', { name: heading }).waitFor();
  expect(await page.locator('main').evaluate(({ scrollWidth }) => scrollWidth)).toBe(390);
  expect(pageErrors).toEqual([]);
  await page.close();
});

it('says how a route is chosen, and returns to the same place in that guide', async () => {
  const world = await World.start();
  cleanup.defer(() => world.stop());
  const { page } = await browser.open(world.at('#/help/routing'), { phone: true });
  await page.getByText('descends into the first child').waitFor();
  const link = page.getByRole('link', { name: 'tocsin explain' });
  // Scroll events fire in the next frame.
  await link.evaluate(
    (element) =>
      new Promise((resolve) => {
        element.closest('main')?.addEventListener('scroll', resolve, { once: true });
        element.scrollIntoView({ block: 'center' });
      }),
  );
  await link.click();
  await page.getByRole('heading', { name: 'Explain an alert' }).waitFor();
  await page.goBack();
  await link.waitFor();
  await page.waitForFunction(() => (document.querySelector('main')?.scrollTop ?? 0) > 500);
  await page.close();
});

it('does not suggest a heartbeat if one is monitored', async () => {
  const files = new AccessFiles(
    `expected_alerts: [{ name: prometheus, matchers: ['alertname="Watchdog"'] }]`,
  );
  cleanup.defer(() => files.remove());
  const world = await World.start({
    flags: [`--config.extensions=${files.directory}/extensions.yml`],
  });
  cleanup.defer(() => world.stop());
  await world.post([{ labels: { alertname: 'Watchdog' } }]);
  const { page } = await browser.open(world.at('#/status'));
  await page.getByRole('rowheader', { name: 'prometheus' }).waitFor();
  await page.locator('.config').first().waitFor();
  expect(await page.getByRole('link', LINK).count()).toBe(0);
  await page.close();
});

it.each([
  ['an empty', '#/alerts?receiver=database'],
  ['another', '#/alerts'],
])('links the held alerts from %s alert list', async (_, hash) => {
  const world = await World.start();
  cleanup.defer(() => world.stop());
  await world.post([{ labels: { alertname: 'Other' } }]);
  const { page } = await browser.open(world.at('#/silences'));
  const heldAlerts = { count: 1, page: [{ fingerprint: '00ab', title: 'DiskFull · db-1' }] };
  await page.route('**/api/ext/v1/alerts?*', async (route) => {
    const list = (await (await route.fetch({ headers: {} })).json()) as object;
    await route.fulfill({ json: { ...list, heldAlerts } });
  });
  await page.goto(world.at(hash));
  await page.reload();
  await page.getByText('1 alert is no longer reported').waitFor();
  expect(await page.getByText('may have resolved').count()).toBe(0);
  expect(await page.getByRole('link', { name: 'DiskFull · db-1' }).getAttribute('href')).toBe(
    '#/explain?fingerprint=00ab',
  );
  await page.unrouteAll({ behavior: 'ignoreErrors' });
  await page.close();
});
