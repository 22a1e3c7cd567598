import { afterAll, beforeAll, expect, it, jest } from '@jest/globals';
import type { Page } from 'playwright-core';
import { TestBrowser } from './browser.ts';
import { World } from './world.ts';

jest.setTimeout(60_000);
const browser = new TestBrowser();
let world: World;

beforeAll(async () => {
  world = await World.start();
});
afterAll(async () => {
  await browser.close();
  await world.stop();
});

async function openHelp(page: Page): Promise<void> {
  await page.locator('main h1').first().waitFor({ state: 'attached' });
  await page.keyboard.press('?');
  await page.getByRole('dialog').waitFor();
}

it.each([
  ['#/routes', ['Routing and timers', 'Inhibition', 'Explain and history']],
  ['#/planned', ['Maintenance windows', 'Silences']],
])('offers the guides of %s, above the shortcuts', async (hash, guides) => {
  const { page } = await browser.open(world.at(hash), { phone: true });
  await openHelp(page);
  const dialog = page.getByRole('dialog');
  expect(await dialog.getByRole('link').allInnerTexts()).toEqual(guides);
  expect(await dialog.locator('h3').first().innerText()).toBe('Guides');
  await page.close();
});

it('opens a page at its top, and a linked section at its heading', async () => {
  const { page, pageErrors } = await browser.open(world.at('#/help/silences'), { phone: true });
  const main = page.locator('main');
  await page.getByRole('heading', { name: 'Common mistakes' }).scrollIntoViewIfNeeded();
  expect(await main.innerText()).not.toMatch(/stop (the server|any running)/i);
  await main.getByRole('link', { name: 'mute_action' }).click();
  const heading = page.getByRole('heading', { name: 'Send resolved notifications' });
  await heading.waitFor();
  const top = (await heading.boundingBox())?.y;
  expect(top).toBeGreaterThan(0);
  expect(top).toBeLessThan(844);

  await openHelp(page);
  await page.getByRole('dialog').getByRole('link', { name: 'Explain and history' }).click();
  await page.getByRole('heading', { name: 'Explain and history' }).waitFor();
  expect(await main.evaluate(({ scrollTop }) => scrollTop)).toBe(0);
  expect(pageErrors).toEqual([]);
  await page.close();
});
