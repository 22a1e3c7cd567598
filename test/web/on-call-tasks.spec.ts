import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { DAY_MS } from '../../src/base/duration.ts';
import { httpRequest, getJson } from '../support/http.ts';
import { type Looks, TestBrowser } from './browser.ts';
import { demoAlerts, demoConfig } from './demo-alerts.ts';
import { Hand } from './hand.ts';
import { World } from './world.ts';

interface StoredSilence {
  readonly startsAt: string;
  readonly endsAt: string;
  readonly comment: string;
  readonly createdBy: string;
  readonly matchers: readonly { readonly name: string }[];
}

jest.setTimeout(40_000);
const browser = new TestBrowser();
let world: World;

beforeAll(async () => {
  world = await World.start({ config: demoConfig });
  await world.post(demoAlerts(Date.now()));
  await world.sink.waitUntil((all) => all.some(({ path }) => path === '/payments-pager'), 20_000);
}, 60_000);

afterAll(async () => {
  await browser.close();
  await world.stop();
});

const open = (hash: string, looks?: Looks): Promise<Hand> => Hand.open(browser, world, hash, looks);

describe('an on-call user', () => {
  it('sees a linked alert and its notified receivers without a click', async () => {
    const { page } = await open('#/alerts?receiver=payments-pager');
    await page.locator('.alert', { hasText: 'Payment gateway answers 18%' }).waitFor();
    await page.locator('.who-good', { hasText: 'payments-pager' }).waitFor();
    // The only group is expanded and shows its pods.
    await page.locator('.cells', { hasText: 'payment-gateway-58b6d9c74f-hh9cn' }).waitFor();
    await page.close();
  });

  it('finds the other critical alerts in two clicks from an alert link', async () => {
    const hand = await open('#/alerts?receiver=payments-pager&filter=alertname%3DHighErrorRate');
    await hand.line('HighErrorRate').first().waitFor();
    await hand.press(hand.page.getByRole('link', { name: /^Alerts/ }));
    await hand.press(hand.page.getByRole('button', { name: /^critical \d/i }));
    // Newest first.
    const names = hand.page.locator('.alert-name');
    await hand.line('BGPSessionDown').waitFor();
    // The unfiltered list stays on the screen until the filtered one has loaded.
    await hand.line('PodCrashLooping').first().waitFor({ state: 'detached' });
    expect((await names.allInnerTexts()).slice(0, 3)).toEqual([
      'HighErrorRate',
      'CheckoutConversionDrop',
      'DatabaseConnectionsExhausted',
    ]);
    expect(hand.presses).toBe(2);
    await hand.page.close();
  });

  it('silences a group for two hours with a comment in four clicks, on first use', async () => {
    const hand = await open('#/alerts');
    // The list renders only the rows near the viewport.
    await hand.page.setViewportSize({ width: 1360, height: 1600 });
    await hand.press(hand.line('CPUThrottlingHigh').locator('[data-silence]'));
    await hand.press(hand.page.getByLabel('Created by'));
    await hand.page.keyboard.type('linus');
    await hand.press(hand.page.getByLabel('Comment'));
    await hand.page.keyboard.type('Ticket 4711');
    await hand.press(hand.page.getByRole('button', { name: 'Silence 4 alerts for 2h' }));
    await hand.page.getByText('Silence created').waitFor();
    expect(hand.presses).toBe(4);
    const silences = (await getJson(`${world.server.url}/api/v2/silences`)) as StoredSilence[];
    expect(silences.map(({ comment }) => comment)).toContain('Ticket 4711');
    await hand.page.close();
  });

  it('silences all but the critical alerts of a cluster tomorrow from 22:00 to 24:00', async () => {
    const hand = await open('#/silences');
    const { page } = hand;
    await hand.press(page.getByRole('link', { name: 'New silence' }));
    await page.getByRole('heading', { name: 'New silence' }).waitFor();
    await hand.press(page.getByRole('combobox'));
    await page.keyboard.type('cluster=us-east-1, severity!=critical');
    await hand.press(page.getByRole('button', { name: 'Set start and end' }));
    const tomorrow = new Date(Date.now() + DAY_MS).toLocaleDateString('sv', {
      timeZone: 'Europe/Berlin',
    });
    await hand.press(page.getByLabel('Starts: date'));
    await page.getByLabel('Starts: date').fill(tomorrow);
    await hand.press(page.getByLabel('Starts: time'));
    await page.getByLabel('Starts: time').fill('22:00');
    await hand.press(page.getByLabel('Comment'));
    await page.keyboard.type('Kernel updates');
    await page.getByLabel('Created by').fill('linus');
    await hand.press(page.locator('button[type=submit]'));
    await page.getByText(/^Silence scheduled for .*22:00/).waitFor();
    expect(hand.presses).toBe(7);
    // The end time moves with the start time.
    const silences = (await getJson(`${world.server.url}/api/v2/silences`)) as StoredSilence[];
    const made = silences.find(({ comment }) => comment === 'Kernel updates');
    const local = (at = ''): string =>
      new Date(at).toLocaleTimeString('en-GB', { timeZone: 'Europe/Berlin' });
    expect([made?.startsAt, made?.endsAt].map(local)).toEqual(['22:00:00', '00:00:00']);
    // Back returns to the previous page, not to an empty form.
    await page.goBack();
    await page.locator('.silences-tools').waitFor();
    await page.close();
  });

  it('finds the author of an expired silence in one click, and recreates it in two', async () => {
    const id = await world.silence(
      { alertname: 'ReplicaLagging' },
      { comment: 'known', createdBy: 'ada' },
    );
    await httpRequest(`${world.server.url}/api/v2/silence/${id}`, { method: 'DELETE' });
    const hand = await open('#/silences');
    await hand.page.getByRole('combobox', { name: /^Search/ }).fill('ReplicaLagging');
    await hand.page.keyboard.press('Enter');
    await hand.press(hand.page.getByRole('button', { name: /^Expired/ }));
    const row = hand.page.locator('.silence', { hasText: 'known' });
    expect((await row.innerText()).replace(/\s+/g, ' ')).toMatch(/— ada.* ended .*\d\d:\d\d/);
    await hand.press(row.getByRole('link', { name: 'Recreate' }));
    await hand.page.getByLabel('Created by').fill('linus');
    await hand.press(hand.page.getByRole('button', { name: /^Silence \d+ alerts? for 2h$/ }));
    await hand.page.getByText('Silence created').waitFor();
    expect(hand.presses).toBe(3);
    await hand.page.close();
  });

  it('finds in one click which receivers an alert would notify', async () => {
    const hand = await open('#/alerts');
    await hand.press(hand.page.getByRole('link', { name: 'Routes' }));
    await hand.page.getByRole('heading', { level: 1, name: 'Routes' }).waitFor();
    await hand.page.getByRole('combobox').fill('team=data, severity=critical');
    await hand.page.keyboard.press('Enter');
    await hand.page.getByText('data-pager, data-chat').waitFor();
    expect(hand.presses).toBe(1);
    await hand.page.close();
  });

  it('silences a group for two hours on a phone with two taps, new pods included', async () => {
    const hand = await open('#/settings', { phone: true });
    await hand.page.getByLabel('Your name on silences').fill('grace');
    await hand.page.goto(world.at('#/alerts'));
    await hand.press(hand.line('HighErrorRate').locator('[data-silence]'));
    await hand.press(hand.page.getByRole('button', { name: 'Silence 3 alerts for 2h' }));
    await hand.page.getByText('Silence created').waitFor();
    expect(hand.presses).toBe(2);
    const silences = (await getJson(`${world.server.url}/api/v2/silences`)) as StoredSilence[];
    const silence = silences.find(({ createdBy }) => createdBy === 'grace');
    expect(silence).toMatchObject({ createdBy: 'grace', comment: 'I’m on it' });
    expect(silence?.matchers.map(({ name }) => name)).not.toContain('pod');
    await hand.page.close();
  });

  it('sees the details of a resolved alert at its URL', async () => {
    const [, , , conversion] = demoAlerts(Date.now());
    if (conversion === undefined) throw new Error('the demo has too few alerts');
    const hand = await open('#/alerts?text=conversion');
    await hand.press(hand.page.locator('.panel').getByRole('link', { name: 'Details' }));
    await hand.page.getByRole('heading', { level: 1, name: 'CheckoutConversionDrop' }).waitFor();
    expect(hand.page.url()).toMatch(/#\/alerts\/[\da-f]{16}$/);
    await hand.page.getByText('Also started around').waitFor();
    await hand.page.locator('.around', { hasText: 'HighErrorRate' }).waitFor();
    await hand.page.getByText(/^Fired once in 24 hours, for [3-9]m/).waitFor();
    await world.post([{ ...conversion, endsAt: new Date().toISOString() }]);
    await hand.page.reload();
    await hand.page.getByText('resolved', { exact: true }).waitFor();
    await hand.page.locator('.timeline', { hasText: 'Sent to checkout-pager' }).waitFor();
    // Its explanation is still available.
    await hand.press(hand.page.getByRole('link', { name: 'Explain' }).last());
    await hand.page
      .locator('.in-short', { hasText: /checkout-pager was notified at \d\d:\d\d/ })
      .waitFor();
    await world.post([conversion]);
    await hand.page.close();
  });

  it('gets a one-sentence reason for a missing notification from the alert name alone', async () => {
    const hand = await open('#/explain');
    await hand.page.getByRole('combobox').fill('alertname=SearchIndexStale');
    await hand.page.getByRole('combobox').press('Enter');
    await hand.press(hand.page.locator('.candidates').getByRole('link').first());
    await hand.page
      .locator('.in-short', { hasText: 'search-chat is not notified: muted during search-reindex' })
      .waitFor();
    await hand.page.getByText(/^\d+ other routes did not match$/).waitFor();
    expect(hand.presses).toBe(1);
    await hand.page.close();
  });

  it('saves the alerts of a team as the start page in three clicks', async () => {
    const hand = await open('#/alerts?filter=team%3Dpayments');
    await hand.press(hand.page.getByRole('button', { name: 'Save view' }));
    expect(await hand.page.getByLabel('Name of the view').inputValue()).toBe('payments');
    await hand.press(hand.page.getByRole('dialog').getByRole('button', { name: 'Save view' }));
    await hand.press(hand.page.getByRole('button', { name: 'Start page' }));
    expect(hand.presses).toBe(3);
    const views = hand.page.getByRole('navigation', { name: 'Saved views' });
    await views.getByRole('link', { name: /^payments \d/ }).waitFor();
    await hand.page.goto('about:blank');
    await hand.page.goto(world.at(''));
    await hand.page.waitForURL(/#\/alerts\?filter=.*payments/);
    // All alerts are one click away, and existing URLs keep their meaning.
    await hand.press(views.getByRole('link', { name: /^All alerts/ }));
    await hand.line('BGPSessionDown').waitFor();
    await hand.press(views.getByRole('link', { name: /^payments/ }));
    await hand.press(hand.page.getByRole('button', { name: 'Remove view' }));
    await views.waitFor({ state: 'detached' });
    await hand.page.close();
  });

  it('chooses the scope of a silence by the number of matching alerts', async () => {
    const hand = await open('#/alerts?filter=alertname%3DDiskWillFillIn4Hours');
    await hand.press(hand.line('us-east-1').locator('[data-main]'));
    await hand.press(hand.page.locator('.cell-main').first());
    await hand.press(hand.page.locator('.panel [data-silence]'));
    const choices = hand.page.getByRole('group', { name: 'What to silence' });
    for (const text of ['This alert 1', 'Similar alerts 3', 'All DiskWillFillIn4Hours 7'])
      await choices.getByRole('button', { name: text }).waitFor();
    await choices.getByRole('button', { name: 'All Disk' }).click();
    await hand.page.getByRole('button', { name: 'Silence 7 alerts for 2h' }).waitFor();
    expect(hand.presses).toBe(3);
    await hand.page.close();
  });
});
