import { afterAll, expect, it } from '@jest/globals';
import { seedDemo, startDemo } from '../../scripts/demo/start-demo.ts';
import { eventually } from '../support/eventually.ts';
import { getJson } from '../support/http.ts';
import { TestBrowser } from './browser.ts';

const cleanup = new AsyncDisposableStack();
afterAll(() => cleanup.disposeAsync(), 30_000);

it('shows a confirmed and an overdue check in the demo, and confirms from the mock phone', async () => {
  const demo = await startDemo(cleanup);
  await seedDemo(demo);
  const schedules = demo.world.at('api/ext/v1/schedules');
  await eventually(
    async () => JSON.stringify(await getJson(schedules)).includes('overdue'),
    'a check is overdue',
    30_000,
  );
  const browser = cleanup.adopt(new TestBrowser(), (each) => each.close());
  const { page } = await browser.open(demo.world.at('#/on-call'));
  await page.getByText(/by bob.*via key press/).waitFor();
  await page.getByRole('region', { name: 'network' }).getByText('Shifts', { exact: true }).click();
  await page
    .getByRole('button', { name: /^frank.*Not confirmed$/ })
    .first()
    .waitFor({ state: 'attached' });

  const calls = await demo.phones.waitFor('frank', 'call');
  expect(calls.map(({ text }) => text)).toEqual([expect.stringContaining('Press 1')]);
  // Drop the Refresh header, because a reload could swallow the click.
  const body = await (await fetch(demo.phones.url)).text();
  await page.route(`${demo.phones.url}/`, (route) =>
    route.fulfill({ body, contentType: 'text/html' }),
  );
  await page.goto(demo.phones.url);
  await page
    .locator('li', { hasText: /^frank call/ })
    .getByRole('button', { name: 'Press 1' })
    .click();
  const { page: onCall } = await browser.open(demo.world.at('#/on-call'));
  await onCall.getByText(/by frank.*via key press/).waitFor();
}, 120_000);
