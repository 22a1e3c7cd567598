import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Page } from 'playwright-core';
import type { SilencesResponse } from '../../src/contract/silences.ts';
import { getJson } from '../support/http.ts';
import { TestBrowser } from './browser.ts';
import { World } from './world.ts';

const HOUR_MS = 3_600_000;
const browser = new TestBrowser();
let world: World;

beforeAll(async () => {
  world = await World.start();
}, 60_000);

afterAll(async () => {
  await browser.close();
  await world.stop();
});

async function openWithSkew(skewMs: number): Promise<Page> {
  const { page } = await browser.open('about:blank');
  await page.clock.setSystemTime(Date.now() + skewMs);
  return page;
}

describe('in a browser whose clock is wrong', () => {
  it('a silence from now mutes at once, for the chosen duration', async () => {
    const page = await openWithSkew(4 * 60_000);
    await page.goto(world.at('#/silences/new?filter=job%3Dahead&comment=ahead'));
    await page.getByLabel('Created by').fill('ada');
    await page.getByRole('button', { name: 'Create silence' }).click();
    await page.locator('.badge-active').waitFor();
    const found = await getJson(`${world.server.url}/api/ext/v1/silences?search=ahead`);
    const { startsAt = '', endsAt = '' } = (found as SilencesResponse).page[0] ?? {};
    expect((Date.parse(endsAt) - Date.parse(startsAt)) / HOUR_MS).toBeCloseTo(2, 2);
    await page.close();
  });

  it("countdowns follow the server's clock before the first poll, and after the clock is set", async () => {
    const id = await world.silence({ job: 'behind' }, { hours: 5.5 });
    const page = await openWithSkew(-3 * HOUR_MS);
    await page.route('**/v1/changes', (route) => route.abort());
    await page.goto(world.at(`#/silences/${id}`));
    await page.getByText(/^5h 2\dm$/).waitFor();
    await page.clock.setSystemTime(Date.now() - HOUR_MS);
    await page.getByText(/^3h 2\dm$/).waitFor();
    await page.unroute('**/v1/changes');
    await page.getByText(/^5h 2\dm$/).waitFor();
    await page.locator('.dot-live').waitFor();
    await page.close();
  });
});
