import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { TestBrowser } from './browser.ts';
import { KUBE_ALERTS, startKubeWorld } from './kube-world.ts';
import type { World } from './world.ts';

jest.setTimeout(90_000);
const browser = new TestBrowser();
let world: World;

beforeAll(async () => {
  world = await startKubeWorld();
  // A permanent failure ends a flush immediately.
  world.sink.respond = ({ path }) => (path === '/payments-pager' ? 410 : 200);
  await world.post(KUBE_ALERTS);
  await world.sink.waitUntil(
    (all) => all.filter(({ path }) => path === '/payments-pager').length >= 2,
    20_000,
  );
}, 60_000);

afterAll(async () => {
  await browser.close();
  await world.stop();
});

describe('while notifications fail', () => {
  it('the status page tests a receiver and shows the result', async () => {
    const { page } = await browser.open(world.at('#/status'));
    await page.getByRole('button', { name: 'Test receiver payments-pager' }).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByRole('button', { name: 'Send test notification' }).click();
    await dialog.getByText(/webhook\[0\] failed: .*410/).waitFor();
    await page.close();
  });

  it('a test is sent once after a lost response, and the banner reports its success', async () => {
    const { respond } = world.sink;
    const isTest = (request: unknown): boolean => JSON.stringify(request).includes('TocsinTest');
    let tests = 0;
    world.sink.respond = (request) => {
      if (!isTest(request)) return respond(request);
      tests++;
      return 200;
    };
    const { page } = await browser.open(world.at('#/status'));
    await page.route('**/test?*', (route) => route.fetch().then(() => route.abort()), { times: 1 });
    await page.getByRole('button', { name: 'Test receiver payments-pager' }).click();
    const dialog = page.getByRole('dialog');
    const send = dialog.getByRole('button', { name: 'Send test notification' });
    await send.click();
    await dialog.locator('.bad').waitFor();
    await send.dblclick();
    await dialog.getByText('webhook[0] sent').waitFor();
    await page.locator('.banner', { hasText: /Test succeeded at .*Next retry at/ }).waitFor();
    expect(tests).toBe(1);
    await page.close();
  });

  it('a row shows the error, and links to the explanation of an undelivered alert', async () => {
    const { page } = await browser.open(world.at('#/alerts?customGrouping=true&group=alertname'));
    const problem = page.locator('.who-bad', { hasText: 'Not delivered: payments-pager' }).first();
    await problem.getByText('HTTP 410').waitFor();
    await problem.getByRole('link').click();
    await page.getByRole('heading', { name: 'Why did this alert (not) notify?' }).waitFor();
    await page.getByText(/payments-pager was not notified.*410/).waitFor();
    await page.close();
  });

  it("a proxy's error page is not printed", async () => {
    const { page } = await browser.open(world.at('#/alerts'));
    await page.locator('.alert').first().waitFor();
    const body = '<html><head><title>502 Bad Gateway</title></head><body>nginx</body></html>';
    await page.route('**/api/**', (route) =>
      route.fulfill({ status: 502, contentType: 'text/html', body }),
    );
    await page.getByRole('button', { name: /Refresh now/ }).click();
    await page.getByText('HTTP 502').waitFor();
    expect(await page.locator('body').innerText()).not.toContain('<html>');
    await page.close();
  });

  it('every page shows a warning, also on a phone, until they succeed', async () => {
    const { page } = await browser.open(world.at(''), { phone: true });
    const line = page.getByRole('alert').filter({ hasText: 'payments-pager (webhook)' });
    await line.waitFor({ timeout: 20_000 });
    expect(await line.innerText()).toMatch(
      /failing for [\d ms]+ · 3 critical alerts not delivered/,
    );
    for (const hash of [
      '#/silences',
      '#/silences/new',
      '#/routes',
      '#/explain',
      '#/status',
      '#/settings',
    ]) {
      await page.goto(world.at(hash));
      await line.waitFor();
    }
    await page.goto(world.at('#/routes'));
    await page.locator('.table .bad').getByText('410').waitFor();
    await line.getByRole('link', { name: 'Show' }).click();
    await page.locator('.alert', { hasText: 'payment-gateway' }).first().waitFor();
    world.sink.respond = () => 200;
    await line.waitFor({ state: 'detached', timeout: 30_000 });
    await page.close();
  });
});
