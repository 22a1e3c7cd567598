import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import type { Page } from 'playwright-core';
import { HOUR_MS } from '../../src/base/duration.ts';
import { getJson } from '../support/http.ts';
import { TestBrowser } from './browser.ts';
import { eventually } from '../support/eventually.ts';
import { SOME_ALERTS, World } from './world.ts';

interface StoredSilence {
  readonly id: string;
  readonly status: { readonly state: string };
  readonly startsAt: string;
  readonly endsAt: string;
  readonly createdBy: string;
  readonly comment: string;
  readonly annotations?: Readonly<Record<string, string>>;
  readonly matchers: readonly { readonly name: string; readonly value: string }[];
}

const USER = { username: 'alice', password: 'secret' };
/** The bcrypt hash of the user's password. */
const HASH = '$2b$06$qPlNvhDv12A2PU6JGm8vnuczCTyQHl0cbeT2Vsz93Y73YOiDd6gaa';

jest.setTimeout(30_000);
const browser = new TestBrowser();
let world: World;

beforeAll(async () => {
  world = await World.start();
  await world.post(SOME_ALERTS);
}, 60_000);

afterAll(async () => {
  await browser.close();
  await world.stop();
});

async function open(hash: string): Promise<Page> {
  const { page } = await browser.open(world.at(hash));
  return page;
}

async function stored(comment: string): Promise<StoredSilence | undefined> {
  const all = (await getJson(`${world.server.url}/api/v2/silences`)) as StoredSilence[];
  return all.find((silence) => silence.comment === comment && silence.status.state !== 'expired');
}

const row = (page: Page, text: string): ReturnType<Page['locator']> =>
  page.locator('.silence', { hasText: text });

async function fillText(page: Page, comment: string): Promise<void> {
  await page.getByLabel('Created by').fill('grace');
  await page.getByLabel('Comment').fill(comment);
}

describe('with users', () => {
  it('suggests the authenticated user as the creator', async () => {
    const directory = mkdtempSync(join(tmpdir(), 'tocsin-users-'));
    const file = join(directory, 'web.yml');
    writeFileSync(file, `basic_auth_users: { alice: ${HASH} }\n`);
    const guarded = await World.start({ flags: [`--web.config.file=${file}`] });
    try {
      const { page } = await browser.open(guarded.at('#/silences/new'), { user: USER });
      await page.getByLabel('Created by').waitFor();
      expect(await page.getByLabel('Created by').inputValue()).toBe('alice');
      await page.close();
    } finally {
      await guarded.stop();
      rmSync(directory, { recursive: true });
    }
  });
});

describe('a new silence', () => {
  it('is created from related alerts, and shows the affected ones', async () => {
    const page = await open('#/alerts');
    await page
      .locator('.alert', { hasText: 'InstanceDown' })
      .getByRole('link', { name: /^Silence/ })
      .click();
    await page.getByText('3 of 7 alerts').waitFor();
    for (const matcher of ['alertname="InstanceDown"', 'cluster="eu"'])
      await page.getByRole('button', { name: `Edit: ${matcher}` }).waitFor();
    await page.getByRole('button', { name: '4h', exact: true }).click();
    await fillText(page, 'from an alert');
    await page.locator('button[type=submit]').click();
    await page.getByText('Silence created').waitFor();
    const silence = await stored('from an alert');
    expect(silence).toMatchObject({ createdBy: 'grace' });
    const length = Date.parse(silence?.endsAt ?? '') - Date.parse(silence?.startsAt ?? '');
    expect(Math.abs(length - 4 * HOUR_MS)).toBeLessThan(10_000);
    expect(silence?.matchers.map(({ name }) => name)).toEqual(['alertname', 'cluster', 'severity']);
    await page.close();
  });

  it('previews matching alerts while a matcher is being typed', async () => {
    const page = await open('#/silences/new');
    await page.getByRole('combobox').fill('cluster=asia');
    await page.getByText('2 of 7 alerts').waitFor();
    await page.getByRole('combobox').fill('cluster=~"eu|us"');
    await page.getByText('5 of 7 alerts').waitFor();
    await page.close();
  });

  it('uses the start and end from the date and time fields, in local time', async () => {
    const page = await open('#/silences/new?filter=%7Bcluster%3D%22moon%22%7D&comment=calendar');
    await page.getByRole('button', { name: 'Set start and end' }).click();
    await page.getByLabel('Ends: date').fill('2099-07-15');
    await page.getByLabel('Ends: time').fill('08:30');
    await page.getByLabel('Created by').fill('grace');
    await page.locator('button[type=submit]').click();
    await page.getByText('Silence created').waitFor();
    const local = new Date((await stored('calendar'))?.endsAt ?? '').toLocaleString('en-GB', {
      timeZone: 'Europe/Berlin',
    });
    expect(local).toBe('15/07/2099, 08:30:00');
    await page.close();
  });

  it('rejects an incomplete start, and ends at the first such time after the start', async () => {
    const page = await open('#/silences/new?filter=%7Bcluster%3D%22moon%22%7D&comment=evening');
    await page.getByRole('button', { name: 'Set start and end' }).click();
    await page.getByLabel('Starts: time').press('Backspace');
    await page.getByLabel('Created by').fill('grace');
    await page.locator('button[type=submit]').click();
    await page.getByText('Enter a complete date and time').waitFor();
    expect(await page.getByLabel('Starts: time').inputValue()).toBe('');
    await page.getByLabel('Starts: time').fill('22:00');
    await page.getByLabel('Ends: time').fill('23:30');
    await page.getByText(/\(1h 30m/).waitFor();
    await page.getByRole('button', { name: 'Cancel' }).click();
    await page.close();
  });

  it('accepts common duration formats', async () => {
    const page = await open('#/silences/new?filter=%7Bcluster%3D%22moon%22%7D&comment=own');
    await page.getByLabel('Custom duration').fill('1d 6h');
    await page.getByText('(1d 6h)').waitFor();
    await page.close();
  });

  it('guards against matching everything, and requires matchers, a creator and a comment', async () => {
    const page = await open('#/silences/new');
    const make = page.locator('button[type=submit]');
    await make.click();
    await page.getByText('Add at least one matcher').waitFor();
    await page.getByText('Enter a reason').waitFor();
    const input = page.getByRole('combobox');
    await input.fill('alertname=~".*"');
    await input.press('Enter');
    await page.getByText('At least one matcher must require a non-empty value').waitFor();
    await input.fill('alertname=~".+"');
    await input.press('Enter');
    await page.getByText('This silences every alert').waitFor();
    await fillText(page, 'everything');
    await make.click();
    expect(await stored('everything')).toBeUndefined();
    await page.getByLabel('Yes, silence everything').check();
    await make.click();
    await page.getByText('Silence created').waitFor();
    const silence = await stored('everything');
    expect(silence).toBeDefined();
    await page.getByRole('button', { name: 'Expire', exact: true }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Expire' }).click();
    await page.getByText('The silence has expired').waitFor();
    await page.close();
  });

  it('suggests the last used creator', async () => {
    const page = await open('#/silences/new');
    expect(await page.getByLabel('Created by').inputValue()).toBe('grace');
    await page.close();
  });
});

describe('the list of silences', () => {
  it('shows the creator, comment, duration and alert count, and supports search', async () => {
    await world.silence(
      { alertname: 'InstanceDown', instance: 'web-1' },
      { comment: 'router swap', createdBy: 'linus' },
    );
    await world.silence({ alertname: 'Nothing' }, { comment: 'planned', startsInHours: 5 });
    const page = await open('#/silences');
    const text = (await row(page, 'router swap').innerText()).replace(/\s+/g, ' ');
    expect(text).toContain('alertname="InstanceDown"');
    expect(text).toContain('linus');
    expect(text).toMatch(/ends in (2h|1h 59m)/);
    expect(text).toContain('silences 1 alert');
    // Search by the displayed text, including the author.
    for (const search of ['linus', 'ROUTER linus', '{instance="web-1"}']) {
      await page.getByRole('combobox', { name: /^Search/ }).fill(search);
      await page.keyboard.press('Enter');
      await eventually(async () => (await page.locator('.silence').count()) === 1, 'one is found');
      await page.goBack();
      await page.locator('.silence').nth(1).waitFor();
    }
    await page
      .getByRole('group', { name: 'States' })
      .getByRole('button', { name: 'Pending' })
      .click();
    expect(await row(page, 'planned').innerText()).toMatch(/starts in\s+(5h|4h 59m)/);
    await page.close();
  });

  it('extends a silence with one click', async () => {
    const annotations = { ticket: 'OPS-1' };
    const id = await world.silence({ alertname: 'X' }, { comment: 'extend me', annotations });
    const before = Date.parse((await stored('extend me'))?.endsAt ?? '');
    const page = await open('#/silences');
    await row(page, 'extend me').getByRole('button', { name: '+1h' }).click();
    await page.getByText(/^Extended to /).waitFor();
    await eventually(
      async () => Date.parse((await stored('extend me'))?.endsAt ?? '') === before + HOUR_MS,
      'an hour longer',
    );
    expect(await stored('extend me')).toMatchObject({ id, annotations });
    await page.close();
  });

  it('edits a silence', async () => {
    const annotations = { ticket: 'OPS-2' };
    await world.silence({ alertname: 'X' }, { comment: 'change me', annotations });
    const page = await open('#/silences');
    await row(page, 'change me').getByRole('link', { name: 'Edit' }).click();
    await page.getByLabel('Comment').fill('changed');
    await page.getByRole('button', { name: 'Save' }).click();
    await page.getByText('Silence updated').waitFor();
    expect(await stored('changed')).toMatchObject({ annotations });
    // The audit log shows the author of the change and the previous values.
    const audit = page.getByRole('table', { name: 'History' });
    await audit.getByText('Comment: change me → changed').waitFor();
    await audit.getByRole('row', { name: /ada .*Created/ }).waitFor();
    expect(await stored('change me')).toBeUndefined();
    await page.close();
  });

  it('shows a visible error if a silence cannot be expired', async () => {
    await world.silence({ alertname: 'X' }, { comment: 'stays' });
    const page = await open('#/silences');
    await page.route('**/silences/expire', (route) => route.abort());
    await row(page, 'stays').getByRole('button', { name: 'Expire' }).click();
    await page.keyboard.press('Enter');
    await page.getByRole('dialog').getByRole('alert').waitFor();
    expect(await stored('stays')).toBeDefined();
    await page.close();
  });

  it('expires several silences at once, and recreates one', async () => {
    await world.silence({ alertname: 'X' }, { comment: 'many 1' });
    await world.silence({ alertname: 'X' }, { comment: 'many 2' });
    const page = await open('#/silences');
    await page.getByLabel('Select: many 1').check();
    await page.getByLabel('Select: many 2').check();
    await page.getByRole('button', { name: 'Expire 2 selected' }).click();
    // The affected silences are listed.
    expect(await page.getByRole('dialog').innerText()).toMatch(
      /alertname="X"[\s\S]*many 1[\s\S]*many 2/,
    );
    await page.getByRole('dialog').getByRole('button', { name: 'Expire' }).click();
    await page.getByText('2 silences expired').waitFor();
    expect(await stored('many 1')).toBeUndefined();
    await page
      .getByRole('group', { name: 'States' })
      .getByRole('button', { name: 'Expired' })
      .click();
    await row(page, 'many 2').getByRole('link', { name: 'Recreate' }).click();
    await page.locator('button[type=submit]').click();
    await page.getByText('Silence created').waitFor();
    expect(await stored('many 2')).toBeDefined();
    await page.close();
  });

  it('sorts by creator, and keeps the filter after a visit to a silence', async () => {
    for (const [index, createdBy] of ['zoe', 'amy'].entries())
      await world.silence({ job: 'sort' }, { createdBy, comment: 'sorted', hours: index + 1 });
    const page = await open('#/silences?filter={job="sort"}');
    const first = page.locator('.silence').first();
    await first.getByText('zoe').waitFor();
    await page.getByLabel('Order').selectOption('creator');
    await first.getByText('amy').waitFor();
    const url = page.url();
    await first.getByRole('link', { name: /^Open/ }).click();
    await page.locator('.back').click();
    await page.locator('.silences-tools').waitFor();
    expect(page.url()).toBe(url);
    await page.close();
  });

  it('opens email links to a silence', async () => {
    const id = await world.silence({ alertname: 'InstanceDown' }, { comment: 'linked' });
    const page = await open(`#/silences/${id}`);
    await page.getByText('linked').waitFor();
    await page.getByText('3 of 7 alerts').waitFor();
    await page.goto(world.at('#/silences/00000000-0000-4000-8000-000000000000'));
    await page.getByText('Silence not found').waitFor();
    await page.close();
  });
});
