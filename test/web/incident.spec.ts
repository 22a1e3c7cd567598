import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it, jest } from '@jest/globals';
import type { Locator } from 'playwright-core';
import { DAY_MS } from '../../src/base/duration.ts';
import type { AlertDetail } from '../../src/contract/alerts.ts';
import type { FiringsResponse } from '../../src/contract/firings.ts';
import { eventually } from '../support/eventually.ts';
import { getJson } from '../support/http.ts';
import { WebhookSink } from '../support/webhook-sink.ts';
import { TestBrowser } from './browser.ts';
import { startIncidentWorld, volumeAlert } from './incident-world.ts';
import type { World } from './world.ts';

jest.setTimeout(40_000);
const browser = new TestBrowser();
let directory: string;
let phones: WebhookSink;
let world: World;
let alertUrl: string;

async function firings(query = ''): Promise<FiringsResponse['firings']> {
  return ((await getJson(world.at(`api/ext/v1/history/firings?${query}`))) as FiringsResponse)
    .firings;
}

/** Waits until the element is on the screen and not covered, without scrolling to it. */
function waitUntilExposed(locator: Locator): Promise<void> {
  const isExposed = (element: Element): boolean => {
    const { x, y, width, height } = element.getBoundingClientRect();
    return element.contains(document.elementFromPoint(x + width / 2, y + height / 2));
  };
  return eventually(() => locator.evaluate(isExposed), 'the element is on the screen');
}

beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), 'tocsin-incident-'));
  phones = await WebhookSink.start();
  world = await startIncidentWorld(directory, phones);
  // These firings overlap last night at any time of day.
  const startsAt = new Date(Date.now() - 2 * DAY_MS).toISOString();
  const alerts = [
    ...['VolumeFull', 'VolumeErrors', 'InodesFull'].map((name) => volumeAlert(name)),
    volumeAlert('VolumeGrowing', 'warning'),
  ];
  await world.post(alerts.map((alert) => ({ ...alert, startsAt })));
  await eventually(
    async () => {
      const recipients = (await firings()).flatMap((each) => each.recipients);
      return recipients.filter(({ state }) => state === 'sent').length === 10;
    },
    'four chat messages, three texts and three calls are sent',
    30_000,
  );
  const [firing] = await firings('alertname=VolumeFull');
  alertUrl = world.at(`#/alerts/${firing?.fingerprint}`);
}, 60_000);

afterAll(async () => {
  await browser.close();
  await world.stop();
  await phones.close();
  await rm(directory, { recursive: true, force: true });
});

it('highlights an unanswered page in the list until it is acknowledged', async () => {
  const { page, pageErrors } = await browser.open(world.at('#/alerts'));
  const row = page.locator('.alert-unanswered', { hasText: 'VolumeErrors' });
  // The alert has fired for two days, but paging has just begun.
  for (const text of [
    /Unacknowledged for \d+[sm]/,
    'Paged: erin (sms, call)',
    'Next: 张伟 (call) in',
  ])
    await row.getByText(text).waitFor();
  await page.locator('.alert:not(.alert-unanswered)', { hasText: 'VolumeGrowing' }).waitFor();
  await row.locator('.button-primary', { hasText: 'Acknowledge' }).click();
  const dialog = page.getByRole('dialog');
  await dialog
    .getByText('critical · payments · prod-eu · data-ledger-db-0', { exact: true })
    .waitFor();
  await dialog.getByLabel('Acknowledged by').fill('erin');
  await dialog.getByRole('button', { name: /^Acknowledge/ }).click();
  await page
    .locator('.alert-quiet', { hasText: 'VolumeErrors' })
    .getByText('Acknowledged by erin')
    .waitFor();
  expect(pageErrors).toEqual([]);
  await page.close();
});

it("leads the alert's page with the unanswered page, and hides the timers until asked", async () => {
  const { page } = await browser.open(alertUrl);
  await page.locator('.unanswered').getByText('Next: 张伟 (call) in').waitFor();
  expect(await page.locator('.alert-page .button-primary').allInnerTexts()).toEqual([
    'Acknowledge',
  ]);
  const internals = page.getByText('Last group notification').first();
  await internals.waitFor({ state: 'attached' });
  expect(await internals.isVisible()).toBe(false);
  await page.getByText('Integrations and timers').click();
  await internals.waitFor();
  await page.close();
});

it('names the next person once if both an escalation and a fallback are pending', async () => {
  const { page } = await browser.open('about:blank');
  const alert = (await getJson(alertUrl.replace('#', 'api/ext/v1'))) as AlertDetail;
  const groups = alert.groups.map((group) => ({
    ...group,
    followUps: group.followUps?.flatMap((each) => [each, { ...each, unless: 'delivered' }]),
  }));
  await page.route(/alerts\/\w{16}\?/, (route) => route.fulfill({ json: { ...alert, groups } }));
  await page.goto(alertUrl);
  const next = page.locator('.unanswered').getByText('Next: 张伟 (call) in');
  await next.first().waitFor();
  expect(await next.count()).toBe(1);
  await page.close();
});

it('lists last night as one row per firing, each linked to its timeline', async () => {
  await world.acknowledge('InodesFull', { by: '张伟' });
  await world.post([{ ...volumeAlert('InodesFull'), endsAt: new Date().toISOString() }]);
  await eventually(async () => {
    const [firing] = await firings('alertname=InodesFull');
    return firing?.endsAt !== undefined && firing.acknowledgements.length > 0;
  }, 'the acknowledgement and the end of the firing are recorded');
  const { page } = await browser.open(world.at('#/notifications'));
  await page.getByRole('button', { name: 'Last night' }).click();
  const rows = page.locator('.firing');
  const row = rows.filter({ hasText: 'InodesFull' });
  for (const text of [
    'Resolved after 2d',
    'Paged: erin (sms, call)',
    'Acknowledged by 张伟 after 2d',
  ])
    await row.getByText(text).waitFor();
  await rows.filter({ hasText: 'VolumeFull' }).getByText('No acknowledgement recorded').waitFor();
  expect(await rows.count()).toBe(4);
  await row.getByRole('link').click();
  await page.getByRole('heading', { level: 1, name: /InodesFull/ }).waitFor();
  await page.close();
});

it('fits the silence form and the acknowledge dialog on a phone', async () => {
  const { page } = await browser.open(alertUrl, { phone: true });
  await page.getByRole('link', { name: 'Silence', exact: true }).click();
  await waitUntilExposed(page.getByLabel('Comment'));
  await page.getByText('Matchers (13)').click();
  await page.locator('.matcher-chip', { hasText: 'job="kubelet"' }).waitFor();

  await page.goto(alertUrl);
  await page.setViewportSize({ width: 360, height: 400 });
  await page.getByRole('button', { name: 'Acknowledge', exact: true }).click();
  await waitUntilExposed(page.getByRole('dialog').getByRole('button', { name: /^Acknowledge/ }));
  await page.close();
});
