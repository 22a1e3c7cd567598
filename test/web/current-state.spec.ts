// What a page shows is the current state, or is marked as something else.
import { afterAll, beforeAll, expect, it, jest } from '@jest/globals';
import type { Page } from 'playwright-core';
import type { Timeline } from '../../src/contract/timeline.ts';
import { LabelSet } from '../../src/labels/label-set.ts';
import { AccessFiles } from '../support/access.ts';
import { eventually } from '../support/eventually.ts';
import { getJson, httpRequest } from '../support/http.ts';
import { TestBrowser } from './browser.ts';
import { World } from './world.ts';

type Labels = Readonly<Record<string, string>>;

jest.setTimeout(90_000);
const browser = new TestBrowser();
const files = new AccessFiles('');
let world: World;

beforeAll(async () => {
  world = await World.start({
    config: (sink) => {
      files.writeExtensions(`
people: [{ name: alice }, { name: bob }]
contact_methods: [{ name: call, webhook_configs: [{ url: '${sink.url()}' }] }]
receivers: [{ name: ops, escalation: { steps: [{ by: call, to: alice }, { after: 1h, by: call, to: bob }] } }]`);
      return `
route:
  receiver: chat
  group_by: [alertname]
  group_wait: 0s
  group_interval: 1h
  routes: [{ receiver: ops, matchers: [alertname=Page] }]
receivers: [{ name: ops }, { name: chat, webhook_configs: [{ url: '${sink.url()}' }] }]`;
    },
    flags: [`--config.extensions=${files.directory}/extensions.yml`],
  });
}, 60_000);

afterAll(async () => {
  await browser.close();
  await world.stop();
  files.remove();
});

const pathOf = (labels: Labels): string => `alerts/${LabelSet.of(labels).fingerprint}`;

/** Fires an alert, and waits until its timeline has the state. */
async function fire(labels: Labels, state: 'sent' | 'muted'): Promise<void> {
  await world.post([{ labels }]);
  const url = world.at(`api/ext/v1/${pathOf(labels)}/timeline`);
  await eventually(async () => {
    const { events } = (await getJson(url)) as Timeline;
    return events.some(({ kind }) => kind === state);
  }, `the alert is ${state}`);
}

const resolve = (labels: Labels): Promise<void> =>
  world.post([{ labels, endsAt: new Date().toISOString() }]);

it("offers no action on the previous filter's rows while the new ones load", async () => {
  await world.post(['Old', 'New'].map((alertname) => ({ labels: { alertname, job: alertname } })));
  const { page } = await browser.open(world.at('#/alerts?filter=job%3DOld'));
  await page.getByRole('checkbox', { name: 'Select: Old' }).check();
  const selection = page.locator('.selection-bar');
  await selection.waitFor();

  const response = Promise.withResolvers();
  await page.route(/\/alerts\?.*New/, (route) => response.promise.then(() => route.continue()));
  await page.goto(world.at('#/alerts?filter=job%3DNew'));
  await page.getByRole('status').getByText('Loading').waitFor();
  await page.locator('.state-toggle-active .count', { hasText: '·' }).waitFor();
  await page.locator('[data-index]', { hasText: 'Old' }).hover();
  for (const key of ['Shift+X', 'x', 'a']) await page.keyboard.press(key);
  expect(await page.locator('.list-row:not([inert]), .selection-bar').count()).toBe(0);

  response.resolve(undefined);
  await page.getByRole('checkbox', { name: 'Select: New' }).check();
  await selection.getByText('1 group selected').waitFor();
  await page.unrouteAll({ behavior: 'ignoreErrors' });
  await page.close();
});

it('says on the row and on its page that a receiver was notified before a flap', async () => {
  const labels = { alertname: 'Flap' };
  await fire(labels, 'sent');
  await resolve(labels);
  await world.post([{ labels }]);
  const { page } = await browser.open(world.at('#/alerts?filter=alertname%3DFlap'));
  await page.locator('.who-line', { hasText: 'Notified: chat' }).waitFor();
  await page.goto(world.at(`#/${pathOf(labels)}`));
  await page.getByText('chat was notified before the flap').waitFor();
  await page.goto(world.at('#/explain?labels=alertname%3DFlap'));
  await page.locator('.verdict').getByText('Notified', { exact: true }).waitFor();
  await page.close();
});

it('explains a resolved alert with the forecast, and marks its last firing as past', async () => {
  const labels = { alertname: 'Earlier' };
  const id = await world.silence(labels);
  await fire(labels, 'muted');
  await resolve(labels);
  await httpRequest(world.at(`api/v2/silence/${id}`), { method: 'DELETE' });
  const { page } = await browser.open(world.at('#/explain?labels=alertname%3DEarlier'));
  const card = (hasText: string) => page.locator('.card', { hasText });
  await card('If it fired now').getByText('chat would be notified').waitFor();
  await card('When it last fired').getByText('chat was not notified: silenced by').waitFor();
  await page.locator('.verdict', { hasText: 'Would be notified' }).waitFor();
  await page.close();
});

it("names the incident's waiting time on the page of an alert that joined it later", async () => {
  const first = { alertname: 'Page', id: '1' };
  const second = { alertname: 'Page', id: '2' };
  await fire(first, 'sent');
  await world.post([{ labels: second }]);
  const { page } = await browser.open(world.at(`#/${pathOf(second)}`));
  await page.getByText(/^Incident unacknowledged for/).waitFor();
  await page.goto(world.at(`#/${pathOf(first)}`));
  await page.getByText(/^Unacknowledged for/).waitFor();
  await page.close();
});

it('keeps the settings of two tabs', async () => {
  const { page: first } = await browser.open(world.at('#/settings'), { dark: true });
  const { page: second } = await browser.open(world.at('#/settings'), { dark: true });
  await second.getByRole('heading', { level: 1 }).waitFor();
  const chosen = (page: Page, hasText: string): Promise<void> =>
    page.locator('option:checked', { hasText }).waitFor({ state: 'attached' });
  await first.locator('select', { hasText: 'UTC' }).selectOption({ label: 'UTC' });
  await chosen(second, 'UTC');
  await second.locator('select', { hasText: 'Light' }).selectOption({ label: 'Light' });
  await chosen(first, 'Light');
  await first.reload();
  await chosen(first, 'UTC');
  await first.close();
  await second.close();
});
