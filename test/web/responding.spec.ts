// Acknowledging, withdrawing, escalating and resolving with large selections, other users and lost responses.
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, expect, it, jest } from '@jest/globals';
import type { Locator, Page } from 'playwright-core';
import type {
  AcknowledgementsResponse,
  AcknowledgementView,
} from '../../src/contract/acknowledgements.ts';
import { getJson } from '../support/http.ts';
import type { WebhookSink } from '../support/webhook-sink.ts';
import { TestBrowser } from './browser.ts';
import { World } from './world.ts';

const config = (sink: WebhookSink): string => `
route:
  { receiver: none, group_by: [alertname], group_wait: 1s, routes: [{ matchers: [page=yes], receiver: first }] }
receivers:
  - { name: none }
  - { name: first, webhook_configs: [{ url: '${sink.url()}first' }] }
  - { name: second, webhook_configs: [{ url: '${sink.url()}second' }] }`;
const EXTENSIONS = `
acknowledge: { for: 2h }
receivers: [{ name: first, follow_ups: [{ unless: acknowledged, after: 1h, receiver: second }] }]`;

jest.setTimeout(90_000);
const browser = new TestBrowser();
let directory: string;
let world: World;
let page: Page;

beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), 'tocsin-responding-'));
  const extensions = join(directory, 'extensions.yml');
  await writeFile(extensions, EXTENSIONS);
  world = await World.start({ config, flags: [`--config.extensions=${extensions}`] });
});

afterEach(() => page.close());

afterAll(async () => {
  await browser.close();
  await world.stop();
  await rm(directory, { recursive: true, force: true });
});

async function open(hash: string): Promise<void> {
  ({ page } = await browser.open(world.at(hash)));
}

function fire(alertname: string, count = 1, labels = {}): Promise<void> {
  return world.post(
    Array.from({ length: count }, (_, i) => ({ labels: { alertname, pod: `p${i}`, ...labels } })),
  );
}

const dialog = (): Locator => page.getByRole('dialog');

async function stored(alertname: string): Promise<readonly AcknowledgementView[]> {
  const response = await getJson(world.at('api/ext/v1/acknowledgements'));
  return (response as AcknowledgementsResponse).acknowledgements.filter(({ page: [first] }) =>
    first?.labels['alertname']?.startsWith(alertname),
  );
}

async function openDialog(): Promise<void> {
  await page.locator('[data-acknowledge]').first().click();
  await dialog().getByRole('listitem').first().waitFor();
  await dialog().getByLabel('Acknowledged by').fill('ann');
}

const confirm = (): Promise<void> =>
  dialog().getByRole('button', { name: 'Acknowledge for 2h' }).click();

/** The server handles the next `count` changes, but their responses do not arrive. */
async function loseResponses(url: RegExp, count: number): Promise<void> {
  let lost = 0;
  await page.route(url, async (route) => {
    if (route.request().method() === 'GET' || lost++ >= count) return route.continue();
    await route.fetch();
    await route.abort();
  });
}

it('acknowledges for the configured duration, and names the alert after a withdrawal', async () => {
  await fire('Default');
  await open('#/alerts?filter=alertname%3DDefault');
  await openDialog();
  await confirm();
  await page.getByText('Alert acknowledged').waitFor();
  const durations = (await stored('Default')).map(
    ({ at, until = '' }) => Date.parse(until) - Date.parse(at),
  );
  expect(durations).toEqual([2 * 3_600_000]);
  await page.goto(world.at('#/acknowledgements'));
  await page.getByRole('button', { name: 'Withdraw: ann' }).click();
  await page.getByText('Acknowledgement withdrawn').waitFor();
  await page.getByRole('link', { name: 'Ended' }).click();
  await page.locator('.silence', { hasText: 'withdrawn at' }).getByText('Default · p0').waitFor();
});

it('asks about the owner of a large group, and names them after a withdrawal', async () => {
  await fire('Shared', 1000);
  await open('#/alerts?filter=alertname%3DShared&filter=pod%3Dp999');
  await openDialog();
  await world.acknowledge('Shared', { by: 'bob' });
  await confirm();
  await dialog().locator('.question', { hasText: 'Acknowledged by bob' }).waitFor();
  await dialog().getByRole('button', { name: 'Continue anyway' }).click();
  await confirm();
  await page.getByText('Alert acknowledged').waitFor();
  await page.goto(world.at('#/acknowledgements'));
  await page.getByRole('button', { name: 'Withdraw: ann' }).click();
  await page.getByText('Withdrawn, but still acknowledged by bob').waitFor();
});

it('acknowledges 300 rows, except those that have resolved', async () => {
  const rows = Array.from({ length: 300 }, (_, i) => ({
    labels: { alertname: `Row${i}`, job: 'rows' },
  }));
  await world.post(rows);
  await open('#/alerts?filter=job%3Drows');
  await page
    .getByRole('checkbox', { name: /^Select: / })
    .first()
    .check();
  await page.getByRole('button', { name: /^Select all/ }).click();
  await page.getByText('300 groups selected').waitFor();
  await world.post(
    rows.slice(98, 100).map((row) => ({ ...row, endsAt: new Date().toISOString() })),
  );
  await page.getByRole('button', { name: 'Acknowledge selected' }).click();
  await dialog().getByRole('listitem').first().waitFor();
  await dialog().getByLabel('Acknowledged by').fill('ann');
  await confirm();
  await page.getByText('298 alerts acknowledged').waitFor({ timeout: 60_000 });
  await dialog().waitFor({ state: 'detached' });
  expect(await stored('Row')).toHaveLength(298);
});

it('acknowledges, extends and withdraws once if responses are lost', async () => {
  await fire('Lost');
  await open('#/alerts?filter=alertname%3DLost');
  await openDialog();
  // The automatic retry fails too.
  await loseResponses(/acknowledgements$/, 2);
  await confirm();
  await dialog().getByRole('alert').waitFor();
  const first = await stored('Lost');
  await confirm();
  await page.getByText('Alert acknowledged').waitFor();
  expect(await stored('Lost')).toEqual(first);

  await page.goto(world.at(`#/alerts/${first[0]?.page[0]?.fingerprint}`));
  await loseResponses(/updates$/, 1);
  await page.getByRole('button', { name: 'Take over or extend' }).click();
  await dialog().getByRole('button', { name: '4h', exact: true }).click();
  await dialog().getByRole('button', { name: 'Save' }).click();
  await page.getByText('Acknowledgement updated').waitFor();
  expect((await stored('Lost'))[0]?.updates).toHaveLength(1);

  await loseResponses(/acknowledgements\/.*\/alerts\//, 1);
  await page.getByRole('button', { name: 'Withdraw: ann' }).click();
  await page.getByText('Acknowledgement withdrawn: Lost').waitFor();
});

it('escalates all 1,000 alerts of a group', async () => {
  await fire('Storm', 1000, { page: 'yes' });
  const countAt = (path: string): number | undefined =>
    world.sink.deliveries.findLast((each) => each.path === path)?.payload.alerts.length;
  await world.sink.waitUntil(() => countAt('/first') === 1000, 30_000);
  await open('#/alerts?filter=alertname%3DStorm');
  await page.getByRole('button', { name: 'Escalate now' }).click();
  await dialog().getByLabel('Your name').fill('ann');
  await dialog().getByText('1,000 of 1,000 alerts').waitFor();
  await dialog().getByRole('button', { name: 'Escalate now' }).click();
  await world.sink.waitUntil(() => countAt('/second') !== undefined, 30_000);
  expect(countAt('/second')).toBe(1000);
});
