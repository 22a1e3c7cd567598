import { afterAll, beforeAll, expect, it, jest } from '@jest/globals';
import { TestBrowser } from './browser.ts';
import { World } from './world.ts';

jest.setTimeout(40_000);
const browser = new TestBrowser();
let world: World;

beforeAll(async () => {
  world = await World.start();
  await world.post(
    ['error=53300', 'see https://db/?code=1', 'slow'].map((summary, i) => ({
      labels: { alertname: 'DbErrors', instance: `db-${i}` },
      annotations: { summary },
    })),
  );
  await world.acknowledge('DbErrors');
}, 60_000);

afterAll(async () => {
  await browser.close();
  await world.stop();
});

it('says that all alerts are acknowledged, and shows them', async () => {
  const { page } = await browser.open(world.at('#/alerts?acknowledged=false'));
  await page.getByText('All 3 alerts are acknowledged.').waitFor();
  await page.getByRole('button', { name: 'Show them' }).click();
  await page.getByText('DbErrors').first().waitFor();
  await page.close();
});

it.each([
  ['"error=53300"', 'db-0'],
  ['https://db/?code=1', 'db-1'],
])('searches for %s as text', async (text, instance) => {
  const { page } = await browser.open(world.at('#/alerts'));
  await page.getByRole('combobox').first().fill(text);
  await page.keyboard.press('Enter');
  await page.waitForURL(/text=/);
  await page.getByText('db-2').waitFor({ state: 'detached' });
  await page.getByText(instance).first().waitFor();
  expect(await page.locator('.alert').count()).toBe(1);
  await page.close();
});
