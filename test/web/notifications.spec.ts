import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { type Looks, TestBrowser } from './browser.ts';
import { demoAlerts, demoConfig } from './demo-alerts.ts';
import { eventually } from '../support/eventually.ts';
import { Hand } from './hand.ts';
import { World } from './world.ts';

jest.setTimeout(40_000);
const browser = new TestBrowser();
let world: World;

beforeAll(async () => {
  world = await World.start({ config: demoConfig });
  world.sink.respond = ({ path }) => (path === '/data-pager' ? 410 : 200);
  await world.silence({ alertname: 'TargetDown' }, { createdBy: 'grace', comment: 'moving it' });
  await world.post(demoAlerts(Date.now()));
  await world.sink.waitUntil(
    (all) => all.filter(({ path }) => path === '/data-pager').length >= 2,
    20_000,
  );
}, 60_000);

afterAll(async () => {
  await browser.close();
  await world.stop();
});

/** A time zone in which it is now the given hour. */
function zoneAt(hour: number): string {
  // These zone names have inverted signs.
  const behind = ((new Date().getUTCHours() - hour + 36) % 24) - 12;
  return `Etc/GMT${behind < 0 ? '' : '+'}${behind}`;
}

const open = (hash: string, looks?: Looks): Promise<Hand> => Hand.open(browser, world, hash, looks);
const row = ({ page }: Hand, text: string): ReturnType<typeof page.locator> =>
  page.locator('.notification-item', { hasText: text });

describe('notifications', () => {
  it('explain in three clicks why a team was not notified last night', async () => {
    const hand = await open('#/alerts', { timeZone: zoneAt(4) });
    await hand.press(hand.page.getByRole('link', { name: 'Notifications' }));
    await hand.press(hand.page.getByRole('button', { name: 'Last night' }));
    await hand.press(hand.page.getByRole('button', { name: 'Muted' }));
    await row(hand, 'SearchIndexStale').getByText('muted during search-reindex').waitFor();
    await row(hand, 'TargetDown').getByText('Silenced by grace: moving it').waitFor();
    await row(hand, 'HighErrorRate').first().waitFor({ state: 'detached' });
    expect(hand.presses).toBe(3);
    // The URL can be shared: it is independent of the time zone and the current date.
    expect(hand.page.url()).toMatch(/from=\d{4}-\d\d-\d\dT\d\d%3A00.*&to=.*&outcome=muted/);
    await hand.page.getByLabel('to: date').fill('2026-01-01');
    await hand.page.getByText('No notifications found').waitFor();
    await hand.page.close();
  });

  it('do not include muted flushes, except in the history of a muted group', async () => {
    const hand = await open('#/notifications?outcome=muted');
    const muted = row(hand, 'SearchIndexStale').first();
    await hand.press(muted.locator('[data-main]'));
    await hand.press(muted.getByRole('link', { name: 'All notifications of this group' }));
    await hand.page.getByRole('button', { name: 'One group only' }).waitFor();
    await hand.page.getByRole('button', { name: 'Muted', pressed: true }).waitFor();
    await hand.press(hand.page.getByRole('link', { name: 'Notifications', exact: true }));
    await row(hand, 'HighErrorRate').first().waitFor();
    await muted.waitFor({ state: 'detached' });
    await hand.page.close();
  });

  it('are filtered by a range whose dates can be typed, given without a time, and cleared', async () => {
    const { page } = await open('#/notifications?from=2026-03-01T10:00:00Z', { timeZone: 'UTC' });
    const param = (name: string): string | null =>
      new URLSearchParams(page.url().split('?')[1]).get(name);
    // The date is incomplete after the first digit.
    await page.getByLabel('From: date').pressSequentially('0215');
    expect(param('from')).toBe('2026-02-15T10:00:00.000Z');
    await page.getByLabel('to: date').fill('2026-02-20');
    expect(param('to')).toBe('2026-02-20T23:59:00.000Z');
    await page.getByLabel('to: time').fill('08:00');
    expect(param('to')).toBe('2026-02-20T08:00:00.000Z');
    await page.getByLabel('to: date').fill('');
    await page.getByLabel('to: date').blur();
    expect(param('to')).toBeNull();
    await page.close();
  });

  it('collapse failures into one row, and link to the alerts and to the history of the group', async () => {
    const hand = await open('#/notifications?outcome=failed', { phone: true });
    const failed = row(hand, 'DatabaseConnectionsExhausted');
    await failed.getByText('unexpected status code 410').waitFor();
    await failed.getByText(/^\d+× since/).waitFor();
    expect(await hand.page.locator('.notification-item').count()).toBe(1);
    await hand.press(failed.locator('[data-main]'));
    await hand.press(failed.getByRole('link', { name: 'All notifications of this group' }));
    await hand.page.getByRole('button', { name: 'One group only' }).waitFor();
    await hand.press(failed.locator('li a'));
    await hand.page.getByRole('heading', { level: 1, name: /DatabaseConn/ }).waitFor();
    await hand.page.close();
  });

  it('support text search and keyboard navigation', async () => {
    const { page } = await open('#/settings');
    await page.locator('.settings').waitFor();
    await page.keyboard.press('g');
    await page.keyboard.press('n');
    await page.locator('.notification').nth(5).waitFor();
    await page.keyboard.press('/');
    await page.keyboard.type('上海二区');
    await page.keyboard.press('Enter');
    const others = page.locator('.notification-item', { hasNotText: '上海二区' });
    await eventually(async () => (await others.count()) === 0, 'the others are gone');
    await page.evaluate(() => (document.activeElement as HTMLElement).blur());
    await page.keyboard.press('j');
    await page.keyboard.press('Enter');
    await page.locator('.notification-details').getByRole('link').first().waitFor();
    await page.close();
  });
});
