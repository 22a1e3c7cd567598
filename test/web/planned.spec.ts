import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DAY_MS } from '../../src/base/duration.ts';
import { getJson } from '../support/http.ts';
import { TestBrowser } from './browser.ts';
import { Hand } from './hand.ts';
import { SOME_ALERTS, World } from './world.ts';

const inDays = (days: number): string => new Date(Date.now() + days * DAY_MS).toISOString();
const LOAD_TEST = { startsAt: inDays(0.5), endsAt: inDays(0.6) };
const FILE = `receivers:
  - name: database
    follow_ups: [{ unless: acknowledged, after: 15m, receiver: on-call }]
silences:
  - { name: every-day, matchers: [cluster="backup"], time_intervals: [always] }
  - { name: moving-house, matchers: [cluster="old"], starts_at: ${inDays(9)}, ends_at: ${inDays(10)} }
  - { name: load-test, matchers: [cluster="staging"], starts_at: ${LOAD_TEST.startsAt}, ends_at: ${LOAD_TEST.endsAt} }
`;

jest.setTimeout(40_000);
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

describe('upcoming events', () => {
  it('an alert shows its next escalation until it is acknowledged', async () => {
    const hand = await Hand.open(browser, world, '#/alerts');
    const line = hand.line('DiskFull');
    await line
      .getByText(/on-call in 1[45]m( \d+s)? unless acknowledged/)
      .waitFor({ timeout: 15_000 });
    await line.locator('[data-main]').click();
    await line.getByRole('link', { name: 'Details' }).click();
    await hand.page
      .locator('.alert-page .unanswered', { hasText: /on-call in .* unless acknowledged/ })
      .waitFor();
    await hand.page.goBack();
    await world.acknowledge('DiskFull');
    await line.locator('.who').getByText('Acknowledged by ada').waitFor({ timeout: 15_000 });
    expect(await line.locator('.who').getByText('unless acknowledged').count()).toBe(0);
    await hand.page.close();
  });

  it('planned silences from the extensions file are listed, and the next can be skipped and recreated', async () => {
    const hand = await Hand.open(browser, world, '#/silences');
    const { page } = hand;
    await hand.press(page.getByRole('link', { name: /^Planned 3/ }));
    const row = (name: string): ReturnType<typeof page.locator> =>
      page.locator('.silence', { hasText: name });
    await row('every-day').getByText('Active').waitFor();
    await row('moving-house').getByText('in 8d 23h').waitFor();
    await hand.press(row('load-test').getByRole('button', { name: 'Skip this one' }));
    const dialog = page.getByRole('dialog', { name: 'Skip this occurrence?' });
    await dialog.getByText('load-test').waitFor();
    await hand.press(dialog.getByRole('button', { name: 'Skip', exact: true }));
    await row('load-test').getByText('Skipped').waitFor();
    expect(hand.presses).toBe(3);
    await row('load-test').locator('.planned-times a').click();
    await page.getByRole('link', { name: 'Recreate' }).click();
    await page.getByLabel('Created by').fill('ada');
    await page.getByRole('button', { name: 'Create silence' }).click();
    await page.getByText('Silence scheduled').waitFor();
    const pending = world.at('api/ext/v1/silences?state=pending&filter=cluster%3Dstaging');
    expect(await getJson(pending)).toMatchObject({ page: [LOAD_TEST] });
    await page.close();
  });
});
