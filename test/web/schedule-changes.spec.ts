import { afterAll, beforeAll, expect, it, jest } from '@jest/globals';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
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

it('lists past shifts, and marks the time whose overrides are not stored as unknown', async () => {
  const { page } = await browser.open(world.at('#/on-call?view=past'));
  const names = page
    .getByRole('region', { name: 'db', exact: true })
    .locator('.shift-details > strong');
  await names.filter({ hasText: 'Unknown' }).waitFor();
  expect((await names.allInnerTexts()).map((text) => text.trim()).slice(0, 4)).toEqual([
    'alice',
    'carol replaces alice',
    'alice',
    'carol',
  ]);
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
