import { afterAll, beforeAll, expect, it, jest } from '@jest/globals';
import type { Locator, Page } from 'playwright-core';
import type { AcknowledgementsResponse } from '../../src/contract/acknowledgements.ts';
import { AccessFiles } from '../support/access.ts';
import { getJson } from '../support/http.ts';
import { type Looks, TestBrowser } from './browser.ts';
import { type PostedAlert, World } from './world.ts';

jest.setTimeout(60_000);
const browser = new TestBrowser();
const files = new AccessFiles(`
receivers: [{ name: ops, follow_ups: [{ unless: acknowledged, after: 1h, receiver: chat }] }]
`);
let world: World;

beforeAll(async () => {
  world = await World.start({
    config: (sink) => `
route:
  receiver: ops
  group_by: [alertname]
  group_wait: 0s
  routes: [{ receiver: ops, continue: true }, { receiver: chat }]
receivers:
  - { name: ops, webhook_configs: [{ url: '${sink.url()}' }] }
  - { name: chat, webhook_configs: [{ url: '${sink.url()}' }] }`,
    flags: [`--config.extensions=${files.directory}/extensions.yml`],
  });
}, 60_000);

afterAll(async () => {
  await browser.close();
  await world.stop();
  files.remove();
});

/** Each test has its own `job`. */
function alert(job: string, alertname: string, node = 'a'): PostedAlert {
  return { labels: { job, alertname, node, severity: 'critical' } };
}

async function openList(job: string, looks: Looks = {}, params = ''): Promise<Page> {
  const { page } = await browser.open(world.at(`#/alerts?filter=job%3D${job}${params}`), looks);
  await page.locator('.alert-unanswered').first().waitFor();
  return page;
}

/** The alerts of each acknowledgement. */
async function acknowledged(job: string): Promise<readonly string[]> {
  const response = await getJson(world.at('api/ext/v1/acknowledgements'));
  return (response as AcknowledgementsResponse).acknowledgements
    .filter(({ page }) => page[0]?.labels['job'] === job)
    .map(({ page }) => page.map(({ labels }) => `${labels['alertname']}/${labels['node']}`))
    .map((names) => names.sort().join(' '))
    .sort();
}

function checkbox(page: Page, name: string): Locator {
  return page.getByRole('checkbox', { name: new RegExp(`^Select: ${name}`) });
}

async function openDialog(page: Page, title: string): Promise<Locator> {
  await page.getByRole('button', { name: 'Acknowledge selected' }).click();
  const dialog = page.getByRole('dialog', { name: title });
  await dialog.getByRole('listitem').first().waitFor();
  await dialog.getByLabel('Acknowledged by').fill('ada');
  return page.getByRole('dialog');
}

async function confirm(dialog: Locator): Promise<void> {
  await dialog.locator('button[type=submit]').click();
  await dialog.waitFor({ state: 'detached' });
}

it('acknowledges the selected groups on a phone, without alerts that arrive after the dialog opens', async () => {
  const job = 'phone';
  await world.post([alert(job, 'A'), alert(job, 'A', 'b'), alert(job, 'B'), alert(job, 'C')]);
  const page = await openList(job, { phone: true });
  await checkbox(page, 'A').tap();
  await checkbox(page, 'B').tap();
  expect(await page.locator('.alert-open').count()).toBe(0);
  await world.post([alert(job, 'A', 'c')]);
  const dialog = await openDialog(page, 'Acknowledge 4 alerts');
  await dialog.getByText('Includes 1 more alert than the list showed.').waitFor();
  await world.post([alert(job, 'A', 'late'), alert(job, 'B', 'late')]);
  await confirm(dialog);
  expect(await acknowledged(job)).toEqual(['A/a A/b A/c', 'B/a']);
  expect(await page.locator('.selection-bar').count()).toBe(0);
  await page.close();
});

it('selects a storm that spans two pages with the keyboard, and shows ten rows on a screen', async () => {
  const job = 'storm';
  await world.post(Array.from({ length: 45 }, (_, index) => alert(job, `Service${index}Down`)));
  const page = await openList(job);
  const row = page.locator('.alert-unanswered').first();
  await row.getByText('Next: chat in').waitFor();
  expect((await row.boundingBox())?.height).toBeLessThan(65);
  expect(await row.locator('.alert-age').count()).toBe(0);
  await page.keyboard.press('Shift+X');
  await page.getByText('45 groups selected').waitFor();
  await page.keyboard.press('j');
  await page.locator('[data-main]:focus').waitFor();
  await page.keyboard.press('x');
  await page.getByText('44 groups selected').waitFor();
  await page.keyboard.press('a');
  const dialog = page.getByRole('dialog', { name: 'Acknowledge 44 alerts' });
  await dialog.getByRole('listitem').nth(43).waitFor();
  await dialog.getByLabel('Acknowledged by').fill('ada');
  await page.keyboard.press('Enter');
  await page.getByText('44 alerts acknowledged').waitFor();
  expect(await acknowledged(job)).toHaveLength(44);
  await page.close();
});

it('names the groups that failed, and retries only those', async () => {
  const job = 'partial';
  await world.post([alert(job, 'A'), alert(job, 'B'), alert(job, 'C')]);
  const page = await openList(job);
  const json = { error: 'upstream overloaded' };
  await page.route('**/v1/acknowledgements', (route) => route.fulfill({ status: 503, json }), {
    times: 1,
  });
  for (const name of ['A', 'B', 'C']) await checkbox(page, name).check();
  const dialog = await openDialog(page, 'Acknowledge 3 alerts');
  await dialog.locator('button[type=submit]').click();
  await dialog.getByText('1 group had an error.').waitFor();
  expect(await dialog.getByRole('listitem').allInnerTexts()).toEqual([
    expect.stringMatching(
      /^A\s+1 alert\s+The server could not complete the request: upstream overloaded$/,
    ),
  ]);
  expect(await acknowledged(job)).toEqual(['B/a', 'C/a']);
  await confirm(dialog);
  expect(await acknowledged(job)).toEqual(['A/a', 'B/a', 'C/a']);
  await page.close();
});

it('deselects groups that resolve, and all groups when the view changes', async () => {
  const job = 'changes';
  await world.post([alert(job, 'A'), alert(job, 'B'), alert(job, 'C')]);
  const page = await openList(job);
  for (const name of ['A', 'B']) await checkbox(page, name).check();
  await world.post([{ ...alert(job, 'A'), endsAt: new Date().toISOString() }]);
  await page.getByRole('button', { name: /Refresh now/ }).click();
  await page.getByText('1 group selected').waitFor();
  await page.getByLabel('Order').selectOption('newest');
  await page.locator('.selection-bar').waitFor({ state: 'detached' });
  await page.close();
});

it('acknowledges an alert once if it is in the groups of two receivers', async () => {
  const job = 'twice';
  await world.post([alert(job, 'Twice')]);
  const page = await openList(job, {}, '&customGrouping=false');
  await checkbox(page, 'Twice, ops').check();
  await checkbox(page, 'Twice, chat').check();
  await confirm(await openDialog(page, 'Acknowledge 1 alert'));
  expect(await acknowledged(job)).toEqual(['Twice/a']);
  await page.close();
});

it('silences the selected groups with the keyboard, and links their rows to the silences', async () => {
  const job = 'silence';
  await world.post([alert(job, 'A'), alert(job, 'A', 'b'), alert(job, 'B'), alert(job, 'C')]);
  const page = await openList(job, {}, '&silenced=true');
  for (const name of ['A', 'B']) await checkbox(page, name).check();
  await page.keyboard.press('s');
  const dialog = page.getByRole('dialog', { name: 'Silence selected' });
  await dialog.getByRole('listitem').nth(1).waitFor();
  await dialog.getByLabel('Created by').fill('ada');
  await dialog.getByLabel('Comment').fill('storm');
  await page.keyboard.press('Control+Enter');
  await page.getByText('2 silences created').waitFor();
  const active = await getJson(world.at(`api/v2/alerts?filter=job%3D${job}&silenced=false`));
  expect(active).toMatchObject([{ labels: { alertname: 'C' } }]);
  await page
    .getByRole('link', { name: /^Silenced by ada/ })
    .first()
    .click();
  await page.waitForURL(/#\/silences\/[\da-f-]+$/);
  await page.close();
});
