import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import type { Page } from 'playwright-core';
import { HOUR_MS } from '../../src/base/duration.ts';
import { httpRequest, getJson } from '../support/http.ts';
import { TestBrowser } from './browser.ts';
import { KUBE_ALERTS, startKubeWorld } from './kube-world.ts';
import type { World } from './world.ts';

interface StoredSilence {
  readonly status: { readonly state: string };
  readonly startsAt: string;
  readonly endsAt: string;
  readonly createdBy: string;
  readonly comment: string;
  readonly matchers: readonly { readonly name: string; readonly value: string }[];
}

jest.setTimeout(60_000);
const browser = new TestBrowser();
let world: World;

beforeAll(async () => {
  world = await startKubeWorld();
  await world.post(KUBE_ALERTS);
}, 60_000);

afterAll(async () => {
  await browser.close();
  await world.stop();
});

async function open(hash: string): Promise<Page> {
  const { page } = await browser.open(world.at(hash));
  return page;
}

/** The active and pending silences with a given comment. */
async function stored(comment: string): Promise<readonly StoredSilence[]> {
  const all = (await getJson(`${world.server.url}/api/v2/silences`)) as StoredSilence[];
  return all.filter((one) => one.comment === comment && one.status.state !== 'expired');
}

async function type(page: Page, text: string): Promise<void> {
  await page.getByRole('combobox').fill(text);
}

async function sign(page: Page, comment: string): Promise<void> {
  await page.getByLabel('Created by').fill('grace');
  await page.getByLabel('Comment').fill(comment);
}

/** Saves, and waits until the silence is shown. */
async function save(page: Page): Promise<void> {
  await page.locator('button[type=submit]').click();
  await page.waitForURL(/#\/silences\/[\da-f]{8}-[\da-f-]+$/);
}

const summary = async (page: Page): Promise<string> =>
  (await page.locator('.when-summary').innerText()).replace(/\s+/g, ' ');

describe('a silence', () => {
  it('with contradictory matchers gets a warning and a suggestion, and can be saved', async () => {
    const page = await open('#/silences/new');
    const warning = page.locator('.contradiction-warning');
    await type(page, 'instance="db-1", instance="db-2"');
    await warning.getByText('instance=~"db-1|db-2"').waitFor();
    await type(page, '');
    await warning.waitFor({ state: 'detached' });
    await type(page, 'instance="db-1"');
    await page.getByRole('combobox').press('Enter');
    await type(page, 'instance="db-2"');
    await page.getByRole('combobox').press('Enter');
    await warning.getByText('no value of instance satisfies all its matchers').waitFor();
    await sign(page, 'contradiction');
    await save(page);
    expect(await stored('contradiction')).toHaveLength(1);
  });

  it('is saved as it is previewed, whether its matchers are chips or still text', async () => {
    const page = await open('#/silences/new');
    await type(page, 'cluster="us-east-1"');
    await page.getByRole('combobox').press('Enter');
    await type(page, 'alertname="IngressSlow"');
    await sign(page, 'typed');
    await page.getByText('1 of 10 alerts').waitFor();
    await save(page);
    const [silence] = await stored('typed');
    expect(silence?.matchers.map(({ name, value }) => `${name}=${value}`)).toEqual([
      'cluster=us-east-1',
      'alertname=IngressSlow',
    ]);
    await page.close();
  });

  it('keeps the matchers that were clicked for editing', async () => {
    const id = await world.silence({ cluster: 'us-east-1', team: 'search' }, { comment: 'edited' });
    const page = await open(`#/silences/${id}/edit`);
    await page.getByRole('button', { name: 'Edit: cluster="us-east-1"' }).click();
    await page.getByRole('button', { name: 'Edit: team="search"' }).click();
    await page.getByText('2 of 10 alerts').waitFor();
    await save(page);
    const [silence] = await stored('edited');
    expect(silence?.matchers.map(({ name }) => name)).toEqual(['cluster', 'team']);
    await page.close();
  });

  it('cannot be saved with an invalid matcher, whether typed or from a link', async () => {
    const page = await open('#/silences/new?filter=%7Bcluster%3D%22us-east-1%22%7D');
    await type(page, 'alertname');
    await sign(page, 'unreadable');
    await page.locator('button[type=submit]').click();
    await page.locator('.field-error').waitFor();
    expect(await stored('unreadable')).toEqual([]);
    await page.goto(world.at('#/silences/new?filter=cluster%3D%22us-east-1%22&filter=%7Bteam'));
    await sign(page, 'unreadable');
    await page.locator('button[type=submit]').click();
    await page.locator('.field-error').waitFor();
    expect(await stored('unreadable')).toEqual([]);
    await page.close();
  });

  it('says that the server is unreachable if its preview gets no response', async () => {
    const page = await open('#/silences/new');
    await page.route('**/silences/preview', (route) => route.abort());
    await type(page, 'job=offline');
    await page.getByRole('alert').getByText('Can’t reach the server').waitFor();
    await page.close();
  });

  it('reads a plus in a link as a space only if an alert has that value', async () => {
    const page = await open('#/silences/new?filter={version="v1.30.4+k3s1"}');
    await page.getByRole('button', { name: 'Edit: version="v1.30.4+k3s1"' }).waitFor();
    const spaced = { labels: { alertname: 'Disk full' } };
    await world.post([spaced]);
    await page.goto(world.at('#/silences/new?filter=%7Balertname%3D%22Disk+full%22%7D'));
    await page.getByRole('button', { name: 'Edit: alertname="Disk full"' }).waitFor();
    await world.post([{ ...spaced, endsAt: new Date().toISOString() }]);
    await page.close();
  });

  it('created from a list warns about matching alerts outside the list', async () => {
    const page = await open('#/alerts?receiver=search-chat&filter=alertname%3D%22HighErrorRate%22');
    await page.locator('.cells:not(.cells-head)').nth(2).waitFor();
    expect(await page.locator('.alert-count').innerText()).toContain('3');
    await page
      .locator('.toolbar')
      .getByRole('link', { name: /silence/i })
      .click();
    await page.getByText('6 of 10 alerts').waitFor();
    await page.getByText('3 of these alerts are not in the list you came from').waitFor();
    expect(await page.locator('.preview-list > li').first().innerText()).toMatch(
      /payments[\s\S]*not in your list/,
    );
    await type(page, 'team=search');
    await page.getByText('3 of 10 alerts').waitFor();
    await page.getByText('not in the list you came from').waitFor({ state: 'detached' });
    await page.close();
  });

  it('created from a group covers only its filtered alerts', async () => {
    const page = await open('#/alerts?filter=pod%3D~%22.*(x2x9k%7Cq8w4z)%22&receiver=search-chat');
    await page.locator('.alert [data-silence]').click();
    await page.getByText('2 of 10 alerts').waitFor();
    await page.close();
  });
});

describe('an expired silence', () => {
  it('is recreated for two hours, with the current user as its author', async () => {
    const id = await world.silence({ team: 'none' }, { comment: 'again', createdBy: 'linus' });
    await httpRequest(`${world.server.url}/api/v2/silence/${id}`, { method: 'DELETE' });
    const page = await open('#/silences?state=expired');
    await page
      .locator('.silence', { hasText: 'again' })
      .getByRole('link', { name: 'Recreate' })
      .click();
    await page.getByRole('button', { name: '2h', exact: true, pressed: true }).waitFor();
    expect(await page.getByLabel('Created by').inputValue()).toBe('grace');
    await page.close();
  });
});

describe('the time range of a silence', () => {
  it('is shown correctly for a future start', async () => {
    const page = await open('#/silences/new?filter=team%3Dnone&comment=later');
    await page.getByLabel('Created by').fill('grace');
    await page.getByRole('button', { name: 'Set start and end' }).click();
    const nextMonth = new Date(new Date().setUTCDate(45)).toISOString().slice(0, 7);
    await page.getByLabel('Starts: date').fill(`${nextMonth}-15`);
    // The end time moves with the start time.
    expect(await summary(page)).toMatch(/\(2h\)$/);
    await save(page);
    expect(await page.getByRole('status').last().innerText()).toMatch(/scheduled for 15 \w+, /);
    const text = await page.locator('.facts').first().innerText();
    expect(text).toMatch(/Starts\s+15 \w+, [\d:]+ \(in \d+d/);
    expect(text).toMatch(/Ends\s+1[56] \w+, [\d:]+ \(in \d+d/);
    await page.close();
  });

  it('keeps its end while a half-typed start is later', async () => {
    const page = await open('#/silences/new?filter=team%3Dnone&comment=typed');
    await page.getByRole('button', { name: 'Set start and end' }).click();
    await page.getByLabel('Starts: date').fill('2099-03-25');
    await page.getByLabel('Ends: date').fill('2099-04-10');
    // Month, then day: the field has April 25 in between.
    await page.getByLabel('Starts: date').pressSequentially('0402');
    expect(await page.getByLabel('Starts: date').inputValue()).toBe('2099-04-02');
    expect(await page.getByLabel('Ends: date').inputValue()).toBe('2099-04-10');
    await page.getByRole('button', { name: 'Cancel' }).click();
    await page.close();
  });

  it('accepts common duration formats, and rejects invalid ones', async () => {
    const page = await open('#/silences/new?filter=team%3Dnone&comment=duration');
    const own = page.locator('.own-duration');
    await own.fill('45 min');
    expect(await summary(page)).toMatch(/\(45m\)$/);
    await own.fill('90');
    await page.getByLabel('Created by').fill('grace');
    await page.locator('.when .field-error').waitFor();
    await page.locator('button[type=submit]').click();
    expect(await stored('duration')).toEqual([]);
    await own.fill('90 minutes');
    await save(page);
    const [silence] = await stored('duration');
    const length = Date.parse(silence?.endsAt ?? '') - Date.parse(silence?.startsAt ?? '');
    expect(Math.abs(length - 1.5 * HOUR_MS)).toBeLessThan(10_000);
    await page.close();
  });

  it('is extended correctly for an active silence', async () => {
    const id = await world.silence({ team: 'none' }, { comment: 'runs', hours: 3 });
    const page = await open(`#/silences/${id}/edit`);
    await page.locator('.when-summary').waitFor();
    expect(await summary(page)).toMatch(/\(3h, (3h|2h 59m) left\)$/);
    await page.close();
  });

  it('keeps its date when a saved end gets a later time, and reports the change', async () => {
    const id = await world.silence({ team: 'none' }, { comment: 'overnight', hours: 19 });
    const [before] = await stored('overnight');
    const endMs = Date.parse(before?.endsAt ?? '');
    const { page } = await browser.open(world.at(`#/silences/${id}/edit`), { timeZone: 'UTC' });
    const timeAfter = (hours: number): string =>
      new Date(endMs + hours * HOUR_MS).toISOString().slice(11, 16);
    await page.getByRole('button', { name: 'Set start and end' }).click();
    expect(await page.locator('.when-change').count()).toBe(0);
    await page.getByLabel('Ends: time').fill(timeAfter(-2));
    await page.getByText('The silence becomes 2h shorter.').waitFor();
    await page.getByLabel('Ends: time').fill(timeAfter(5.5));
    await page.getByText('The silence becomes 5h 30m longer.').waitFor();
    await save(page);
    const [after] = await stored('overnight');
    expect((Date.parse(after?.endsAt ?? '') - endMs) / HOUR_MS).toBeCloseTo(5.5, 1);
    await page.close();
  });
});

describe('an abandoned form', () => {
  it('is restored on return, with a notice', async () => {
    const page = await open('#/silences/new');
    await type(page, 'team=none');
    await page.getByRole('combobox').press('Enter');
    await type(page, 'cluster=');
    await sign(page, 'looking something up');
    await page.getByRole('link', { name: 'Routes' }).click();
    await page.locator('.node').first().waitFor();
    await page.goBack();
    await page.getByText('Your unfinished draft').waitFor();
    expect(await page.getByLabel('Comment').inputValue()).toBe('looking something up');
    expect(await page.getByRole('combobox').inputValue()).toBe('cluster=');
    await page.getByRole('button', { name: 'Edit: team="none"' }).waitFor();
    await page.getByRole('button', { name: 'Start over' }).click();
    await page.getByRole('button', { name: 'Edit: team="none"' }).waitFor({ state: 'detached' });
    expect(await page.getByLabel('Comment').inputValue()).toBe('');
    await page.close();
  });
});

it('keeps its submit button, and those of an alert, clear of a toast on a phone', async () => {
  const id = await world.silence({ alertname: 'Backup' });
  const { page } = await browser.open(world.at(`#/silences/${id}`), { phone: true });
  // The toast of an error stays until it is dismissed.
  await page.route('**/v1/silences', (route) => route.abort());
  await page.getByRole('button', { name: '+1h' }).click();
  await page.locator('.toast').waitFor();
  const [alert] = (await getJson(world.at('api/v2/alerts'))) as { fingerprint: string }[];
  await page.setViewportSize({ width: 390, height: 560 });
  for (const [hash, selector] of [
    ['#/silences/new', 'button[type=submit]'],
    [`#/alerts/${alert?.fingerprint}`, '.alert-acknowledge'],
  ] as const) {
    await page.goto(world.at(hash));
    const button = await page.locator(selector).boundingBox();
    const toast = await page.locator('.toast').boundingBox();
    expect((toast?.y ?? NaN) + (toast?.height ?? NaN)).toBeLessThanOrEqual(button?.y ?? NaN);
  }
  await page.close();
});

it('shows the error of a long form on a phone without scrolling', async () => {
  const { page } = await browser.open(world.at('#/silences/new?filter=a%3Db'), { phone: true });
  await page.setViewportSize({ width: 390, height: 480 });
  await page.route('**/v1/silences', (route) => route.abort());
  await page.getByLabel('Comment').fill('maintenance');
  await page.getByLabel('Created by').fill('ada');
  await page.getByRole('heading', { name: 'New silence' }).scrollIntoViewIfNeeded();
  await page.keyboard.press('Control+Enter');
  const isOnTop = await page.getByText('No response from the server').evaluate((error) => {
    const { x, y } = error.getBoundingClientRect();
    return document.elementFromPoint(x + 2, y + 2) === error;
  });
  expect(isOnTop).toBe(true);
  await page.close();
});
