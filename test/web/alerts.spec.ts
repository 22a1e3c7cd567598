import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import type { Page } from 'playwright-core';
import { TestBrowser } from './browser.ts';
import { eventually } from '../support/eventually.ts';
import { SOME_ALERTS, World } from './world.ts';

jest.setTimeout(30_000);
const browser = new TestBrowser();
let world: World;

beforeAll(async () => {
  world = await World.start();
  await world.post(SOME_ALERTS);
  await world.silence(
    { alertname: 'DiskFull' },
    { comment: 'disk ordered, see https://tickets.example/1' },
  );
  await world.sink.waitUntil((all) => all.length >= 2, 60_000);
}, 60_000);

afterAll(async () => {
  await browser.close();
  await world.stop();
});

async function open(hash = '#/alerts'): Promise<Page> {
  const { page } = await browser.open(world.at(hash));
  return page;
}

type Found = ReturnType<Page['locator']>;
const lines = (page: Page, text: string): Found => page.locator('.alert', { hasText: text });
const states = (page: Page): Found => page.getByRole('group', { name: 'States' });
const plain = async (of: Found): Promise<string> => (await of.innerText()).replace(/\s+/g, ' ');
const count = async (page: Page, wanted: number): Promise<void> =>
  eventually(async () => (await page.locator('.alert').count()) === wanted, `${wanted} lines`);

describe('the alerts page', () => {
  it('shows each alert once, with its receivers and age', async () => {
    const page = await open('');
    await lines(page, 'InstanceDown').locator('.who-good').waitFor();
    await count(page, 2);
    expect(await plain(lines(page, 'InstanceDown'))).toMatch(
      /^InstanceDown 3 alerts 3 eu .* Notified: on-call \d+[sm]$/,
    );
    expect(await page.locator('.section').allInnerTexts()).toHaveLength(1);
    expect(await plain(page.locator('.section'))).toBe('Critical 4 alerts · new or growing');
    await page.close();
  });

  it('expands a group into a table of the labels that differ', async () => {
    const page = await open();
    await lines(page, 'InstanceDown').click();
    await page.locator('.cells', { hasText: 'web-3' }).waitFor();
    expect(await plain(page.locator('.cells-head'))).toBe('instance since');
    expect(await page.locator('.cells:not(.cells-head)').count()).toBe(3);
    await page.locator('.cells', { hasText: 'web-2' }).first().click();
    await page.getByText('Integrations and timers').click();
    await page.locator('.panel').getByText('Last group notification: 3 firing').waitFor();
    await page.close();
  });

  it('counts each state, and shows other states on request', async () => {
    const page = await open();
    await lines(page, 'InstanceDown').waitFor();
    expect(await plain(states(page))).toBe('Active 4 Silenced 1 Inhibited 1 Time-muted 1');
    for (const [state, text] of [
      ['Silenced', 'Silenced by ada until'],
      ['Inhibited', '1 inhibited'],
      ['Time-muted', 'muted during always'],
    ] as const) {
      await states(page).getByRole('button', { name: state }).click();
      await lines(page, text).waitFor();
    }
    await states(page).getByRole('button', { name: 'Active' }).click();
    await lines(page, 'InstanceDown').waitFor({ state: 'detached' });
    expect(page.url()).toContain('active=false&silenced=true&inhibited=true&muted=true');
    await page.close();
  });

  it('filters by typed matchers, completes names and values, and keeps the filter in the URL', async () => {
    const page = await open();
    const input = page.getByRole('combobox', { name: 'Filter alerts' });
    await lines(page, 'InstanceDown').waitFor();
    await page.keyboard.press('/');
    await page.keyboard.type('inst');
    await page.getByRole('option', { name: 'instance', exact: false }).first().waitFor();
    await page.keyboard.press('ArrowDown');
    await page.keyboard.press('Enter');
    expect(await input.inputValue()).toBe('instance=');
    await page.keyboard.type('web-2');
    await page.getByRole('option', { name: 'web-2' }).click();
    await lines(page, 'web-2 does not answer').waitFor();
    expect(decodeURIComponent(page.url())).toContain('#/alerts?filter={instance="web-2"}');
    const again = await open(new URL(page.url()).hash);
    await lines(again, 'web-2 does not answer').waitFor();
    await count(again, 1);
    await page.goBack();
    await count(page, 2);
    await page.close();
    await again.close();
  });

  it('searches for free text, and suggests a matcher', async () => {
    const page = await open('#/alerts?silenced=true&inhibited=true');
    await lines(page, 'InstanceDown').waitFor();
    await page.keyboard.press('/');
    await page.keyboard.type('crit');
    await page.getByRole('option', { name: 'severity="critical"' }).waitFor();
    await page.keyboard.press('Escape');
    await page.keyboard.press('Control+a');
    await page.keyboard.type('DISK left');
    await page.keyboard.press('Enter');
    await count(page, 1);
    await lines(page, 'db-1 has 1 % of its disk left').waitFor();
    expect(page.url()).toContain('text=DISK&text=left');
    await page.getByRole('button', { name: 'Remove: left' }).click();
    await page.getByRole('button', { name: 'Remove: DISK' }).click();
    await count(page, 4);
    await page.close();
  });

  it('filters by severity with one click, and shows the count of each', async () => {
    const page = await open('#/alerts?silenced=true&inhibited=true&muted=true');
    const severities = page.getByRole('group', { name: 'Severities' });
    await severities.getByRole('button', { name: 'info' }).waitFor();
    expect(await plain(severities)).toBe('Critical 5 Warning 1 Info 1');
    await severities.getByRole('button', { name: 'warning' }).click();
    await count(page, 1);
    await severities.getByRole('button', { name: 'info' }).click();
    await count(page, 2);
    expect(await plain(severities)).toBe('Critical 5 Warning 1 Info 1');
    await page.close();
  });

  it('shows filter errors inline', async () => {
    const page = await open();
    const input = page.getByRole('combobox', { name: 'Filter alerts' });
    await input.fill('severity critical=');
    await input.press('Enter');
    const wrong = page.locator('.field-error');
    await wrong.waitFor();
    expect(await wrong.innerText()).toContain('Expected =, !=, =~ or !~ (column 10)');
    expect(await input.getAttribute('aria-invalid')).toBe('true');
    await input.fill('');
    await wrong.waitFor({ state: 'detached' });
    // An error that only the server can detect.
    const other = await open('#/alerts?filter=%7Ba%3D~%22(%3FP%3Ca%22%7D');
    await other.locator('.field-error').waitFor();
    await page.close();
    await other.close();
  });

  it('filters by receiver, and by label value in the sidebar', async () => {
    const page = await open();
    await page.getByRole('combobox', { name: 'Receiver', exact: true }).selectOption('team');
    await page.locator('.state', { hasText: 'No active alerts' }).waitFor();
    await page.getByRole('combobox', { name: 'Receiver', exact: true }).selectOption('on-call');
    await lines(page, 'the whole cluster is away').waitFor();
    await page.getByRole('button', { name: 'Alerts by label value' }).click();
    await page
      .locator('.facet', { hasText: 'cluster' })
      .getByRole('button', { name: /^cluster asia/ })
      .click();
    await count(page, 1);
    await page.getByRole('button', { name: 'Remove: cluster="asia"' }).click();
    await page.getByRole('button', { name: 'Exclude: cluster asia' }).click({ force: true });
    await lines(page, 'the whole cluster is away').waitFor({ state: 'detached' });
    await page.getByRole('button', { name: 'Alerts by label value' }).click();
    await page.close();
  });

  it('groups by custom labels, or as in notifications', async () => {
    const page = await open('#/alerts?customGrouping=false');
    await lines(page, 'InstanceDown').waitFor();
    await page.getByRole('button', { name: /Group by/ }).click();
    await page.getByLabel('labels', { exact: true }).check();
    await page.getByLabel('severity', { exact: true }).check();
    await page.keyboard.press('Escape');
    // Grouping by no label also gives one line, so the count alone does not identify the new list.
    await page.locator('.alert', { hasText: /^critical/ }).waitFor();
    await count(page, 1);
    expect(await plain(page.locator('.alert'))).toMatch(/^critical 4 alerts/);
    // A single group is expanded.
    await page.locator('.cells', { hasText: 'ClusterDown' }).waitFor();
    expect(page.url()).toContain('customGrouping=true&group=severity');
    await page.close();
  });

  it('shows the receivers, next flush and recent notifications of an alert', async () => {
    const page = await open('#/alerts?filter=instance%3Dweb-1');
    const panel = page.locator('.panel');
    await page.getByText('Integrations and timers').click();
    await panel.getByText('Last group notification: 3 firing').waitFor();
    const text = await panel.innerText();
    expect(text).toMatch(/Next check in\s+\d+s|sending/i);
    expect(text).toMatch(/Repeats in\s+(1h|59m|\d+m)/);
    expect(text).toContain('webhook');
    const link = panel.getByRole('link', { name: 'Runbook', exact: true });
    expect(await link.getAttribute('href')).toBe('https://runbooks.example/down');
    expect(await link.getAttribute('rel')).toBe('noopener noreferrer');
    const source = panel.getByRole('link', { name: 'Query' });
    expect(await source.getAttribute('href')).toBe('http://prometheus.example/graph?g0.expr=up');
    await page.close();
  });

  it('links the silences and the alerts that suppress one', async () => {
    const page = await open('#/alerts?silenced=true&inhibited=true&active=false');
    await lines(page, 'db-1').locator('[data-main]').click();
    await page.locator('.panel').getByText('silence by ada').waitFor();
    await lines(page, 'slow').locator('[data-main]').click();
    const panel = page.locator('.panel');
    // The panel links the inhibiting alert twice, and the links load independently.
    await panel
      .getByRole('link', { name: /^ClusterDown/ })
      .nth(1)
      .waitFor();
    await panel.getByRole('link', { name: /^disk ordered/ }).click();
    await page.getByRole('heading', { level: 1, name: /^Silence/ }).waitFor();
    await page.close();
  });

  it('opens links from dashboards and emails', async () => {
    const page = await open('#/alerts?receiver=on-call');
    await lines(page, 'InstanceDown').waitFor();
    await page.goto(
      world.at(
        '#/alerts?silenced=true&inhibited=false&active=true&filter=%7Balertname%3D%22DiskFull%22%7D',
      ),
    );
    await lines(page, 'db-1').waitFor();
    await page.close();
  });

  it('distinguishes no firing alerts from no matching alerts', async () => {
    const page = await open('#/alerts?filter=%7Ba%3D%22b%22%7D');
    await page.getByText('No matching alerts').waitFor();
    await page.getByRole('button', { name: 'Clear the filter' }).click();
    await lines(page, 'InstanceDown').waitFor();
    await page.close();
  });
});

describe('the list while it is refreshed', () => {
  it('shows new alerts without moving the row under the pointer', async () => {
    const page = await open();
    const line = lines(page, 'ClusterDown');
    await line.hover();
    const before = await line.boundingBox();
    await world.post([
      {
        labels: { alertname: 'AAA', cluster: 'eu', severity: 'critical' },
        annotations: { summary: 'comes first' },
      },
    ]);
    // The next poll could come after the mouse has rested for too long.
    await page.locator('.dot-button').dispatchEvent('click');
    await page.getByText('List paused').waitFor();
    expect((await line.boundingBox())?.y).toBe(before?.y);
    expect(await lines(page, 'comes first').count()).toBe(0);
    await page.mouse.move(600, 20);
    await lines(page, 'comes first').waitFor();
    await page.close();
  });
});
