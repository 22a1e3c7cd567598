import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import type { Page } from 'playwright-core';
import { AccessFiles } from '../support/access.ts';
import { getJson } from '../support/http.ts';
import { type Looks, TestBrowser } from './browser.ts';
import { SOME_ALERTS, World } from './world.ts';

const AXE = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');
/** Ten members show every colour. Handovers at the browser's midnight leave no sliver of a shift in a row. */
const files = new AccessFiles(`
acknowledge: { link_key_file: link.key }
schedules:
  - name: ops
    location: Europe/Berlin
    calendar: true
    rotations:
      - start: '${new Date(Date.now() + 3 * 86_400_000).toISOString().slice(0, 10)}T00:00'
        every: 1d
        members: [ada, bob, carol, dave, erin, frank, grace, heidi, ivan, judy]
`);
jest.setTimeout(60_000);
const browser = new TestBrowser();
let world: World;
let silence = '';
let fingerprint = '';

beforeAll(async () => {
  world = await World.start({ flags: [`--config.extensions=${files.directory}/extensions.yml`] });
  await world.post(SOME_ALERTS);
  silence = await world.silence({ alertname: 'DiskFull' });
  const alerts = await getJson(`${world.server.url}/api/v2/alerts?filter=alertname%3DDiskFull`);
  fingerprint = (alerts as readonly { readonly fingerprint: string }[])[0]?.fingerprint ?? '';
}, 60_000);

afterAll(async () => {
  await browser.close();
  await world.stop();
  files.remove();
});

async function open(hash: string, looks: Looks = {}): Promise<Page> {
  const { page } = await browser.open(world.at(hash), looks);
  return page;
}

interface AxeRun {
  readonly violations: readonly {
    readonly id: string;
    readonly nodes: readonly { readonly html: string }[];
  }[];
}

const RULES = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice'];

/** Returns axe-core's violations. It runs through the debugger, which the Content Security Policy does not restrict. */
async function problems(page: Page): Promise<readonly string[]> {
  const options = JSON.stringify({ runOnly: RULES, resultTypes: ['violations'] });
  const { violations } = await page.evaluate<AxeRun>(`axe.run(${options})`);
  return violations.map(
    ({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html.slice(0, 160)).join(' | ')}`,
  );
}

interface View {
  readonly hash: () => string;
  /** A selector that matches once the page is ready. */
  readonly ready: string;
  /** Elements to click first, each as soon as it appears. */
  readonly press?: readonly string[];
}

const VIEWS: Readonly<Record<string, View>> = {
  alerts: { hash: () => '#/alerts?silenced=true&inhibited=true&muted=true', ready: '.alert' },
  'an opened alert': {
    hash: () => '#/alerts',
    press: ['[data-main][aria-label^=InstanceDown]', '.cell-main'],
    ready: '.group-status',
  },
  'what to group by': {
    hash: () => '#/alerts',
    press: ['[aria-label^="Group by"]'],
    ready: '.choices',
  },
  'a view to be saved': {
    hash: () => '#/alerts?filter=cluster%3Deu',
    press: ['text=Save view'],
    ready: '.save-view',
  },
  'an acknowledgement to be made': {
    hash: () => '#/alerts',
    press: ['[data-acknowledge]'],
    ready: 'dialog form',
  },
  'a selection to be acknowledged': {
    hash: () => '#/alerts',
    press: ['[data-select]', 'text=Select all', '[data-acknowledge-selection]'],
    ready: '.dialog-groups',
  },
  'a selection to be silenced': {
    hash: () => '#/alerts',
    press: ['[data-select]', '[data-silence-selection]'],
    ready: '.dialog-groups',
  },
  'a selection': { hash: () => '#/alerts', press: ['[data-select]'], ready: '.selection-bar' },
  'the help': { hash: () => '#/alerts', press: ['[aria-label^="Help"]'], ready: '.keys' },
  'an alert': { hash: () => `#/alerts/${fingerprint}`, ready: '.alert-columns' },
  'an alert that nobody knows': { hash: () => '#/alerts/0000000000000000', ready: '.state-icon' },
  notifications: {
    hash: () => '#/notifications?from=2026-01-01T00:00:00Z',
    press: ['.notification [data-main]'],
    ready: '.notification-details',
  },
  'selected silences, and an extension to undo': {
    hash: () => '#/silences',
    press: ['.silence [data-select]', 'text=+1h'],
    ready: '.toast',
  },
  'silences to be expired': {
    hash: () => '#/silences',
    press: ['.silence-buttons button:last-child'],
    ready: '.expire-list',
  },
  'planned silences': { hash: () => '#/planned', ready: '.heads' },
  acknowledgements: { hash: () => '#/acknowledgements', ready: '.states' },
  'a silence': { hash: () => `#/silences/${silence}`, ready: '.preview-list' },
  'a new silence': {
    hash: () => '#/silences/new?filter=%7Bcluster%3D%22eu%22%7D',
    press: ['text=Set start and end'],
    ready: '.time-fields',
  },
  'a silence with mistakes': {
    hash: () => '#/silences/new',
    press: ['[type=submit]'],
    ready: '.field-error',
  },
  'the on-call calendar': { hash: () => '#/on-call', ready: '.shift-calendar' },
  'the shift list': { hash: () => '#/on-call?view=list', ready: '.schedule-shifts' },
  'the cover form': {
    hash: () => '#/on-call',
    press: ['.shift-bar.person-color', 'dialog >> text=Cover'],
    ready: '.change-preview li',
  },
  'the calendar feeds': {
    hash: () => '#/on-call',
    press: ['text=Subscribe'],
    ready: 'dialog input',
  },
  routes: { hash: () => '#/routes?labels=severity%3D%22critical%22', ready: '.node' },
  explain: {
    hash: () => '#/explain?labels=%7Bseverity%3D%22critical%22%7D&exact=true',
    ready: '.explained',
  },
  'which alert': {
    hash: () => '#/explain?labels=%7Bseverity%3D%22critical%22%7D',
    ready: '.candidates',
  },
  status: { hash: () => '#/status', ready: '.config' },
  'a help page': { hash: () => '#/help/heartbeat-monitoring', ready: '.manual' },
  settings: { hash: () => '#/settings', ready: '.settings' },
};

const DESK = { width: 1360, height: 850 };
const PHONE = { width: 390, height: 844 };

describe('every page', () => {
  let page: Page;

  beforeAll(async () => {
    page = await open('#/settings');
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await page.evaluate(AXE);
  });

  afterAll(() => page.close());

  async function findings({ width }: typeof DESK): Promise<readonly string[]> {
    const used = await page.evaluate(() => document.documentElement.scrollWidth);
    return [...(await problems(page)), ...(used > width ? [`${used} pixels wide`] : [])];
  }

  /** Waits for colour transitions to finish. */
  async function turn(colorScheme: 'light' | 'dark'): Promise<void> {
    await page.emulateMedia({ colorScheme });
    await page.locator(`[data-mantine-color-scheme=${colorScheme}]`).waitFor();
    await page.waitForFunction(() =>
      document.getAnimations().every(({ playState }) => playState !== 'running'),
    );
  }

  /** Dispatches the click, because a dialog may cover the header. */
  async function switchLanguage(language: 'en' | 'zh-CN'): Promise<void> {
    await page.locator(`.header button[lang=${language}]`).dispatchEvent('click');
    await page.locator(`html[lang=${language}]`).waitFor();
  }

  it.each(Object.entries(VIEWS))(
    '%s: axe-core finds nothing in light and English, on a phone, and in dark and Chinese, and nothing sticks out',
    async (_, { hash, ready, press = [] }) => {
      await page.goto(world.at(hash()));
      for (const what of press) await page.locator(what).first().click();
      await page.locator(ready).first().waitFor();
      await turn('light');
      const light = await findings(DESK);
      await page.setViewportSize(PHONE);
      await page.locator(ready).first().waitFor();
      const phone = await findings(PHONE);
      await page.setViewportSize(DESK);
      await turn('dark');
      await switchLanguage('zh-CN');
      const chinese = await findings(DESK);
      await switchLanguage('en');
      await page.keyboard.press('Escape');
      await page.getByRole('dialog').waitFor({ state: 'detached' });
      await page.goto(world.at('#/settings'));
      await page.locator('.settings').waitFor();
      // Asserted last, because the next test reuses the page.
      expect({ light, phone, chinese }).toEqual({ light: [], phone: [], chinese: [] });
    },
  );
});

describe('the web UI', () => {
  it('shows local time with UTC on hover, and can switch between them', async () => {
    const page = await open('#/alerts?filter=instance%3Dweb-1', { timeZone: 'Asia/Tokyo' });
    const time = page.locator('.panel .facts time').first();
    await time.waitFor();
    const at = new Date((await time.getAttribute('datetime')) ?? '');
    const hour = (zone: string): string =>
      new Intl.DateTimeFormat('en-GB', {
        hour: '2-digit',
        hourCycle: 'h23',
        timeZone: zone,
      }).format(at);
    expect(await time.innerText()).toContain(`, ${hour('Asia/Tokyo')}:`);
    expect(await time.getAttribute('title')).toContain(`${hour('UTC')}:`);
    expect(await time.getAttribute('title')).toContain('UTC');
    await page.getByRole('button', { name: /local time and UTC/ }).click();
    expect(await time.innerText()).toContain(`, ${hour('UTC')}:`);
    await page.reload();
    await page.getByRole('button', { name: /local time and UTC: UTC/ }).click();
    await page.close();
  });

  it('follows the system theme until the user chooses one', async () => {
    const page = await open('#/alerts', { dark: true });
    const ground = (): Promise<string> =>
      page.evaluate(() => getComputedStyle(document.body).backgroundColor);
    await page.locator('.alert').first().waitFor();
    expect(await ground()).toBe('rgb(14, 18, 23)');
    await page.getByRole('button', { name: 'Light theme' }).click();
    expect(await ground()).toBe('rgb(245, 246, 248)');
    await page.reload();
    await page.locator('.alert').first().waitFor();
    expect(await ground()).toBe('rgb(245, 246, 248)');
    await page.goto(world.at('#/settings'));
    await page.getByRole('combobox', { name: 'Theme' }).selectOption({ label: 'System default' });
    expect(await ground()).toBe('rgb(14, 18, 23)');
    await page.close();
  });

  it('uses Chinese for Chinese browsers, and can switch languages', async () => {
    const page = await open('#/alerts', { language: 'zh-CN' });
    await page.getByRole('link', { name: '静默', exact: true }).first().waitFor();
    expect(await page.evaluate(() => document.documentElement.lang)).toBe('zh-CN');
    await page.goto(world.at('#/silences'));
    await page
      .getByRole('button', { name: '编辑' })
      .or(page.getByRole('link', { name: '编辑' }))
      .first()
      .waitFor();
    await page.getByRole('button', { name: 'English' }).click();
    await page.getByRole('link', { name: 'Edit' }).first().waitFor();
    await page.close();
  });

  it('can be used by keyboard alone', async () => {
    const page = await open('#/alerts');
    await page.locator('.alert').first().waitFor();
    await page.keyboard.press('?');
    await page.getByRole('dialog', { name: 'Help' }).waitFor();
    await page.keyboard.press('Escape');
    await page.getByRole('dialog').waitFor({ state: 'detached' });
    await page.keyboard.press('j');
    await page.keyboard.press('j');
    await page.waitForFunction(() => document.activeElement?.closest('.alert') !== null);
    await page.keyboard.press('Enter');
    await page.locator('.cells').first().waitFor();
    await page.keyboard.press('Enter');
    await page.locator('.cells').first().waitFor({ state: 'detached' });
    await page.keyboard.press('s');
    await page.getByRole('heading', { name: 'New silence' }).waitFor();
    await page.locator('input:focus, textarea:focus').waitFor();
    await page.keyboard.press('Escape');
    await page.keyboard.press('g');
    await page.keyboard.press('t');
    await page.getByRole('heading', { name: 'Status' }).waitFor();
    await page.keyboard.press('g');
    await page.keyboard.press('a');
    await page.keyboard.press('/');
    await page.keyboard.type('cluster=us');
    await page.keyboard.press('Enter');
    await page.getByText('No active alerts. 1 is muted.').waitFor();
    await page.close();
  });

  it('handles key presses in quick succession', async () => {
    const page = await open('#/settings');
    await page.locator('.settings').waitFor();
    const focused = await page.evaluate(async () => {
      for (const key of ['g', 'a', '/']) {
        document.body.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }));
        // No browser task runs between the two keys, only the work that the page schedules after the first.
        await Promise.resolve();
      }
      return document.activeElement?.getAttribute('role');
    });
    expect(focused).toBe('combobox');
    await page.goBack();
    await page.locator('.settings').waitFor();
    await page.close();
  });

  it('reports a lost connection, keeps its data, and reconnects automatically', async () => {
    const page = await open('#/alerts');
    await page.locator('.alert').first().waitFor();
    await page.context().setOffline(true);
    await page.getByRole('button', { name: /Refresh now/ }).click();
    await page.getByText('Connection lost. This is from').waitFor();
    expect(await page.locator('.alert').count()).toBeGreaterThan(0);
    // A page that failed to load is retried as soon as the server is back.
    await page.getByRole('link', { name: 'Status' }).click();
    await page.getByText('Can’t reach the server').waitFor();
    await page.context().setOffline(false);
    await page.getByRole('heading', { name: 'Status' }).waitFor();
    await page.getByText('Connection lost. This is from').waitFor({ state: 'detached' });
    await page.close();
  });
});
