import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { DAY_MS } from '../../src/base/duration.ts';
import type { ReviewResponse } from '../../src/contract/review.ts';
import { eventually } from '../support/eventually.ts';
import { getJson } from '../support/http.ts';
import type { WebhookSink } from '../support/webhook-sink.ts';
import { type Looks, TestBrowser } from './browser.ts';
import { Hand } from './hand.ts';
import { World } from './world.ts';

jest.setTimeout(40_000);
const browser = new TestBrowser();
let world: World;

const config = (sink: WebhookSink): string => `
route: { receiver: chat, group_by: [alertname, instance], group_wait: 0s }
receivers: [{ name: chat, webhook_configs: [{ url: '${sink.url('/chat')}', send_resolved: false }] }]`;

beforeAll(async () => {
  world = await World.start({ config });
  const daysAgo = (days: number): string => new Date(Date.now() - days * DAY_MS).toISOString();
  await world.post([
    ...['db-1', 'db-2'].map((instance) => ({
      labels: { alertname: 'DiskFull', team: 'db', instance },
      startsAt: daysAgo(0.01),
    })),
    ...[1, 2, 4].map((days) => ({
      labels: { alertname: 'Flapping', team: 'web', instance: `web-${days}` },
      startsAt: daysAgo(days),
      endsAt: daysAgo(days - 0.125),
    })),
  ]);
  await eventually(async () => {
    const url = `${world.server.url}/api/ext/v1/history/review`;
    return ((await getJson(url)) as ReviewResponse).total.notifications === 2;
  }, 'two notifications');
  await world.acknowledge('DiskFull');
}, 60_000);

afterAll(async () => {
  await browser.close();
  await world.stop();
});

const open = (hash: string, looks?: Looks): Promise<Hand> => Hand.open(browser, world, hash, looks);

async function expectRows({ page }: Hand, names: readonly string[]): Promise<void> {
  const shown = (): Promise<string[]> => page.locator('.review-row > th').allInnerTexts();
  await eventually(async () => (await shown()).join() === names.join(), names.join());
}

describe('the review page', () => {
  it('ranks alerts, and leads from a resolved alert to its timeline', async () => {
    const hand = await open('#/alerts');
    const { page } = hand;
    await hand.press(page.getByRole('button', { name: 'More' }));
    await hand.press(page.getByRole('link', { name: 'Review' }));
    await expectRows(hand, ['DiskFull', 'Flapping']);
    const cells = await page.locator('.review-row').first().locator('td').allInnerTexts();
    expect(cells.slice(0, 3)).toEqual(['2', '2', '0']);
    expect(cells[4]).toMatch(/^1\dm.*\s2 of 2$/s);
    await page.getByText('a server started with an empty history').waitFor();
    await hand.press(page.getByRole('button', { name: 'Firings' }));
    await expectRows(hand, ['Flapping', 'DiskFull']);
    await hand.press(page.getByRole('button', { name: 'Flapping' }));
    const firing = page.locator('.review-firings li', { hasText: 'web-2' });
    await firing.getByText('Ended after 3h').waitFor();
    await hand.press(firing.getByRole('link'));
    await page.getByRole('heading', { name: 'Timeline' }).waitFor();
    await page.close();
  });

  it('filters by team, counts by another label, and rejects invalid working hours', async () => {
    const hand = await open('#/review?filter=team%3Ddb');
    const { page } = hand;
    await expectRows(hand, ['DiskFull']);
    await page.getByLabel('Count by').fill('instance');
    await page.keyboard.press('Enter');
    await expectRows(hand, ['db-1', 'db-2']);
    await page.getByLabel('Count by').fill('team, instance');
    await page.keyboard.press('Enter');
    await expectRows(hand, ['db, db-1', 'db, db-2']);
    await page.getByLabel('Working hours').fill('9 to 5');
    await page.keyboard.press('Enter');
    await page.getByText('Invalid working hours. Enter days and times').waitFor();
    await page.close();
  });

  it('lists only the firings that a row counts', async () => {
    await world.post([
      {
        labels: { alertname: 'DiskFull', instance: 'unsent' },
        startsAt: new Date(Date.now() - 2000).toISOString(),
        endsAt: new Date(Date.now() - 1000).toISOString(),
      },
    ]);
    const url = `${world.server.url}/api/ext/v1/history/review?filter=alertname%3DDiskFull`;
    await eventually(
      async () => ((await getJson(url)) as ReviewResponse).total.firings === 3,
      'the third firing',
    );
    const hand = await open('#/review?receiver=chat');
    await hand.press(hand.page.getByRole('button', { name: 'DiskFull' }));
    const firings = hand.page.locator('.review-firings li');
    await firings.getByText('db-1').waitFor();
    expect(await firings.count()).toBe(2);
    await hand.page.close();
  });

  it('fits a phone', async () => {
    const hand = await open('#/review', { phone: true, language: 'zh-CN' });
    await expectRows(hand, ['DiskFull', 'Flapping']);
    await hand.page.getByRole('button', { name: '非工作时间' }).waitFor();
    const overflow = await hand.page.evaluate(
      () => document.documentElement.scrollWidth - window.innerWidth,
    );
    expect(overflow).toBeLessThanOrEqual(0);
    await hand.page.close();
  });
});
