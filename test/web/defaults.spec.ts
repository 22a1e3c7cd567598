import { afterAll, beforeAll, describe, it, jest } from '@jest/globals';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { TestBrowser } from './browser.ts';
import { SOME_ALERTS, World } from './world.ts';

const FILE = `page:
  language: zh
  start_view: 'Disks & "more"'
  views:
    - { name: 'Disks & "more"', matchers: [alertname=DiskFull] }
    - { name: On call, receiver: on-call }
`;

jest.setTimeout(30_000);
const directory = mkdtempSync(join(tmpdir(), 'tocsin-page-'));
const browser = new TestBrowser();
let world: World;

beforeAll(async () => {
  const file = join(directory, 'tocsin.yml');
  writeFileSync(file, FILE);
  world = await World.start({ flags: [`--config.extensions=${file}`] });
  await world.post(SOME_ALERTS);
}, 60_000);

afterAll(async () => {
  await browser.close();
  await world.stop();
  rmSync(directory, { recursive: true });
});

describe('a browser without saved preferences', () => {
  it('starts with the view and language from the extensions file', async () => {
    const { page } = await browser.open(world.at(''));
    await page.locator('.alert', { hasText: 'DiskFull' }).waitFor();
    await page.getByRole('link', { name: '静默', exact: true }).first().waitFor();
    // The user's choice takes precedence, also after a reload.
    await page.getByRole('button', { name: 'English' }).click();
    const views = page.getByRole('navigation', { name: 'Saved views' });
    await views.getByRole('link', { name: /^Disks & "more" 1/ }).waitFor();
    await views.getByRole('link', { name: /^On call/ }).click();
    await page.locator('.alert', { hasText: 'ClusterDown' }).waitFor();
    await page.getByRole('button', { name: 'Start page' }).click();
    await page.goto('about:blank');
    await page.goto(world.at(''));
    await page.waitForURL(/#\/alerts\?receiver=on-call/);
    await views.waitFor();
    await page.close();
  });
});
