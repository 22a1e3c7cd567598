// Saving, extending and expiring silences does what the screen shows, once.
import { afterAll, afterEach, beforeAll, describe, expect, it, jest } from '@jest/globals';
import type { Locator, Page } from 'playwright-core';
import type { SilencesResponse, SilenceView } from '../../src/contract/silences.ts';
import { AccessFiles } from '../support/access.ts';
import { getJson, postJson } from '../support/http.ts';
import { type Looks, TestBrowser } from './browser.ts';
import { type PostedAlert, World } from './world.ts';

const HOUR_MS = 3_600_000;
const NO_RESPONSE = 'No response from the server';

jest.setTimeout(60_000);
const browser = new TestBrowser();
const files = new AccessFiles('silence_rules: { max_duration: 3d, require_one_of: [job, node] }');
let world: World;
let page: Page;

beforeAll(async () => {
  world = await World.start({ flags: [`--config.extensions=${files.directory}/extensions.yml`] });
}, 60_000);

afterEach(() => page.close());

afterAll(async () => {
  await browser.close();
  await world.stop();
  files.remove();
});

async function open(hash: string, looks?: Looks): Promise<void> {
  ({ page } = await browser.open(world.at(hash), looks));
}

async function openForm(job: string): Promise<void> {
  await open(`#/silences/new?filter=job%3D${job}&comment=${job}`);
  await page.getByLabel('Created by').fill('ada');
}

const button = (name: string): Locator => page.getByRole('button', { name, exact: true });
const submit = (): Promise<void> => page.locator('button[type=submit]').click();

async function active(job: string): Promise<readonly SilenceView[]> {
  const found = await getJson(world.at(`api/ext/v1/silences?state=active&filter=job%3D${job}`));
  return (found as SilencesResponse).page;
}

const hoursOf = ({ startsAt, endsAt }: SilenceView): number =>
  Math.round((Date.parse(endsAt) - Date.parse(startsAt)) / HOUR_MS);

/** The server gets the next save, but the browser gets no response. */
async function loseResponse(): Promise<void> {
  await page.route('**/v1/silences', (route) => route.fetch().then(() => route.abort()), {
    times: 1,
  });
}

describe('after a lost response', () => {
  it('saving again creates one silence, also after a reload', async () => {
    await openForm('lost');
    await loseResponse();
    await submit();
    await page.getByText(NO_RESPONSE).waitFor();
    await page.reload();
    await submit();
    await page.getByText('Silence created').waitFor();
    expect(await active('lost')).toHaveLength(1);
  });

  it("saving an edit again does not ask about the user's own change", async () => {
    await open(`#/silences/${await world.silence({ job: 'edit' })}/edit`);
    await page.getByRole('combobox', { name: 'Matchers' }).fill('pod=a');
    await page.getByText('Saving expires the active silence').waitFor();
    await loseResponse();
    await submit();
    await page.getByText(NO_RESPONSE).waitFor();
    await submit();
    await page.getByText('Silence updated').waitFor();
    expect(await active('edit')).toHaveLength(1);
  });

  it('+1h adds one hour, and then one for each fast click', async () => {
    await open(`#/silences/${await world.silence({ job: 'extend' }, { hours: 2 })}`);
    await loseResponse();
    await button('+1h').click();
    await page.getByText(NO_RESPONSE).waitFor();
    await button('+1h').click();
    await page.getByText(/^Extended to/).waitFor();
    expect((await active('extend')).map(hoursOf)).toEqual([3]);
    await button('+1h').click({ clickCount: 3 });
    await page.getByText(/^(6h|5h 5\dm)$/).waitFor();
    expect((await active('extend')).map(hoursOf)).toEqual([6]);
  });

  it('silencing a selection again creates each silence once', async () => {
    await world.post(['A', 'B'].map((alertname) => ({ labels: { alertname, job: 'bulk' } })));
    await open('#/alerts?filter=job%3Dbulk');
    await page.locator('[data-select]').first().check();
    await button('Select all').click();
    await page.getByText('2 groups selected').waitFor();
    await button('Silence selected').click();
    await page.getByLabel('Created by').fill('ada');
    await page.getByLabel('Comment').fill('storm');
    await loseResponse();
    await button('Create 2 silences for 2h').click();
    await page.getByText(NO_RESPONSE).waitFor();
    await submit();
    await page.getByRole('dialog').waitFor({ state: 'detached' });
    expect(await active('bulk')).toHaveLength(2);
  });
});

describe("a machine's silences", () => {
  async function createPair(
    job: string,
    times: object = { durationMs: 2 * HOUR_MS },
  ): Promise<string> {
    const is = (name: string, value: string): object => ({ name, operator: '=', value });
    const { text } = await postJson(world.at('api/ext/v1/silences'), {
      key: job,
      ...times,
      createdBy: 'ada',
      comment: 'reboot',
      matchers: [is('job', job), is('node', 'a')],
      also: [[is('job', job), is('instance', 'a:9100')]],
    });
    return (JSON.parse(text) as SilenceView).id;
  }

  it('share a page, without the annotation that links them', async () => {
    await open(`#/silences/${await createPair('linked')}`);
    await page.locator('.card').getByText('instance="a:9100"').waitFor();
    expect(await page.locator('.facts').innerText()).not.toContain('tocsin/related');
  });

  it('share a row, and are extended and expired together', async () => {
    await createPair('pair');
    await open('#/silences?filter=job%3Dpair');
    await page.getByText('whole machine').waitFor();
    await button('+1h').click();
    await page.getByText(/^Extended to/).waitFor();
    expect((await active('pair')).map(hoursOf)).toEqual([3, 3]);
    await button('Expire').click();
    await submit();
    await page.getByText('The silence has expired').waitFor();
    expect(await active('pair')).toEqual([]);
  });

  it.each([
    ['later', 11],
    ['earlier', 25],
  ])('move together to a week %s', async (job, day) => {
    const times = { startsAt: `2099-01-${day}T20:00:00Z`, endsAt: `2099-01-${day}T22:00:00Z` };
    await open(`#/silences/${await createPair(job, times)}/edit`);
    await button('Set start and end').click();
    await page.getByLabel('Starts: date').fill('2099-01-18');
    await submit();
    await page.getByText('Silence scheduled').waitFor();
    const found = await getJson(world.at(`api/ext/v1/silences?filter=job%3D${job}`));
    const moved = { startsAt: '2099-01-18T20:00:00.000Z', endsAt: '2099-01-18T22:00:00.000Z' };
    expect((found as SilencesResponse).page).toMatchObject([moved, moved]);
  });
});

describe('the form', () => {
  it('shows the start that an active silence keeps, instead of one in the past', async () => {
    const id = await world.silence({ job: 'start' });
    await open(`#/silences/${id}/edit`);
    await button('Set start and end').click();
    const date = page.getByLabel('Starts: date');
    const before = await date.inputValue();
    await date.fill('2020-01-01');
    await date.blur();
    await page.getByText('The start cannot be moved into the past.').waitFor();
    expect(await date.inputValue()).toBe(before);
    await submit();
    await page.getByText('Silence updated').waitFor();
    expect(await active('start')).toMatchObject([{ id }]);
  });

  it('offers no scope that the silence rules reject', async () => {
    const labels: PostedAlert['labels'] = { alertname: 'Down', node: 'n', instance: 'n:9100' };
    await world.post([{ labels }]);
    await open('#/silences/new?scope=group&filter={alertname="Down",node="n",instance="n:9100"}');
    await page.getByRole('button', { name: 'Instance n:9100' }).waitFor({ state: 'detached' });
    await page.getByRole('button', { name: 'Node n 1' }).click();
    await page.getByText('Alerts that use another name for this machine still notify.').waitFor();
    await page.getByRole('button', { name: 'Instance n:9100' }).waitFor({ state: 'detached' });
    expect(await page.getByLabel('Silence the whole machine').count()).toBe(0);
  });

  it("reports a violated rule in the user's language", async () => {
    await open('#/silences/new?filter=job%3Dlong&comment=long', { language: 'zh-CN' });
    await page.locator('input[autocomplete=username]').fill('ada');
    await page.locator('.own-duration').fill('4d');
    await submit();
    await page.getByText('静默时长超过了允许的上限。').waitFor();
  });

  it('opens the alerts on Cancel if a link opened it, and otherwise returns', async () => {
    await openForm('cancel');
    await button('Cancel').click();
    await page.waitForURL(/#\/alerts$/);
    await page.locator('nav a[href="#/silences"]').first().click();
    await page.getByRole('link', { name: 'New silence' }).click();
    await button('Cancel').click();
    await page.waitForURL(/#\/silences$/);
  });
});

describe('a saved silence', () => {
  it('does not claim that expiring it unmutes an alert of another silence', async () => {
    await world.post([{ labels: { alertname: 'Twice', job: 'twice' } }]);
    await world.silence({ job: 'twice' });
    await open(`#/silences/${await world.silence({ job: 'twice' })}`);
    await button('Expire').click();
    await page.getByText('1 alert stays muted for another reason.').waitFor();
    expect(await page.getByText('This unmutes').count()).toBe(0);
  });

  it('has its end in its row while it is pending, and a warning if its matchers contradict', async () => {
    const matchers = ['a', 'b'].map((value) => ({ name: 'job', operator: '=', value }));
    const times = { startsAt: '2099-03-01T10:00:00Z', endsAt: '2099-03-02T10:00:00Z' };
    await postJson(world.at('api/ext/v1/silences'), {
      key: 'never',
      comment: 'never',
      matchers,
      ...times,
    });
    await open('#/silences?state=pending');
    await page.getByText('2 Mar 2099, 11:00').waitFor();
    await page.getByRole('link', { name: 'Open: never' }).click();
    await page.getByText('This silence cannot mute anything').waitFor();
  });
});
