import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { getJson } from '../support/http.ts';
import { TestBrowser } from './browser.ts';
import { demoAlerts, demoConfig } from './demo-alerts.ts';
import { eventually } from '../support/eventually.ts';
import { Hand } from './hand.ts';
import { World } from './world.ts';

jest.setTimeout(40_000);
const browser = new TestBrowser();
let world: World;

beforeAll(async () => {
  world = await World.start({ config: demoConfig });
  await world.post(demoAlerts(Date.now()));
}, 60_000);

afterAll(async () => {
  await browser.close();
  await world.stop();
});

async function acknowledged(): Promise<readonly unknown[]> {
  const response = await getJson(`${world.server.url}/api/ext/v1/acknowledgements`);
  return (response as { readonly acknowledgements: readonly unknown[] }).acknowledgements;
}

describe('an on-call user', () => {
  it('takes over an acknowledgement, extends it and adds a note', async () => {
    const hand = await Hand.open(browser, world, '#/alerts');
    const { page } = hand;
    await hand.line('HighErrorRate').hover();
    await hand.press(hand.line('HighErrorRate').locator('[data-acknowledge]'));
    await page.getByRole('dialog').getByLabel('Acknowledged by').fill('ann');
    await hand.press(page.getByRole('button', { name: 'Acknowledge for 12h' }));
    await hand
      .line('HighErrorRate')
      .getByText(/^Acknowledged by ann/)
      .waitFor();
    await page.goto(world.at('#/acknowledgements'));
    await hand.press(page.getByRole('button', { name: 'Take over or extend: ann' }));
    const dialog = page.getByRole('dialog');
    await dialog.getByLabel('Your name').fill('bob');
    await dialog.getByLabel('Note').fill('<b>disk ordered</b>');
    await hand.press(dialog.getByRole('button', { name: 'until resolved' }));
    await hand.press(dialog.getByRole('button', { name: 'Take over' }));
    await page
      .getByText('Taken over from ann by bob · until resolved: <b>disk ordered</b>')
      .waitFor();
    // Neither a note nor a duration is required.
    await hand.press(page.getByRole('button', { name: 'Take over or extend: bob' }));
    await dialog.getByLabel('Your name').fill('ann');
    await hand.press(dialog.getByRole('button', { name: 'Take over' }));
    await hand.press(page.getByRole('button', { name: 'Withdraw for 3 alerts: ann' }));
    await page.getByText('Nothing is acknowledged').waitFor();
    await page.close();
  });

  it('acknowledges a group on a phone with two taps, and unacknowledges it', async () => {
    const hand = await Hand.open(browser, world, '#/settings', { phone: true });
    await hand.page.getByLabel('Your name on silences').fill('grace');
    await hand.page.goto(world.at('#/alerts'));
    const line = hand.line('HighErrorRate');
    await hand.press(line.locator('[data-acknowledge]'));
    await hand.press(hand.page.getByRole('button', { name: 'Acknowledge for 12h' }));
    await line.getByText(/^Acknowledged by grace until /).waitFor();
    expect(hand.presses).toBe(2);
    expect(await acknowledged()).toMatchObject([
      { by: 'grace', via: 'page', alerts: 3, firing: 3 },
    ]);
    // Unacknowledged alerts are one tap away.
    await hand.press(hand.page.getByRole('button', { name: 'Not acknowledged' }));
    await line.waitFor({ state: 'detached' });
    await hand.line('BGPSessionDown').waitFor();
    await hand.page.goto(world.at('#/acknowledgements'));
    const row = hand.page.locator('.silence', { hasText: 'HighErrorRate' });
    await hand.press(row.getByRole('button', { name: 'Withdraw for 3 alerts: grace' }));
    await hand.page.getByText('Nothing is acknowledged').waitFor();
    await hand.page.close();
  });

  it('acknowledges one alert of a group by keyboard, and enters a name', async () => {
    const hand = await Hand.open(browser, world, '#/alerts?filter=alertname%3DBGPSessionDown');
    const { page } = hand;
    await page.evaluate(() => localStorage.clear());
    await page.reload();
    await page.locator('.cell-main').first().click();
    await page.locator('.panel [data-acknowledge]').waitFor();
    await page.keyboard.press('a');
    const dialog = page.getByRole('dialog', { name: 'Acknowledge 1 alert' });
    await dialog.waitFor();
    await page.keyboard.press('Enter');
    await dialog.getByText('Enter your name').waitFor();
    await page.keyboard.type('ada');
    await page.keyboard.press('Enter');
    await hand.line('1 of 2 acknowledged by ada').waitFor();
    await page
      .locator('.panel')
      .getByText(/^Acknowledged by ada at \d\d:\d\d, until /)
      .waitFor();
    // The dialog restores the focus, and the rest of the group can still be acknowledged.
    await hand.press(page.getByRole('button', { name: 'Acknowledge this alert' }));
    await dialog.getByRole('listitem').waitFor();
    await page.keyboard.press('Enter');
    await hand
      .line(/Acknowledged by ada/)
      .first()
      .waitFor();
    await eventually(async () => (await acknowledged()).length === 2, 'both are acknowledged');
    await page.close();
  });

  it('has the focus in the dialog before the next key press, and gets it back however the dialog closes', async () => {
    const hand = await Hand.open(browser, world, '#/alerts?filter=alertname%3DHighErrorRate');
    const { page } = hand;
    const opener = hand.line('HighErrorRate').locator('[data-acknowledge]');
    const dialog = page.getByRole('dialog');
    for (const close of [
      () => page.keyboard.press('Escape'),
      () => dialog.getByRole('button', { name: 'Close' }).click(),
      () => page.mouse.click(5, 500),
    ]) {
      // Key events run between tasks and before timers, so check within the task of the key press.
      const hasFocus = await opener.evaluate(async (button: HTMLElement) => {
        button.focus();
        button.click();
        await Promise.resolve();
        return document.activeElement?.matches('[data-autofocus]');
      });
      expect(hasFocus).toBe(true);
      await close();
      await dialog.waitFor({ state: 'detached' });
      expect(await opener.evaluate((button) => button === document.activeElement)).toBe(true);
    }
    await page.close();
  });
});

it('acknowledges a muted alert of a group only if the user includes it', async () => {
  const common = { alertname: 'Maintained', cluster: 'muted' };
  await world.silence({ instance: 'maintained-2' });
  await world.post([1, 2].map((i) => ({ labels: { ...common, instance: `maintained-${i}` } })));
  const hand = await Hand.open(browser, world, '#/alerts?filter=alertname%3D%22Maintained%22');
  const { page } = hand;
  await hand.press(page.locator('.state-toggle-silenced'));
  await hand.line('Maintained').locator('.alert-count').waitFor();
  await hand.press(hand.line('Maintained').locator('[data-acknowledge]'));
  const dialog = page.getByRole('dialog');
  const include = dialog.getByLabel('Include 1 muted alert');
  await include.check();
  await dialog.locator('li', { hasText: 'maintained-2' }).getByText('Silenced').waitFor();
  await include.uncheck();
  await dialog.getByLabel('Acknowledged by').fill('mia');
  await hand.press(dialog.getByRole('button', { name: 'Acknowledge for 12h' }));
  await page.getByText(/^Alert acknowledged/).waitFor();
  expect((await acknowledged()).at(-1)).toMatchObject({
    by: 'mia',
    page: [{ labels: { instance: 'maintained-1' } }],
  });
  await page.close();
});
