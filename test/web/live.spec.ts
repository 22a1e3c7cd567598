import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import type { Page } from 'playwright-core';
import { type Looks, TestBrowser } from './browser.ts';
import { eventually } from '../support/eventually.ts';
import { KUBE_ALERTS, kubeAlert, startKubeWorld } from './kube-world.ts';
import type { PostedAlert, World } from './world.ts';

jest.setTimeout(60_000);
const browser = new TestBrowser();
let world: World;

const MANY: readonly PostedAlert[] = Array.from({ length: 80 }, (_, index) =>
  kubeAlert({ name: `Kind${index + 10}`, pod: `worker-7c9f8d6b5d-${index + 10}`, team: 'core' }),
);

beforeAll(async () => {
  world = await startKubeWorld();
  await world.post([...KUBE_ALERTS, ...MANY]);
}, 60_000);

afterAll(async () => {
  await browser.close();
  await world.stop();
});

async function open(hash = '#/alerts', looks: Looks = {}): Promise<Page> {
  const { page } = await browser.open(world.at(hash), looks);
  return page;
}

const line = (page: Page, text: string): ReturnType<Page['locator']> =>
  page.locator('.alert', { hasText: text });
const scrollTop = (page: Page): Promise<number> =>
  page.locator('.alert-scroll').evaluate((element) => element.scrollTop);

/** Scrolls down and waits until all visible rows are loaded. */
async function scrollDown(page: Page, by: number): Promise<void> {
  await page.locator('.alert').first().waitFor();
  await page.locator('.alert-scroll').hover();
  await page.mouse.wheel(0, by);
  await eventually(async () => (await scrollTop(page)) > by - 600, 'it has scrolled');
  await eventually(async () => (await page.locator('.pending').count()) === 0, 'all is there');
}

describe('the connection', () => {
  it('is shown as live only while the server responds, and not when it hangs', async () => {
    const page = await open();
    await page.locator('.dot-live', { hasText: /^Updated \d+s ago/ }).waitFor();
    await page.route('**/api/**', () => new Promise<void>(() => undefined));
    await page
      .locator('.dot-live', { hasText: /^Updated \d+s ago/ })
      .waitFor({ state: 'detached', timeout: 25_000 });
    await page.getByRole('alert').getByText('Connection lost').waitFor({ timeout: 25_000 });
    await page.unrouteAll({ behavior: 'ignoreErrors' });
    await page.locator('.dot-live', { hasText: /^Updated \d+s ago/ }).waitFor({ timeout: 25_000 });
    await page.close();
  });
});

describe('the Alerts page', () => {
  it('fetches the configuration again after a reload, but not when alerts or replicas change', async () => {
    // The clock belongs to the browser context, which other settings do not share.
    const { page } = await browser.open('about:blank', { timeZone: 'UTC' });
    await page.clock.install();
    let changes = { process: 'a', alerts: 0, config: 1 };
    let fetches = 0;
    page.on('request', (request) => void (fetches += Number(request.url().endsWith('/routes'))));
    await page.route('**/changes', async (route) => {
      const real = (await (await route.fetch()).json()) as object;
      await route.fulfill({ json: { ...real, ...changes } });
    });
    const poll = async (process: string, config: number): Promise<number> => {
      changes = { process, config, alerts: changes.alerts + 1 };
      const listed = page
        .waitForResponse('**/changes')
        .then(() => page.waitForResponse(/\/v1\/alerts\?/));
      await page.clock.fastForward(11_000);
      await listed;
      return fetches;
    };
    await page.goto(world.at('#/alerts'));
    await page.locator('.dot-live').waitFor();
    await page.locator('.alert').first().waitFor();
    expect([await poll('a', 1), await poll('b', 4), await poll('a', 1)]).toEqual([1, 2, 2]);
    expect([await poll('b', 4), await poll('b', 5)]).toEqual([2, 3]);
    await page.unrouteAll({ behavior: 'ignoreErrors' });
    await page.close();
  });
});

describe('the browser tab', () => {
  it('shows the page title, the number of critical alerts and connection errors', async () => {
    const page = await open('#/alerts?filter=team%3Dpayments');
    const titled = (title: string): Promise<void> =>
      eventually(async () => (await page.title()) === title, title);
    const icon = page.locator('link[rel=icon]');
    await titled('(3) Alerts: payments · Tocsin');
    expect(await icon.getAttribute('data-sign')).toBe('3');
    await eventually(
      async () => /^data:image.png/.test((await icon.getAttribute('href')) ?? ''),
      'it is drawn',
    );
    await page.goto(world.at('#/routes?labels=team%3D%22search%22'));
    await titled('(3) Routes · Tocsin');
    await page.locator('.node-taken', { hasText: 'search-chat' }).waitFor();
    expect(await page.evaluate(() => document.activeElement?.id)).toBe('main');
    await page.route('**/api/**', (route) => route.abort());
    await eventually(
      async () => (await icon.getAttribute('data-sign')) === '!',
      'the connection is lost',
      15_000,
    );
    // Load the pages before the connection is lost.
    await page.getByRole('link', { name: 'Silences' }).click();
    await titled('(3) Silences · Tocsin');
    expect(await page.getByText('preload').count()).toBe(0);
    await page.close();
  });
});

describe.each([
  ['a mouse rests on a line', {}],
  ['a line was tapped', { phone: true }],
] as const)('while %s', (_, looks: Looks) => {
  it('the list shows resolved and new alerts within seconds', async () => {
    const isPhone = looks.phone === true;
    const ends = kubeAlert({ name: 'AboutToEnd', pod: `first-7c9f8d6b5d-${isPhone ? 'p' : 'm'}` });
    await world.post([ends]);
    const page = await open('#/alerts?filter=alertname%3D~%22AboutToEnd%7CJustBegun%22', looks);
    const button = line(page, 'first-').locator('[data-main]');
    if (isPhone) await button.tap();
    else await button.hover();
    const now = new Date().toISOString();
    await world.post([
      { ...ends, endsAt: now },
      kubeAlert({ name: 'JustBegun', pod: 'second-7c9f8d6b5d-x', severity: 'critical' }),
    ]);
    // Polled every 10 s, and deferred for at most 10 s.
    await line(page, 'second-').waitFor({ timeout: isPhone ? 15_000 : 25_000 });
    expect(await line(page, 'first-').count()).toBe(0);
    await page.close();
    await world.post([
      {
        ...kubeAlert({ name: 'JustBegun', pod: 'second-7c9f8d6b5d-x', severity: 'critical' }),
        endsAt: now,
      },
    ]);
  });
});

describe('the scroll position', () => {
  it('is restored after visiting another page, as are expanded rows', async () => {
    const page = await open();
    await scrollDown(page, 3600);
    const seen = page.locator('.alert:visible').nth(8);
    const text = await seen.locator('.alert-summary').innerText();
    await seen.locator('[data-main]').click();
    await page.locator('.group-status').first().waitFor();
    const explain = page.locator('.panel').getByRole('link', { name: 'Explain' });
    await explain.scrollIntoViewIfNeeded();
    const before = await scrollTop(page);
    await explain.click();
    await page.locator('.explained').first().waitFor();
    await page.goBack();
    await page.locator('.panel').waitFor();
    await eventually(async () => Math.abs((await scrollTop(page)) - before) < 5, 'it is back');
    expect(await page.locator('.alert-open .alert-summary').innerText()).toBe(text);
    await page.close();
  });

  it('resets when the grouping changes', async () => {
    const page = await open('#/alerts?customGrouping=true&group=pod');
    await scrollDown(page, 2000);
    await page.goto(world.at('#/alerts?customGrouping=true&group=cluster,team'));
    await page.locator('.alert', { hasText: 'eu-central-1 · payments' }).waitFor();
    await eventually(async () => (await page.locator('.pending').count()) === 0, 'all is there');
    expect(await scrollTop(page)).toBe(0);
    await page.close();
  });
});

describe('alerts muted by the time intervals of a receiver', () => {
  it('count as muted when filtering by that receiver', async () => {
    const page = await open('#/alerts?receiver=search-pager&muted=true');
    await line(page, 'SearchIndexStale').waitFor();
    const states = page.getByRole('group', { name: 'States' });
    expect((await states.innerText()).replace(/\s+/g, ' ')).toBe(
      'Active 0 Silenced 0 Inhibited 0 Time-muted 2',
    );
    expect(await page.locator('.alert:not(.alert-quiet)').count()).toBe(0);
    await line(page, 'SearchIndexStale').getByText('muted during search-reindex').waitFor();
    await page.goto(world.at('#/alerts?receiver=noc&muted=true'));
    await eventually(
      async () => /Active \d\d/.test((await states.innerText()).replace(/\s+/g, ' ')),
      'noc has them',
    );
    await page.close();
  });
});

describe('a page that is scrolled past its end', () => {
  it.each([
    ['on a desk', {}],
    ['on a phone', { phone: true }],
  ] as const)('keeps its header, %s', async (_, looks: Looks) => {
    const labels = KUBE_ALERTS.at(-1)?.labels ?? {};
    const text = Object.entries(labels).map(([name, value]) => `${name}=${JSON.stringify(value)}`);
    const page = await open(`#/explain?labels=${encodeURIComponent(`{${text.join(',')}}`)}`, looks);
    await page.locator('.explain-path .node').first().waitFor();
    await page.locator('#main').hover();
    for (let i = 0; i < 12; i++) await page.mouse.wheel(0, 1500);
    await eventually(
      () =>
        page
          .locator('#main')
          .evaluate((main) => main.scrollTop + main.clientHeight + 2 > main.scrollHeight),
      'it is at its end',
    );
    const [room, height] = await page.evaluate(() => {
      const { scrollHeight, clientHeight } = document.documentElement;
      return [scrollHeight, clientHeight];
    });
    expect(room).toBe(height);
    expect((await page.locator('.header').boundingBox())?.y).toBe(0);
    await page.close();
  });
});
