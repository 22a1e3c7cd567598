// After a lost response, a form whose edited request would be a second change can only repeat the first one.
import { afterAll, afterEach, beforeAll, expect, it, jest } from '@jest/globals';
import type { Page } from 'playwright-core';
import type { AcknowledgementsResponse } from '../../src/contract/acknowledgements.ts';
import { AccessFiles } from '../support/access.ts';
import { getJson } from '../support/http.ts';
import { TestBrowser } from './browser.ts';
import { World } from './world.ts';

jest.setTimeout(60_000);
const browser = new TestBrowser();
const files = new AccessFiles(`
schedules:
  - { name: db, page_labels: { team: db }, location: UTC, rotations: [{ start: '2020-01-06T09:00', members: [database] }] }
`);
let world: World;
let page: Page;

beforeAll(async () => {
  world = await World.start({ flags: [`--config.extensions=${files.directory}/extensions.yml`] });
});

afterEach(() => page.close());

afterAll(async () => {
  await browser.close();
  await world.stop();
  files.remove();
});

const submit = (): Promise<void> => page.locator('button[type=submit]').click();

async function submitWithoutResponse(url: string): Promise<void> {
  await page.route(url, (route) => route.fetch().then(() => route.abort()));
  await submit();
  await page.getByText('No response from the server').waitFor();
  await page.unroute(url);
}

it('repeats an acknowledgement with its duration and comment', async () => {
  await world.post([{ labels: { alertname: 'DiskFull' } }]);
  ({ page } = await browser.open(world.at('#/alerts')));
  await page.locator('[data-acknowledge]').first().click();
  await page.getByLabel('Acknowledged by').fill('ada');
  await submitWithoutResponse('**/v1/acknowledgements');
  expect(await page.getByRole('button', { name: '1h', exact: true }).isDisabled()).toBe(true);
  expect(await page.getByLabel('Comment').isDisabled()).toBe(true);
  await submit();
  await page.getByText('Alert acknowledged').waitFor();
  const found = await getJson(world.at('api/ext/v1/acknowledgements'));
  expect((found as AcknowledgementsResponse).acknowledgements).toHaveLength(1);
});

it('repeats a page with its message', async () => {
  ({ page } = await browser.open(world.at('#/on-call')));
  await page.getByRole('button', { name: 'Page team' }).click();
  await page.getByLabel('Message').fill('Replica lag');
  await page.getByLabel('Your name').fill('ada');
  await submitWithoutResponse('**/db/pages');
  expect(await page.getByLabel('Message').isDisabled()).toBe(true);
  await submit();
  await page.getByRole('heading', { name: 'ManualPage' }).waitFor();
});
