import { afterAll, beforeAll, expect, it, jest } from '@jest/globals';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { clientOf } from '../support/access.ts';
import { httpRequest } from '../support/http.ts';
import type { WebhookSink } from '../support/webhook-sink.ts';
import { TestBrowser } from './browser.ts';
import { World } from './world.ts';

const START = new Date(Date.now() - 9 * 86_400_000).toISOString().slice(0, 16);
/** Alice is on call in both schedules. */
const extensions = (name: string): string => `
schedules:
  - { name: ${name}, location: UTC, rotations: [{ start: '${START}', every: 1w, members: [carol, alice, bob] }] }
  - { name: web, location: UTC, rotations: [{ start: '${START}', every: 1w, members: [dave, alice] }] }
receivers: [{ name: db, on_call: { schedule: ${name} } }]
`;
const config = (sink: WebhookSink): string => `
route: { receiver: db, group_wait: 10ms }
receivers:
${['db', 'alice', 'bob', 'carol', 'dave'].map((name) => `  - { name: ${name}, webhook_configs: [{ url: '${sink.url(`/${name}`)}' }] }`).join('\n')}
`;

jest.setTimeout(60_000);
const directory = mkdtempSync(join(tmpdir(), 'tocsin-page-'));
const file = join(directory, 'extensions.yml');
const browser = new TestBrowser();
let world: World;

beforeAll(async () => {
  writeFileSync(file, extensions('db'));
  world = await World.start({ config, flags: [`--config.extensions=${file}`] });
});

afterAll(async () => {
  await browser.close();
  await world.stop();
  rmSync(directory, { recursive: true });
});

function onCall(page: Page, schedule: string, member: string): Promise<void> {
  const card = page.getByRole('region', { name: schedule, exact: true });
  return card.locator('.schedule-member', { hasText: member }).waitFor();
}

it('records an absence in all schedules, and deletes it', async () => {
  const { page, pageErrors } = await browser.open(world.at('#/on-call'));
  await page.locator('.shift-calendar').waitFor();
  expect(await page.locator('details[open]').count()).toBe(1);
  await page.locator('.shift-legend', { hasText: /alice.*bob.*carol/ }).waitFor();
  await page.getByRole('button', { name: 'Add absence' }).click();
  await page.getByLabel('Absent person').selectOption('alice');
  await page.getByLabel('Covered by').selectOption('carol');
  for (const text of ['On call carol instead of alice db', 'On call dave instead of alice web'])
    await page.locator('.change-preview li', { hasText: text }).waitFor();
  await page.getByLabel('Created by').fill('ada');
  await page.getByRole('button', { name: 'Save absence' }).click();
  await onCall(page, 'db', 'carol');
  await onCall(page, 'web', 'dave');

  await page.getByRole('button', { name: 'Delete absence' }).first().click();
  await page.getByRole('dialog').getByRole('button', { name: 'Delete absence' }).click();
  await onCall(page, 'db', 'alice');
  await onCall(page, 'web', 'alice');
  expect(pageErrors).toEqual([]);
  await page.close();
});

it('offers an absence only for people whose schedules are all in scope', async () => {
  const { page } = await browser.open(world.at('#/on-call'));
  await page.route(/\/schedules$/, async (route) => {
    const body = await (await route.fetch()).text();
    await route.fulfill({
      contentType: 'application/json',
      body: body.replace('"canOverride":true', '"canOverride":false'),
    });
  });
  await page.reload();
  await page.getByRole('button', { name: 'Add absence' }).click();
  const options = page.getByLabel('Absent person').locator('option');
  await options.first().waitFor({ state: 'attached' });
  expect(await options.allTextContents()).toEqual(['dave']);
  await page.close();
});

it('lists past shifts, and marks the time before the installation as unknown', async () => {
  const { page } = await browser.open(world.at('#/on-call?view=past'));
  const names = page
    .getByRole('region', { name: 'db', exact: true })
    .locator('.shift-details > strong');
  await names.filter({ hasText: 'Unknown' }).waitFor();
  expect((await names.allInnerTexts()).map((text) => text.trim())).toEqual([
    'alice',
    'carol replaces alice',
    'alice',
    'Unknown: no record of this time is stored',
  ]);
  await page.close();
});

it('reports totals and unknown hours, and keeps last month in the URL and the CSV', async () => {
  const { page } = await browser.open(world.at('#/on-call?view=report'));
  await page.getByText('Not counted, because there is no record').waitFor();
  await page.getByRole('columnheader', { name: 'Unknown' }).waitFor();
  await page.getByRole('row', { name: /^alice Total/ }).waitFor();

  const response = Promise.withResolvers();
  await page.route(/on-call-report\?/, (route) => response.promise.then(() => route.continue()));
  await page.getByRole('button', { name: 'Last month' }).click();
  await page.waitForURL(/month=\d{4}-\d\d&timeZone=Europe/);
  await page.getByRole('link', { name: 'Download CSV' }).waitFor({ state: 'detached' });
  response.resolve(undefined);
  await page.unrouteAll({ behavior: 'ignoreErrors' });
  const month = /month=([\d-]+)/.exec(page.url())?.[1] ?? '';
  await page.reload();
  await page
    .getByRole('heading', { name: new RegExp(` 1 \\w+ ${month.slice(0, 4)}, 00:00 –`) })
    .waitFor();
  const csvUrl = await page.getByRole('link', { name: 'Download CSV' }).getAttribute('href');
  const csv = await (await page.request.get(csvUrl ?? '')).text();
  expect(csv).toMatch(new RegExp(`"${month}-01 00:00:00","[\\d-]+-01 00:00:00","Europe/Berlin"`));

  await page.getByLabel('From: Date').fill('2999-01-01');
  await page.getByText('The period must start in the past').waitFor();
  await page.waitForURL(/from=299/);
  await page.close();
});

it('deletes the night that was given back together with its cover', async () => {
  const inHours = (hours: number): string => new Date(Date.now() + hours * 3_600_000).toISOString();
  for (const [id, body] of Object.entries({
    cover: { member: 'bob', replaces: 'alice', endsAt: inHours(48) },
    night: { member: 'alice', replaces: 'bob', startsAt: inHours(10), endsAt: inHours(20) },
  })) {
    const path = `/api/ext/v1/schedules/db/overrides/${id}`;
    expect((await clientOf(world.server.url, {})('PUT', path, body)).status).toBeLessThan(300);
  }
  const { page } = await browser.open(world.at('#/on-call?view=list'));
  const rows = page.getByRole('region', { name: 'db', exact: true }).locator('.schedule-overrides');
  await rows.getByText('alice replaces bob').waitFor();
  await rows.getByRole('button', { name: 'Delete', exact: true }).first().click();
  await page.getByRole('dialog').getByRole('button', { name: 'Delete' }).click();
  await onCall(page, 'db', 'alice');
  await page.reload();
  await onCall(page, 'db', 'alice');
  await rows.getByText('alice replaces bob').waitFor({ state: 'detached' });
  await page.close();
});

it('repeats a change whose response was lost, and explains a rejection in Chinese', async () => {
  const { page } = await browser.open(world.at('#/on-call?view=list'));
  const card = page.getByRole('region', { name: 'db', exact: true });
  const confirmTwice = async (name: string, member: string): Promise<void> => {
    let isLosing = true;
    await page.route(/\/(overrides|changes)\/[^/]+$/, async (route) => {
      const response = await route.fetch();
      await (isLosing ? route.abort() : route.fulfill({ response }));
    });
    const button = page.getByRole('dialog').getByRole('button', { name });
    await page.locator('.change-preview li').first().waitFor();
    await button.click();
    await page.getByRole('dialog').getByRole('alert').waitFor();
    await onCall(page, 'db', member);
    // A preview that is refetched with the schedule has arrived by the end of a later request.
    await page.waitForResponse(/\/v1\/changes/);
    expect(await page.locator('.change-preview').innerText()).toContain(`${member} instead of`);
    isLosing = false;
    await button.click();
    await page.getByRole('dialog').waitFor({ state: 'detached' });
  };
  await card.getByRole('button', { name: 'Cover' }).first().click();
  await page.getByLabel('Member').selectOption('bob');
  await page.getByLabel('Created by').fill('bob');
  await confirmTwice('Save override', 'bob');

  const chinese = (await browser.open(world.at('#/on-call'), { language: 'zh-CN' })).page;
  await chinese.getByRole('button', { name: '添加替班' }).first().click();
  await chinese.getByLabel('成员').selectOption('alice');
  await chinese.getByText(/^bob 代替 alice 至 \d+月\d+日.*请在“被替班人”中选择 bob/).waitFor();
  await chinese.close();

  await card.getByRole('button', { name: 'Delete', exact: true }).click();
  await confirmTwice('Delete', 'alice');
  await page.close();
});

it('says what becomes of a cover whose member has left, or whose shift has moved', async () => {
  const { page } = await browser.open(world.at('#/on-call?view=list'));
  const card = page.getByRole('region', { name: 'db', exact: true });
  await card.getByRole('button', { name: 'Cover' }).first().click();
  await page.getByLabel('Member').selectOption('bob');
  await page.getByLabel('Created by').fill('bob');
  await page.getByRole('button', { name: 'Save override' }).click();
  await onCall(page, 'db', 'bob');
  for (const [members, text] of [
    ['carol, alice', 'bob has left, so the next available member replaces alice'],
    ['bob, carol, alice', 'The covered shift has moved'],
    ['carol, alice, bob', 'replaces alice'],
  ] as const) {
    writeFileSync(file, extensions('db').replace('carol, alice, bob', members));
    await httpRequest(`${world.server.url}/-/reload`, { method: 'POST' });
    await page.reload();
    await card.locator('.schedule-overrides').getByText(text).waitFor();
  }
  await card.getByRole('button', { name: 'Delete', exact: true }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Delete' }).click();
  await onCall(page, 'db', 'alice');
  await page.close();
});

it('preselects the user in Cover, and shows the override as ignored after a rename', async () => {
  const { page, pageErrors } = await browser.open(world.at('#/on-call?view=mine'));
  await page.getByLabel('Your name').selectOption('carol');
  await page.getByRole('link', { name: 'List' }).click();
  await page.getByRole('button', { name: 'Cover' }).first().click();
  expect(await page.getByLabel('Member').inputValue()).toBe('carol');
  await page.getByLabel('Created by').fill('carol');
  await page.getByRole('button', { name: 'Save override' }).click();
  await onCall(page, 'db', 'carol');

  writeFileSync(file, extensions('infra'));
  await httpRequest(`${world.server.url}/-/reload`, { method: 'POST' });
  await page.reload();
  const ignored = page.getByRole('region', { name: 'Ignored overrides' });
  await ignored.getByText('the schedule db was renamed or removed').waitFor();
  await ignored.getByRole('button', { name: 'Delete' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Delete' }).click();
  await ignored.waitFor({ state: 'detached' });
  expect(pageErrors).toEqual([]);
  await page.close();
});
