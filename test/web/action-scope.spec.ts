import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import type { Locator, Page } from 'playwright-core';
import type { AcknowledgementsResponse } from '../../src/contract/acknowledgements.ts';
import { getJson } from '../support/http.ts';
import { TestBrowser } from './browser.ts';
import { type PostedAlert, World } from './world.ts';

jest.setTimeout(60_000);
const browser = new TestBrowser();
let world: World;

beforeAll(async () => {
  world = await World.start();
}, 60_000);

afterAll(async () => {
  await browser.close();
  await world.stop();
});

function alert(alertname: string, node: string, severity = 'warning'): PostedAlert {
  return { labels: { alertname, cluster: 'eu', job: 'node', node, severity } };
}

async function open(hash: string): Promise<Page> {
  return (await browser.open(world.at(hash))).page;
}

/** Stops automatic refreshes, so that the test decides what the user has seen. */
async function freezeChanges(page: Page): Promise<void> {
  const json = await getJson(`${world.server.url}/api/ext/v1/changes`);
  await page.route('**/v1/changes', (route) => route.fulfill({ json }));
}

/** Groups by name alone, so that a critical alert joins the row of the warnings. */
const BY_NAME = '&customGrouping=true&group=alertname';

async function openList(alertname: string, params = ''): Promise<Page> {
  const { page } = await browser.open('about:blank');
  await freezeChanges(page);
  await page.goto(world.at(`#/alerts?filter=alertname%3D${alertname}${params}`));
  await page.locator('.alert-line', { hasText: alertname }).first().waitFor();
  return page;
}

async function fingerprintOf(alertname: string): Promise<string> {
  const url = `${world.server.url}/api/v2/alerts?filter=alertname%3D${alertname}`;
  const [first] = (await getJson(url)) as readonly { readonly fingerprint: string }[];
  return first?.fingerprint ?? '';
}

async function matchersIn(page: Page): Promise<readonly string[]> {
  await page.getByRole('heading', { name: 'New silence' }).waitFor();
  return (await page.locator('.matcher-chip').allInnerTexts()).map((text) => text.trim()).sort();
}

async function acknowledgedNodes(alertname: string): Promise<readonly (string | undefined)[]> {
  const url = `${world.server.url}/api/ext/v1/acknowledgements`;
  return ((await getJson(url)) as AcknowledgementsResponse).acknowledgements
    .flatMap(({ page }) => page)
    .filter(({ labels }) => labels['alertname'] === alertname)
    .map(({ labels }) => labels['node'])
    .sort();
}

async function confirm(dialog: Locator): Promise<void> {
  await dialog.getByLabel('Acknowledged by').fill('ada');
  await dialog.locator('button[type=submit]').click();
  await dialog.waitFor({ state: 'detached' });
}

describe('the silence form', () => {
  const SHARED = ['cluster="eu"', 'job="node"', 'severity="warning"'];

  it('starts with all labels of a single alert, from its row, its details and its page', async () => {
    await world.post([alert('Single', 'a')]);
    const expected = ['alertname="Single"', 'node="a"', ...SHARED].sort();
    const page = await openList('Single');
    for (const button of ['.alert-tools [data-silence]', '.panel [data-silence]']) {
      await page.locator(button).click();
      expect(await matchersIn(page)).toEqual(expected);
      await page.getByRole('button', { name: 'This alert 1', pressed: true }).waitFor();
      await page.goBack();
    }
    await page.goto(world.at(`#/alerts/${await fingerprintOf('Single')}`));
    await page.locator('.alert-silence').click();
    expect(await matchersIn(page)).toEqual(expected);
    await page.close();
  });

  it('starts with all labels that a group shares, and names what a wider scope adds', async () => {
    await world.post([alert('Group', 'a'), alert('Group', 'b')]);
    const page = await openList('Group');
    await page.locator('.alert-tools [data-silence]').click();
    expect(await matchersIn(page)).toEqual(['alertname="Group"', ...SHARED]);
    await page.getByText(/^Also silences future alerts with any value of: node$/).waitFor();
    await page.getByRole('button', { name: 'Similar alerts' }).click();
    await page.getByText(/^Wider scope: .*: job, node$/).waitFor();
    await page.getByRole('button', { name: 'All Group' }).click();
    await page.getByText(/^Wider scope: .*: cluster, job, node, severity$/).waitFor();
    await page.close();
  });

  it('takes the labels from the alert if a link has no filter, also after it has resolved', async () => {
    await world.post([alert('Short', 'a'), alert('Other', 'a')]);
    const [short, other] = [await fingerprintOf('Short'), await fingerprintOf('Other')];
    await world.post([{ ...alert('Short', 'a'), endsAt: new Date().toISOString() }]);
    const page = await open(`#/silences/new?scope=group&alert=${other}`);
    expect(await matchersIn(page)).toContain('alertname="Other"');
    await page.goto(world.at(`#/silences/new?omit=node&scope=group&alert=${short}`));
    await page.locator('.matcher-chip', { hasText: 'Short' }).waitFor();
    expect(await matchersIn(page)).toEqual(['alertname="Short"', ...SHARED]);
    await page.goto(world.at(`#/silences/new?omit=node&scope=group&alert=${short.slice(0, -1)}`));
    await page.getByText('Alert not found').waitFor();
    await page.close();
  });

  it('reports a truncated link and takes no matchers from it', async () => {
    const page = await open(
      `#/silences/new?filter=${encodeURIComponent('{alertname="Single",cluster="eu"')}`,
    );
    await page.getByText('The link is truncated or invalid').waitFor();
    expect(await matchersIn(page)).toEqual([]);
    await page.close();
  });
});

describe('the acknowledge dialog', () => {
  it('omits an alert that starts while it is open', async () => {
    await world.post([alert('Open', 'a'), alert('Open', 'b')]);
    const page = await openList('Open', BY_NAME);
    await page.locator('.alert-tools [data-acknowledge]').click();
    const dialog = page.getByRole('dialog', { name: 'Acknowledge 2 alerts' });
    await dialog.getByText('warning · eu · b').waitFor();
    await world.post([alert('Open', 'c', 'critical')]);
    await confirm(dialog);
    expect(await acknowledgedNodes('Open')).toEqual(['a', 'b']);
    await page.close();
  });

  it("omits an alert that started after a single alert's row was loaded", async () => {
    await world.post([alert('One', 'a')]);
    const page = await openList('One', BY_NAME);
    await world.post([alert('One', 'b', 'critical')]);
    await page.locator('.alert-tools [data-acknowledge]').click();
    await confirm(page.getByRole('dialog', { name: 'Acknowledge 1 alert' }));
    expect(await acknowledgedNodes('One')).toEqual(['a']);
    await page.close();
  });

  it('cannot be confirmed before it shows the alerts, and warns if the group has grown', async () => {
    await world.post([alert('Grown', 'a'), alert('Grown', 'b')]);
    const page = await openList('Grown', BY_NAME);
    await world.post([alert('Grown', 'c', 'critical')]);
    const { promise: released, resolve: release } = Promise.withResolvers<undefined>();
    await page.route(/acknowledged=false/, (route) => released.then(() => route.continue()));
    await page.locator('.alert-tools [data-acknowledge]').click();
    await page.getByLabel('Acknowledged by').fill('ada');
    await page.keyboard.press('Enter');
    release(undefined);
    const dialog = page.getByRole('dialog', { name: 'Acknowledge 3 alerts' });
    await dialog.getByText('Includes 1 more alert than the list showed.').waitFor();
    expect(await dialog.getByRole('listitem').first().innerText()).toBe('critical · eu · c');
    expect(await acknowledgedNodes('Grown')).toEqual([]);
    await confirm(dialog);
    expect(await acknowledgedNodes('Grown')).toEqual(['a', 'b', 'c']);
    await page.close();
  });
});

describe('alerts of several teams and severities', () => {
  const mixed = (alertname: string): readonly PostedAlert[] =>
    [
      ['a', 'critical', 'db'],
      ['b', 'warning', 'db'],
      ['c', 'warning', 'db'],
      ['d', 'warning', 'web'],
    ].map(([node = '', severity, team = '']) => ({
      labels: { ...alert(alertname, node, severity).labels, team },
    }));

  it('have separate rows, whose buttons affect no other row', async () => {
    await world.post(mixed('Split'));
    const page = await openList('Split');
    expect(await page.locator('.alert-objects').allInnerTexts()).toEqual(['a', 'b, c', 'd']);
    await page.locator('.alert-line', { hasText: 'b, c' }).locator('[data-acknowledge]').click();
    await confirm(page.getByRole('dialog', { name: 'Acknowledge 2 alerts' }));
    expect(await acknowledgedNodes('Split')).toEqual(['b', 'c']);
    await page.close();
  });

  it('are counted by severity and team in a row that mixes them', async () => {
    await world.post(mixed('Mixed'));
    const page = await openList('Mixed', BY_NAME);
    expect(await page.locator('.alert-head .badge').allInnerTexts()).toEqual([
      'Critical 1',
      'Warning 3',
      '2 teams',
    ]);
    await page.locator('.cells-head').waitFor();
    expect(await page.locator('.cells-head .cell').allInnerTexts()).toEqual([
      'node',
      'severity',
      'team',
    ]);
    await page.close();
  });
});

describe("the withdraw button on an alert's page", () => {
  it('affects only that alert', async () => {
    await world.post([alert('Both', 'a'), alert('Both', 'b')]);
    await world.acknowledge('Both');
    const page = await open(`#/alerts/${await fingerprintOf('Both')}`);
    await page.getByRole('button', { name: /^Withdraw: / }).click();
    await page.getByRole('button', { name: 'Acknowledge', exact: true }).waitFor();
    await page.goto(world.at('#/acknowledgements'));
    await page
      .getByRole('article')
      .filter({ hasText: 'Both' })
      .getByRole('button', { name: /^Withdraw: / })
      .waitFor();
    await page.close();
  });
});

describe('the preloaded alert list', () => {
  it('is not shown as current when the user comes from another page', async () => {
    // The fake clock applies to the whole browser context, so these tests have their own.
    const { page } = await browser.open('about:blank', { timeZone: 'UTC' });
    await page.clock.install();
    await freezeChanges(page);
    const preloaded = page.waitForResponse(/limit=40/);
    await page.goto(world.at('#/settings'), { waitUntil: 'commit' });
    await page.getByLabel('Your name on silences').waitFor();
    await (await preloaded).finished();
    await world.post([alert('Later', 'a', 'critical')]);
    await page.clock.fastForward(5000);
    await page.locator('nav a[href="#/alerts"]').first().click();
    await page.locator('.alert', { hasText: 'Later' }).waitFor();
    await page.close();
  });

  it('gets the changes made while the scripts were loading with the next poll', async () => {
    const { page } = await browser.open('about:blank', { timeZone: 'Asia/Tokyo' });
    await page.clock.install();
    const { promise: released, resolve: release } = Promise.withResolvers<undefined>();
    await page.route('**/assets/*.js', (route) => released.then(() => route.continue()));
    const preloaded = [/limit=40/, /changes$/].map((url) => page.waitForResponse(url));
    await page.goto(world.at('#/alerts'), { waitUntil: 'commit' });
    await Promise.all(preloaded);
    await world.post([alert('Meanwhile', 'a', 'critical')]);
    release(undefined);
    await page.locator('.dot-live').waitFor();
    await page.clock.fastForward(10_000);
    await page.locator('.alert', { hasText: 'Meanwhile' }).waitFor();
    await page.close();
  });
});
