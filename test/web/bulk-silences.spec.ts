import { afterAll, beforeAll, expect, it, jest } from '@jest/globals';
import type { Locator, Page } from 'playwright-core';
import type { AlertsResponse } from '../../src/contract/alerts.ts';
import { getJson, postJson } from '../support/http.ts';
import { TestBrowser } from './browser.ts';
import { type PostedAlert, World } from './world.ts';

jest.setTimeout(120_000);
const browser = new TestBrowser();
let world: World;

beforeAll(async () => {
  world = await World.start({
    config: () => 'route: { receiver: none, group_by: [alertname] }\nreceivers: [{ name: none }]',
  });
}, 60_000);

afterAll(async () => {
  await browser.close();
  await world.stop();
});

const alertsOf = (
  length: number,
  labels: (index: number) => PostedAlert['labels'],
): PostedAlert[] => Array.from({ length }, (_, index) => ({ labels: labels(index) }));

async function count(path: string): Promise<number> {
  return ((await getJson(world.at(`api/v2/${path}`))) as unknown[]).length;
}

async function selectAll(hash: string): Promise<Page> {
  const { page } = await browser.open(world.at(hash));
  await page.locator('[data-select]').first().check();
  await page.getByRole('button', { name: 'Select all' }).click();
  return page;
}

/** Returns the dialog's submit button. */
async function fillDialog(page: Page, n: number): Promise<Locator> {
  await page.getByText(`${n} groups selected`).waitFor();
  await page.getByRole('button', { name: 'Silence selected' }).click();
  await page.getByLabel('Created by').fill('ada');
  await page.getByLabel('Comment').fill('storm');
  const submit = page.getByRole('button', { name: `Create ${n} silences` });
  await submit.waitFor();
  return submit;
}

it('silences 300 rows, including acknowledged ones and a group of 1,000 alerts, and expires the silences', async () => {
  const job = 'storm';
  await world.post([
    ...alertsOf(299, (index) => ({ job, alertname: `Down${index}` })),
    ...alertsOf(1000, (index) => ({
      job,
      alertname: 'Large',
      zone: index < 999 ? 'a' : 'b',
      pod: `p${index}`,
    })),
  ]);
  const list = await getJson(world.at('api/ext/v1/alerts?filter=job%3Dstorm&limit=50&alerts=1'));
  const alerts = (list as AlertsResponse).page.flatMap((group) =>
    group.alerts.map(({ fingerprint }) => fingerprint),
  );
  await postJson(world.at('api/ext/v1/acknowledgements'), { alerts, by: 'bob' });

  const page = await selectAll('#/alerts?filter=job%3Dstorm');
  await (await fillDialog(page, 300)).click();
  await page.getByText('300 silences created').waitFor();
  expect(await count('alerts?filter=job%3Dstorm&silenced=false')).toBe(0);

  const silences = await selectAll('#/silences?filter={job="storm"}');
  await silences.getByRole('button', { name: 'Expire 300 selected' }).click();
  await silences.getByText('1,299 alerts').waitFor();
  await silences.getByRole('dialog').getByRole('button', { name: 'Expire' }).click();
  await silences.getByText('300 silences expired').waitFor();
  expect(await count('alerts?filter=job%3Dstorm&silenced=false')).toBe(1299);
  await Promise.all([page.close(), silences.close()]);
});

it('sends each request once after a double click', async () => {
  await world.post(alertsOf(5, (index) => ({ job: 'double', alertname: `Down${index}` })));
  const page = await selectAll('#/alerts?filter=job%3Ddouble');
  let posts = 0;
  page.on('request', (request) => {
    if (request.method() === 'POST' && request.url().endsWith('/silences')) posts++;
  });
  // Both clicks precede the next render, as on a slow device.
  await (
    await fillDialog(page, 5)
  ).evaluate((button: HTMLElement) => {
    button.click();
    button.click();
  });
  await page.getByText('5 silences created').waitFor();
  await page
    .getByRole('link', { name: 'Show them' })
    .or(page.getByRole('button', { name: 'Show them' }))
    .waitFor();
  expect(posts).toBe(5);
  await page.close();
});
